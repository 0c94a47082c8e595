package io.millrace.cli.profile;

import static org.apache.kafka.clients.CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;
import static org.apache.kafka.clients.CommonClientConfigs.SECURITY_PROTOCOL_CONFIG;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.Profile;
import io.millrace.cli.client.ProfileStore;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.PathText;
import io.millrace.common.text.Redaction;
import io.millrace.common.text.Whitespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves connection settings under a name. It checks their form, and does not connect. */
@Command(
        name = "create",
        description = "Save addresses and credentials as a profile, in a file that only you can read.")
final class ProfileCreateCommand implements Callable<Integer> {
    private static final String HOST = "(\\[[0-9A-Fa-f:.%\\w]+]|[\\w.-]+)";
    private static final String BROKER = "(\\w+://)?" + HOST + ":\\d{1,5}";
    private static final String HTTP = "(https?://)?([^:/@]+@)?" + HOST + "(:\\d{1,5})?(/[^\\s,?#@]*)?";

    private final Console console;
    private final ProfileStore store;

    @Parameters(paramLabel = "name", description = "Name of the new profile.")
    private String name = "";

    @Option(
            names = {"-b", "--bootstrap-server"},
            paramLabel = "host:port",
            description = "Comma-separated list of brokers. Default: bootstrap.servers from --command-config.")
    private Optional<String> bootstrap = Optional.empty();

    @Option(
            names = "--http",
            paramLabel = "host:port",
            description = "HTTP address of any broker, such as https://broker1:8080.")
    private Optional<String> http = Optional.empty();

    @Option(
            names = "--command-config",
            paramLabel = "file",
            description = "Properties file with Kafka client configs, which are copied into the profile.")
    private Optional<Path> configFile = Optional.empty();

    @Option(names = "-X", paramLabel = "key=value", description = "Kafka client config to save. Repeatable.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(
            names = "--user",
            paramLabel = "name",
            description = "Authenticate as this user, by default with SCRAM-SHA-512 over TLS. The password is prompted"
                    + " for, or read from standard input.")
    private Optional<String> user = Optional.empty();

    @Option(names = "--ca-file", paramLabel = "file", description = "PEM file with the CA certificates to trust.")
    private Optional<Path> caFile = Optional.empty();

    @Option(names = "--use", description = "Also make it the current profile.")
    private boolean use;

    @Option(names = "--replace", description = "Replace an existing profile of this name.")
    private boolean replace;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    ProfileCreateCommand(Console console, ProfileStore store) {
        this.console = console;
        this.store = store;
    }

    @Override
    public Integer call() throws IOException {
        if (store.contains(name) && !replace) {
            throw CommandFailure.failed("Profile '" + name + "' already exists. Use --replace to overwrite it.");
        }
        Map<String, String> settings = settings();
        change.stopIfDryRun((store.contains(name) ? "Replace" : "Create") + " profile '" + name
                + (use ? "', and make it the current one." : "'."));
        Profile profile = store.save(name, settings);
        if (use) {
            store.use(name);
        }
        console.println("Saved profile '" + name + "' in " + profile.file() + ". "
                + (use
                        ? "It is the current profile."
                        : "Select it with --profile " + name + " or 'millrace profile use " + name + "'."));
        return ExitCode.OK;
    }

    private Map<String, String> settings() throws IOException {
        Map<String, String> settings =
                new LinkedHashMap<>(configFile.map(ClientOptions::load).orElse(Map.of()));
        settings.putAll(properties);
        bootstrap.ifPresent(servers -> settings.put(BOOTSTRAP_SERVERS_CONFIG, Whitespace.strip(servers)));
        http.ifPresent(address -> settings.put(Profile.HTTP_ADDRESS, Whitespace.strip(address)));
        checkAddresses(settings);
        caFile.ifPresent(file -> {
            settings.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, "PEM");
            settings.put(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG, file.toString());
            settings.remove(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG);
            settings.remove(SslConfigs.SSL_TRUSTSTORE_PASSWORD_CONFIG);
            settings.putIfAbsent(SECURITY_PROTOCOL_CONFIG, user.isPresent() ? "SASL_SSL" : "SSL");
        });
        settings.replaceAll(
                (key, value) -> key.endsWith("store.location") && !value.isEmpty() ? absolute(key, value) : value);
        if (user.isPresent()) {
            settings.putIfAbsent(SECURITY_PROTOCOL_CONFIG, "SASL_SSL");
            settings.putIfAbsent(SaslConfigs.SASL_MECHANISM, "SCRAM-SHA-512");
            settings.put(
                    SaslConfigs.SASL_JAAS_CONFIG,
                    ScramLoginModule.class.getName() + " required username=" + quoted(user.get()) + " password="
                            + quoted(password(user.get())) + ";");
        }
        return settings;
    }

    private static void checkAddresses(Map<String, String> settings) {
        String servers = settings.get(BOOTSTRAP_SERVERS_CONFIG);
        String address = settings.get(Profile.HTTP_ADDRESS);
        if (servers == null && address == null) {
            throw CommandFailure.usage("A profile needs an address. Specify --bootstrap-server, --http or both.");
        }
        if (servers != null && !servers.matches(BROKER + "(\\s*,\\s*" + BROKER + ")*")) {
            throw CommandFailure.usage("Invalid bootstrap servers '" + Redaction.ofAddress(servers)
                    + "'. Expected a comma-separated list of host:port pairs.");
        }
        if (address != null && !address.matches(HTTP + "(\\s*,\\s*(?=https?://)" + HTTP + ")*")) {
            throw CommandFailure.usage(
                    "Invalid HTTP address '" + Redaction.ofAddress(address)
                            + "'. Expected host:port or https://host:port, and a proxy's path prefix if there is one. To save a password, use --user.");
        }
    }

    /** A profile is used from any working directory. */
    private static String absolute(String key, String location) {
        Path file = PathText.parse(location).toAbsolutePath().normalize();
        if (!Files.isRegularFile(file)) {
            throw CommandFailure.usage("Invalid " + key + ": " + file + " is not a file.");
        }
        return file.toString();
    }

    private String password(String userName) throws IOException {
        Optional<String> password = Console.isTerminal()
                ? Console.promptPassword("Password for " + userName + ": ")
                : console.readPassword();
        return password.orElseThrow(() -> CommandFailure.usage(
                "No password was given for " + userName + ". Type it, or pass it on standard input."));
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
