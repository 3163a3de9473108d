package io.quorate.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The chart as Helm lints and renders it. [ChartClusterTest] runs it.
@Tag("release")
class ChartTest {
    private static final String MANY_VALUES = """
        replicas: 5
        sentinel: true
        image: {repository: registry.example/quorate, tag: "7", pullSecrets: [registry]}
        auth: {existingSecret: mine}
        tls: {secret: certificates, requireClientCertificates: true}
        podMonitor: {enabled: true, clientCertificateSecret: prometheus, labels: {release: monitoring}}
        persistence: {size: 1Ti, storageClass: fast, annotations: {backup: daily}}
        spread: {zones: required}
        service: {type: LoadBalancer, annotations: {internal: "true"}}
        extraEnv: [{name: AWS_REGION, value: eu-west-1}]
        extraEnvFrom: [{secretRef: {name: s3}}]
        extraVolumes: [{name: backups, emptyDir: {}}]
        extraVolumeMounts: [{name: backups, mountPath: /backups}]
        extraInitContainers: [{name: first, image: first}]
        nodeSelector: {disk: ssd}
        tolerations: [{key: database, operator: Exists}]
        priorityClassName: high
        podLabels: {team: shop}
        """;

    @Test
    void helmFindsNoFault(@TempDir Path folder) throws Exception {
        Path values = Files.writeString(folder.resolve("values.yaml"), MANY_VALUES);
        for (List<String> options : List.of(List.<String>of(), List.of("--values", values.toString()))) {
            assertThat(Program.of("helm", "lint", "--strict", Manifests.CHART)
                            .and(options)
                            .output())
                    .contains("0 chart(s) failed");
        }
    }

    @Test
    void podsAreRestrictedAndAllSelectorsFindThem() throws Exception {
        var release = Manifests.render();
        Config set = release.only("StatefulSet");

        assertThat(release.pod().getBoolean("securityContext.runAsNonRoot")).isTrue();
        assertThat(Container.instructionText("USER"))
                .startsWith(release.pod().getInt("securityContext.runAsUser") + ":");
        assertThat(release.container().getBoolean("securityContext.readOnlyRootFilesystem"))
                .isTrue();
        assertThat(set.getString("spec.podManagementPolicy")).isEqualTo("Parallel");
        Config headless = release.get("Service", set.getString("spec.serviceName"));
        assertThat(headless.getString("spec.clusterIP")).isEqualTo("None");
        assertThat(headless.getBoolean("spec.publishNotReadyAddresses")).isTrue();
        Config labels = set.getConfig("spec.template.metadata.labels");
        for (Config service : release.all("Service")) {
            assertThat(service.getConfig("spec.selector")).isEqualTo(labels);
            for (Config port : service.getConfigList("spec.ports")) {
                assertThat(release.port(port.getString("targetPort"))).isEqualTo(port.getInt("port"));
            }
        }
        Config budget = release.only("PodDisruptionBudget");
        assertThat(budget.getConfig("spec.selector.matchLabels")).isEqualTo(labels);
        assertThat(budget.getInt("spec.maxUnavailable")).isOne();
    }

    @Test
    void valuesReachThePods(@TempDir Path folder) throws Exception {
        Path values = Files.writeString(folder.resolve("values.yaml"), MANY_VALUES);
        var release = Manifests.render("--values", values.toString());
        Config container = release.container();

        assertThat(release.all("Secret")).isEmpty();
        assertThat(Manifests.named(release.pod().getConfigList("volumes"), "auth")
                        .getString("secret.secretName"))
                .isEqualTo("mine");
        assertThat(container.getString("image")).isEqualTo("registry.example/quorate:7");
        assertThat(Manifests.named(container.getConfigList("env"), "AWS_REGION").getString("value"))
                .isEqualTo("eu-west-1");
        assertThat(container.getConfigList("envFrom").getFirst().getString("secretRef.name"))
                .isEqualTo("s3");
        assertThat(release.pod().getString("priorityClassName")).isEqualTo("high");
        assertThat(release.pod().getConfigList("topologySpreadConstraints").stream()
                        .map(each -> each.getString("topologyKey") + " " + each.getString("whenUnsatisfiable")))
                .containsExactly("kubernetes.io/hostname ScheduleAnyway", "topology.kubernetes.io/zone DoNotSchedule");
        Config claim = release.only("StatefulSet")
                .getConfigList("spec.volumeClaimTemplates")
                .getFirst();
        assertThat(claim.getString("spec.storageClassName")).isEqualTo("fast");
        assertThat(claim.getString("spec.resources.requests.storage")).isEqualTo("1Ti");
    }

    @Test
    void theShardsFollowTheRequestedCores() throws Exception {
        assertThat(settings(Manifests.render())).contains("\ncores = 1\n");
        assertThat(settings(Manifests.render("--set", "resources.requests.cpu=8")))
                .contains("\ncores = 8\n");
    }

    private static String settings(Manifests release) {
        return release.only("ConfigMap").getString("data.\"quorate.conf\"");
    }

    @Test
    void podsOnStandbyRunNoNodeAndNoProbe() throws Exception {
        assertThat(Manifests.render("--set", "standby=true").container().root())
                .containsKeys("command", "volumeMounts")
                .doesNotContainKeys("args", "startupProbe", "livenessProbe", "lifecycle");
    }

    @Test
    void aPodStopsOnlyOnceTheOthersAreReady(@TempDir Path folder) throws Exception {
        var release = Manifests.render();
        for (String name : List.of("hosts", "await-others"))
            Files.writeString(folder.resolve(name), release.only("ConfigMap").getString("data." + name));
        // Stands for a first pod that is ready at the third question.
        Path curl = Files.writeString(folder.resolve("curl"), """
            #!/bin/sh
            case "$*" in *//db-quorate-0.*:8379/readyz) echo >>"$0.asked" && [ "$(wc -l <"$0.asked")" -ge 3 ] ;; esac
            """);
        assertThat(curl.toFile().setExecutable(true)).isTrue();
        List<String> hook = release.container().getStringList("lifecycle.preStop.exec.command").stream()
                .map(word -> word.replace("/etc/quorate/conf", folder.toString()))
                .toList();
        Program.of("env", "POD_NAME=db-quorate-2", "PATH=" + folder + ":" + System.getenv("PATH"))
                .and(hook)
                .output();
        assertThat(Files.readAllLines(folder.resolve("curl.asked"))).hasSize(3);
    }

    @Test
    void aSettingRestartsThePodsButScalingDoesNot() throws Exception {
        Config before = template(Manifests.render());

        assertThat(template(Manifests.render("--set", "replicas=5"))).isEqualTo(before);
        assertThat(template(Manifests.render("--set", "settings.maxclients=50")))
                .isNotEqualTo(before);
    }

    @Test
    void onlyAnOlderKubernetesNeedsTheRightToReadNodes() throws Exception {
        assertThat(Manifests.render("--kube-version", "1.34.2-eks-1").all("ClusterRole"))
                .hasSize(1);
        assertThat(Manifests.render("--kube-version", "1.35.0-gke.1").all("ClusterRole"))
                .isEmpty();
        assertThat(Manifests.render("--kube-version", "1.34.0", "--set", "zoneFrom=none")
                        .all("ClusterRole"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        replicaCount=5                         | replicaCount
        tls.enabled=true                       | enabled
        zoneFrom=rack                          | zoneFrom
        settings.port=7000                     | settings.port: the chart sets it
        settings.requirepass=secret            | auth.existingSecret
        tls.requireClientCertificates=true     | needs tls.secret
        podMonitor.clientCertificateSecret=its | podMonitor.enabled
        """)
    void aValueWithoutEffectIsRefused(String value, String reason) throws Exception {
        assertThat(Manifests.template("--set", value).refusal()).contains(reason);
    }

    @Test
    void allFilesNameTheVersionOfTheBuild() throws Exception {
        String version = Pattern.compile("<version>(.*?)</version>")
                .matcher(Files.readString(Release.ROOT.resolve("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        assertThat(Manifests.render().container().getString("image")).isEqualTo("quorate:" + version);
        for (String file : List.of("Containerfile", "deploy/compose.yaml", "docs/operate/deploy.md")) {
            assertThat(Release.ROOT.resolve(file)).content().contains("quorate:" + version);
        }
    }

    private static Config template(Manifests release) {
        return release.only("StatefulSet").getConfig("spec.template");
    }
}
