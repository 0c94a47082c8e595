package io.millrace.cli.client;

import io.millrace.common.text.Redaction;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The broker address and credentials for commands that use the HTTP API because the Kafka protocol lacks the operation.
 * Confined to its command.
 */
public final class NodeOptions implements ConnectionOptions {
    public static final String DEFAULT_ADDRESS = "127.0.0.1:8080";

    @Option(
            names = "--http",
            paramLabel = "host:port",
            description = "HTTP address of any broker. Use https://NAME@host:port to be prompted for a password."
                    + " Default: that of the profile, or " + DEFAULT_ADDRESS + ".")
    private Optional<String> address = Optional.empty();

    @Option(
            names = "--command-config",
            paramLabel = "file",
            description = "Kafka client properties file that provides the credentials and truststore. You can also set"
                    + " the environment variable " + HttpCredentials.ENV_VARIABLE + "=NAME:PASSWORD.")
    private Optional<Path> configFile = Optional.empty();

    @Option(names = ProfileSelection.OPTION, paramLabel = "name", description = PROFILE_HELP)
    @SuppressWarnings("UnusedVariable") // ProfileSelection reads it from the parse result.
    private Optional<String> profileName = Optional.empty();

    private List<String> profileAddresses = List.of();
    private @Nullable BrokerHttpClient httpClient;
    private WaitPolicy waitPolicy = WaitPolicy.READ_ONLY;
    private OutageWarnings warnings = new OutageWarnings(Optional.empty());

    @Override
    public Optional<String> conflictWith(Profile profile) {
        return configFile
                .map(file -> "--command-config " + file)
                .or(() -> address.filter(given -> !split(given).stream().allMatch(profile::hasHttp))
                        .map(given -> "--http " + Redaction.ofAddress(given)));
    }

    @Override
    public String use(Profile profile) {
        profileAddresses = address.map(NodeOptions::split).orElseGet(profile::httpAddresses);
        String used = address.isPresent() ? profileAddresses.getFirst() : profile.requireHttp();
        address = Optional.of(used);
        configFile = Optional.of(profile.file());
        return used;
    }

    @Override
    public void reportOutagesTo(OutageWarnings target) {
        warnings = target;
    }

    @Override
    public void waitAccordingTo(WaitPolicy policy) {
        waitPolicy = policy;
    }

    /** Returns the HTTP client. The first call creates it, and prompts for a password if only a user name was given. */
    public BrokerHttpClient httpClient() {
        BrokerHttpClient known = httpClient;
        if (known == null) {
            known = new BrokerHttpClient(address.orElse(DEFAULT_ADDRESS), settings(), warnings, waitPolicy);
            httpClient = known;
        }
        return known;
    }

    /** Returns a client for each address of the profile, or of a list in {@code --http}. They use an API token in the environment. */
    public List<BrokerHttpClient> httpClients() {
        List<String> addresses = profileAddresses.isEmpty() ? split(address.orElse(DEFAULT_ADDRESS)) : profileAddresses;
        return addresses.stream()
                .map(target -> new BrokerHttpClient(target, settings(), System.getenv(), warnings, waitPolicy))
                .toList();
    }

    /** A password can contain commas. */
    static List<String> split(String addresses) {
        return Stream.of(addresses.split(addresses.contains("@") ? ",(?=\\s*https?://)" : ",", -1))
                .map(String::strip)
                .toList();
    }

    private Map<String, String> settings() {
        return configFile.map(ClientSettings::load).orElse(Map.of());
    }
}
