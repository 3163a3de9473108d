package io.quorate.cli.cluster;

import io.quorate.server.config.FreePorts;
import io.quorate.server.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/// SeaweedFS as an S3 server on this machine, with one bucket.
public final class S3Server implements AutoCloseable {
    public static final String BUCKET = "backups";

    private static final String KEY = "quorate";
    private static final String SECRET = "for-tests-only";

    private final ChildProcess process;
    private final URI endpoint;
    private final S3Client client;

    private S3Server(ChildProcess process, String address, int port) {
        this.process = process;
        endpoint = URI.create("http://" + address + ":" + port);
        client = S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .serviceConfiguration(
                        options -> options.pathStyleAccessEnabled(true).chunkedEncodingEnabled(false))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(KEY, SECRET)))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build();
    }

    /// Starts the server on loopback, and waits until it stores objects.
    public static S3Server start(Path folder) throws IOException {
        return start(folder, "127.0.0.1");
    }

    /// @param address one that only this machine reaches, such as [Hosts#ownAddress]
    public static S3Server start(Path folder, String address) throws IOException {
        Path users = Files.writeString(
                Files.createDirectories(folder).resolve("users.json"),
                "{\"identities\": [{\"name\": \"test\", \"credentials\": [{\"accessKey\": \"" + KEY
                        + "\", \"secretKey\": \"" + SECRET
                        + "\"}], \"actions\": [\"Admin\", \"Read\", \"List\", \"Write\"]}]}");
        int port = FreePorts.next();
        List<String> words = new ArrayList<>(List.of(
                "weed",
                "server",
                "-dir=" + folder,
                "-ip=" + address,
                "-ip.bind=" + address,
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=256",
                "-volume.max=200",
                "-s3",
                "-s3.config=" + users,
                "-s3.port=" + port,
                "-s3.port.iceberg=0"));
        for (String name : List.of(
                "master.port",
                "master.port.grpc",
                "volume.port",
                "volume.port.grpc",
                "filer.port",
                "filer.port.grpc",
                "s3.port.grpc")) words.add("-" + name + "=" + FreePorts.next());
        ChildProcess process;
        try {
            process = ChildProcess.start(
                    "weed", new ProcessBuilder(words).directory(folder.toFile()), folder.resolve("log"));
        } catch (IOException missing) {
            throw new IOException(
                    "weed of SeaweedFS does not start; install it from conda-forge, as .ci/install does", missing);
        }
        var server = new S3Server(process.killedAtExit(), address, port);
        try {
            process.awaitReady(server::isReady);
        } catch (IOException late) {
            server.close();
            throw late;
        }
        return server;
    }

    /// The client waits between its own attempts.
    private boolean isReady() {
        try {
            if (client.listBuckets().buckets().isEmpty()) client.createBucket(request -> request.bucket(BUCKET));
            put("ready", new byte[] {1});
            return true;
        } catch (SdkException _) {
            return false;
        }
    }

    /// The variables with which a process reaches the server.
    public Map<String, String> environment() {
        return Map.of(
                "AWS_ENDPOINT_URL", endpoint.toString(), "AWS_ACCESS_KEY_ID", KEY, "AWS_SECRET_ACCESS_KEY", SECRET);
    }

    public int port() {
        return endpoint.getPort();
    }

    /// The same as system properties.
    public Map<String, String> properties() {
        return Map.of("aws.endpointUrl", endpoint.toString(), "aws.accessKeyId", KEY, "aws.secretAccessKey", SECRET);
    }

    public List<String> keys(String prefix) {
        return client.listObjectsV2Paginator(request -> request.bucket(BUCKET).prefix(prefix)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    public void put(String key, byte[] content) {
        client.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(content));
    }

    public byte[] get(String key) {
        return client.getObjectAsBytes(request -> request.bucket(BUCKET).key(key))
                .asByteArray();
    }

    public void delete(String key) {
        client.deleteObject(request -> request.bucket(BUCKET).key(key));
    }

    @Override
    public void close() {
        client.close();
        process.kill();
    }
}
