package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.DurationText;
import io.millrace.common.text.EmbeddedMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigException;
import picocli.CommandLine.Option;

/** Options shared by all commands that connect to a broker. Confined to its command. */
public final class ClientOptions implements ConnectionOptions {
    private static final String SERVERS = CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG;
    private static final String DEFAULT_BOOTSTRAP = "127.0.0.1:9092";
    private static final int DEFAULT_TIMEOUT_SECONDS = 15;
    private static final Set<String> TIMEOUT_SETTINGS =
            Set.of("default.api.timeout.ms", "delivery.timeout.ms", "max.block.ms");

    @Option(
            names = {"-b", "--bootstrap-server"},
            paramLabel = "host:port",
            description = "Comma-separated list of brokers to connect to. Default: bootstrap.servers from"
                    + " --command-config or the profile, or " + DEFAULT_BOOTSTRAP + ".")
    private Optional<String> bootstrap = Optional.empty();

    @Option(
            names = WaitPolicy.OPTION,
            paramLabel = "seconds",
            converter = DurationText.Seconds.class,
            description = WaitPolicy.HELP + " Default: " + DEFAULT_TIMEOUT_SECONDS + ".")
    private Optional<Integer> timeout = Optional.empty();

    @Option(names = "--command-config", paramLabel = "file", description = "Properties file with Kafka client configs.")
    private Optional<Path> configFile = Optional.empty();

    @Option(
            names = "-X",
            paramLabel = "key=value",
            description = "Kafka client config, such as linger.ms=5. Repeatable.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(names = ProfileSelection.OPTION, paramLabel = "name", description = PROFILE_HELP)
    @SuppressWarnings("UnusedVariable") // ProfileSelection reads it from the parse result.
    private Optional<String> profileName = Optional.empty();

    private Optional<Profile> profile = Optional.empty();
    private final SentChanges sentChanges = new SentChanges();
    private WaitPolicy waitPolicy = WaitPolicy.READ_ONLY;
    private OutageWarnings warnings = new OutageWarnings(Optional.empty());
    private OutageWatch outages = new OutageWatch(this, warnings);

    /** The bootstrap servers without frozen ones, on which a client would spend its whole timeout. Empty until connected. */
    private volatile Optional<String> responsiveBootstrap = Optional.empty();

    @Override
    public Optional<String> conflictWith(Profile selected) {
        return configFile
                .map(file -> "--command-config " + file)
                .or(() -> bootstrap
                        .filter(servers -> !selected.hasBrokers(servers))
                        .map(servers -> "--bootstrap-server " + servers))
                .or(() -> ClientSettings.normalize(properties).keySet().stream()
                        .filter(key -> key.startsWith("bootstrap.") || key.endsWith(".url"))
                        .findFirst()
                        .map(key -> "-X " + key));
    }

    @Override
    public String use(Profile selected) {
        String servers = bootstrap.orElseGet(selected::requireBootstrap);
        profile = Optional.of(selected);
        configFile = Optional.of(selected.file());
        return servers;
    }

    @Override
    public void reportOutagesTo(OutageWarnings target) {
        warnings = target;
        outages = new OutageWatch(this, target);
    }

    @Override
    public void waitAccordingTo(WaitPolicy policy) {
        waitPolicy = policy;
    }

    /** Declares that a command which normally only reads is about to change something. */
    public void expectChanges() {
        waitPolicy = waitPolicy.forChanges();
    }

    /** Returns what is known about outages, once the command has connected. */
    public OutageWatch outages() {
        return outages;
    }

    boolean waitsThroughOutages() {
        return waitPolicy.waitsThroughOutages()
                || userSettings().keySet().stream().anyMatch(TIMEOUT_SETTINGS::contains);
    }

    public String bootstrap() {
        return bootstrap
                .or(() -> configFile.map(ClientSettings::load).map(settings -> settings.get(SERVERS)))
                .filter(servers -> !servers.isBlank())
                .orElse(DEFAULT_BOOTSTRAP);
    }

    public int timeoutMs() {
        return (int)
                WaitPolicy.validate(timeout.orElse(DEFAULT_TIMEOUT_SECONDS)).toMillis();
    }

    /** Returns the properties for any client type: the user's settings on top of {@code defaults}. */
    public Map<String, Object> properties(Map<String, Object> defaults) {
        Map<String, Object> merged = ClientSettings.merge(defaults, userSettings());
        merged.putIfAbsent(CommonClientConfigs.CLIENT_ID_CONFIG, ClientSettings.CLIENT_ID);
        // Nobody reads the metrics of a command, and reporting them slows down its start.
        merged.putIfAbsent(CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG, "");
        merged.putIfAbsent(CommonClientConfigs.ENABLE_METRICS_PUSH_CONFIG, false);
        merged.put(SERVERS, responsiveBootstrap.orElseGet(this::bootstrap));
        return merged;
    }

    /**
     * Returns an HTTP client for a broker or schema registry, with the same credentials and truststore. Those of a
     * profile apply only to the profile's own HTTP address.
     *
     * @param given the value of the command's {@code --http} option, which must have no default
     */
    public BrokerHttpClient http(Optional<String> given) {
        String address = given.or(() -> profile.map(Profile::requireHttp)).orElse(NodeOptions.DEFAULT_ADDRESS);
        boolean foreign = profile.filter(used -> !used.hasHttp(address)).isPresent();
        return new BrokerHttpClient(
                address, foreign ? ClientSettings.normalize(properties) : userSettings(), warnings, waitPolicy);
    }

    /** Returns whether Kafka clients authenticate with the password of this user. */
    public boolean authenticatesAs(String user) {
        return HttpCredentials.fromSasl(userSettings())
                .filter(login -> login.userInfo().reveal().startsWith(user + ":"))
                .isPresent();
    }

    /** Like {@link #http(Optional)}, for an option that must not reach the default address if that is another cluster's. */
    public BrokerHttpClient http(Optional<String> given, String option) {
        if (given.isEmpty() && !hasHttpAddress() && !usesDefaultBootstrap()) {
            throw CommandFailure.usage(
                    option + " uses the HTTP API. Add --http with the HTTP address of " + bootstrap() + ".");
        }
        return http(given);
    }

    /** Returns whether a profile with an HTTP address is in use. */
    public boolean hasHttpAddress() {
        return profile.flatMap(Profile::http).isPresent();
    }

    /** Returns whether the command connects to the default address, whose broker also has the default HTTP address. */
    public boolean usesDefaultBootstrap() {
        return bootstrap().replace("localhost", "127.0.0.1").equals(DEFAULT_BOOTSTRAP);
    }

    /** Returns the user's settings: the file plus command-line overrides. */
    private Map<String, String> userSettings() {
        Map<String, String> given =
                new LinkedHashMap<>(configFile.map(ClientSettings::load).orElse(Map.of()));
        given.putAll(ClientSettings.normalize(properties));
        return given;
    }

    public Admin admin() {
        requireReachable();
        Map<String, Object> settings = properties(Map.of(
                CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, timeoutMs(),
                CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, timeoutMs()));
        return OutageAwareAdmin.wrap(sentChanges.observe(Admin.create(settings)), outages);
    }

    /** Returns what the admin clients of this command have requested. */
    public SentChanges sentChanges() {
        return sentChanges;
    }

    private static String text(Node address) {
        String host = address.host();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + address.port();
    }

    /** Checks the cluster, and fails with the cause if no broker responds. A client would retry silently until its timeout. */
    public void requireReachable() {
        if (responsiveBootstrap.isPresent()) {
            return;
        }
        List<Node> responsive = outages.connect(addresses());
        if (responsive.isEmpty()) {
            requireListening();
        } else {
            responsiveBootstrap =
                    Optional.of(responsive.stream().map(ClientOptions::text).collect(Collectors.joining(",")));
        }
    }

    /** Makes later clients start at this broker. */
    void bootstrapAt(Node broker) {
        responsiveBootstrap = Optional.of(text(broker));
    }

    private void requireListening() {
        Set<String> refusals = new LinkedHashSet<>();
        for (InetSocketAddress address : addresses()) {
            try (Socket socket = new Socket()) {
                socket.connect(address, timeoutMs());
                return;
            } catch (IOException e) {
                refusals.add(String.valueOf(e.getMessage()));
            }
        }
        throw CommandFailure.failed("Cannot connect to a broker at " + bootstrap() + " (" + String.join("; ", refusals)
                + "). If no broker is running, start one with 'millrace start'. If it is waiting for other"
                + " brokers, check its log or /ready on its HTTP port.");
    }

    private List<InetSocketAddress> addresses() {
        String servers = bootstrap();
        try {
            return ClientUtils.parseAndValidateAddresses(List.of(servers.split(",")), "use_all_dns_ips");
        } catch (ConfigException e) {
            boolean unknownHost = String.valueOf(e.getMessage()).startsWith("No resolvable");
            if (bootstrap.isEmpty()) {
                throw new InvalidSetting(
                        SERVERS,
                        unknownHost
                                ? "Cannot resolve any host in " + servers + "."
                                : "'" + servers + "' is not a list of host:port pairs.");
            }
            if (unknownHost) {
                throw CommandFailure.failed("Cannot resolve any host in --bootstrap-server " + servers + ".", e);
            }
            throw CommandFailure.usage("Invalid --bootstrap-server " + servers + " ("
                    + EmbeddedMessage.asClause(e.getMessage()) + "). Expected host:port.");
        }
    }

    /** Loads a Kafka client properties file. */
    public static Map<String, String> load(Path file) {
        return ClientSettings.load(file);
    }
}
