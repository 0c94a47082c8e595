package io.millrace.cli.client;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The broker address and credentials for commands that use the HTTP API because the Kafka protocol lacks the operation.
 * Confined to its command.
 */
public final class NodeOptions {
    @Option(
            names = "--http",
            paramLabel = "host:port",
            defaultValue = "127.0.0.1:8080",
            description = "HTTP address of any broker. Use https://NAME@host:port to be prompted for a password."
                    + " Default: ${DEFAULT-VALUE}.")
    private String address = "127.0.0.1:8080";

    @Option(
            names = "--command-config",
            paramLabel = "file",
            description = "Kafka client properties file that provides the credentials and truststore. You can also set"
                    + " the environment variable " + HttpCredentials.ENV_VARIABLE + "=NAME:PASSWORD.")
    private Optional<Path> configFile = Optional.empty();

    private @Nullable BrokerHttpClient httpClient;

    /** Returns the HTTP client. The first call creates it, and prompts for a password if only a user name was given. */
    public BrokerHttpClient httpClient() {
        BrokerHttpClient known = httpClient;
        if (known == null) {
            known = new BrokerHttpClient(
                    address, configFile.map(ClientSettings::load).orElse(Map.of()));
            httpClient = known;
        }
        return known;
    }
}
