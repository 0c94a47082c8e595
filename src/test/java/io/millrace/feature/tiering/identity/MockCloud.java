package io.millrace.feature.tiering.identity;

import io.millrace.common.config.BrokerConfig;
import io.millrace.feature.tiering.runtime.Tiering;
import io.millrace.feature.tiering.s3.ObjectStore;
import io.millrace.testkit.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The mocks of a cloud, and the configs and variables that point a client at them. Its name server never responds, so no client
 * can resolve a real host. Owned by one test thread.
 */
final class MockCloud implements AutoCloseable {
    final ManualClock clock = new ManualClock(1_800_000_000_000L);
    final Map<String, String> configs = new HashMap<>();
    final Map<String, String> environment = new HashMap<>();
    final Vertx vertx;
    final MockIssuers issuers;
    final MockBucket bucket;
    final Path tokenFile;

    private final DatagramSocket nameServer;

    MockCloud(Path directory) throws IOException {
        nameServer = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        vertx = Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(
                        new AddressResolverOptions().addServer("127.0.0.1:" + nameServer.getLocalPort())));
        issuers = new MockIssuers(vertx, clock);
        bucket = new MockBucket(vertx, issuers::isValid);
        tokenFile = Files.writeString(directory.resolve("token"), issuers.token());
        configs.put("remote.store.endpoint", bucket.url());
    }

    /** Sets what the platform would set for a provider, with the mock in place of the real service. */
    void use(String provider) {
        if (provider.equals("web-identity") || provider.equals("container")) {
            configs.put("remote.store.credentials.provider", "auto");
        }
        switch (provider) {
            case "web-identity" ->
                environment.putAll(Map.of(
                        "AWS_ROLE_ARN", MockIssuers.ROLE,
                        "AWS_WEB_IDENTITY_TOKEN_FILE", tokenFile.toString(),
                        "AWS_ENDPOINT_URL_STS", issuers.url()));
            case "container" ->
                environment.putAll(Map.of(
                        "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                        issuers.url() + "/v1/credentials?id=7",
                        "AWS_CONTAINER_AUTHORIZATION_TOKEN",
                        "overridden by the file",
                        "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                        tokenFile.toString()));
            case "static" ->
                environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "KEY-0", "AWS_SECRET_ACCESS_KEY", "hush-key-0"));
            default ->
                configs.putAll(Map.of(
                        "remote.store.credentials.provider",
                        provider,
                        "remote.store.credentials.endpoint",
                        issuers.url()));
        }
    }

    static BrokerConfig broker(Map<String, String> configs) {
        BrokerConfig config = BrokerConfig.defaults()
                .with("remote.log.storage.system.enable", "true")
                .with("remote.store.bucket", "records");
        for (Map.Entry<String, String> entry : configs.entrySet()) {
            config = config.with(entry.getKey(), entry.getValue());
        }
        return config;
    }

    /** Creates a client, which sends nothing until it is used. */
    ObjectStore client() throws IOException {
        return Tiering.reader(vertx, broker(configs).remoteStore().orElseThrow(), Map.copyOf(environment), clock);
    }

    @Override
    public void close() {
        vertx.close().await();
        nameServer.close();
    }
}
