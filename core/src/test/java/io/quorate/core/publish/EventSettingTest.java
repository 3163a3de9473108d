package io.quorate.core.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.NodeId;
import io.quorate.core.node.HandNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventSettingTest {
    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final NodeId C = new NodeId(3);
    private static final Duration MOMENT = Duration.ofMillis(10);
    private static final Duration WHILE = Duration.ofSeconds(2);

    private final HandNetwork network = new HandNetwork();
    private final List<String> answered = new ArrayList<>();

    private EventSetting start(NodeId self, String configured) {
        var setting = new EventSetting(() -> {});
        setting.configure(configured);
        setting.join(network, () -> network.others(self), network.at(self));
        return setting;
    }

    private void set(EventSetting through, String letters) {
        through.set(letters, () -> answered.add(letters));
    }

    @Test
    void theClientIsAnsweredOnceTheOthersHaveTheValue() {
        EventSetting a = start(A, "");
        EventSetting b = start(B, "");
        network.delay(MOMENT.multipliedBy(2));
        set(a, "Eg");
        network.run(MOMENT);
        assertThat(answered).isEmpty();
        network.run(MOMENT.multipliedBy(3));
        assertThat(answered).containsExactly("Eg");
        assertThat(b.letters()).isEqualTo("Eg");
    }

    @Test
    void aNodeThatWasCutOffGetsTheLastValueFromAnyNode() {
        EventSetting a = start(A, "");
        EventSetting b = start(B, "");
        EventSetting c = start(C, "");
        set(c, "Eg");
        network.run(WHILE);
        network.isolate(C);
        set(a, "");
        network.run(WHILE);
        assertThat(answered).containsExactly("Eg", "");
        assertThat(c.letters()).isEqualTo("Eg");
        network.heal();
        network.isolate(A);
        network.run(WHILE);
        assertThat(List.of(a.letters(), b.letters(), c.letters())).containsOnly("");
    }

    @Test
    void valuesOfTheSameMomentEndAsOne() {
        EventSetting a = start(A, "");
        EventSetting b = start(B, "");
        network.repeat();
        set(a, "Eg");
        set(b, "Kx");
        network.run(MOMENT);
        assertThat(a.letters()).isEqualTo(b.letters()).isIn("Eg", "Kx");
        assertThat(answered).containsExactlyInAnyOrder("Eg", "Kx");
    }

    @Test
    void theValueOutlastsTheRestartOfEachNodeInTurn() {
        start(B, "");
        set(start(A, ""), "Eg");
        network.run(MOMENT);
        start(A, "");
        network.run(WHILE);
        EventSetting b = start(B, "");
        network.run(WHILE);
        assertThat(b.letters()).isEqualTo("Eg");
    }

    @Test
    void wrongClocksDoNotDecideWhetherAConfigurationHolds() {
        EventSetting a = start(A, "");
        network.setAhead(Duration.ofMinutes(10));
        EventSetting b = start(B, "Kx");
        network.run(WHILE);
        network.setAhead(Duration.ZERO);
        set(a, "");
        network.run(WHILE);
        assertThat(b.letters()).isEmpty();
        network.setAhead(Duration.ofMinutes(10));
        set(a, "Eg");
        network.run(WHILE);
        network.setAhead(Duration.ZERO);
        EventSetting restarted = start(B, "Kx");
        network.run(WHILE);
        assertThat(restarted.letters()).isEqualTo("KxEg");
    }

    @Test
    void aConfigurationHoldsFromTheStartOfItsNodeUntilTheNextChange() {
        EventSetting a = start(A, "");
        EventSetting b = start(B, "Kx");
        network.run(WHILE);
        assertThat(b.letters()).isEqualTo("Kx");
        set(a, "Eg");
        network.run(WHILE);
        assertThat(b.letters()).isEqualTo("Eg");
        EventSetting restarted = start(B, "Kx");
        network.run(WHILE);
        assertThat(restarted.letters()).isEqualTo("KxEg");
        set(a, "");
        network.run(WHILE);
        assertThat(restarted.letters()).isEmpty();
    }
}
