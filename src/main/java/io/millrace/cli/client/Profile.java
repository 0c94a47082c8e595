package io.millrace.cli.client;

import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.text.Redaction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.ConfigDef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses and credentials of one cluster under a name. Immutable.
 *
 * @param file a Kafka client properties file, which may also have the key {@link #HTTP_ADDRESS}
 * @param settings the contents of that file
 */
public record Profile(String name, Path file, Map<String, String> settings) {
    public static final String HTTP_ADDRESS = "http.address";

    private static final Logger log = LoggerFactory.getLogger(Profile.class);

    public Profile {
        settings = Map.copyOf(settings);
    }

    public Optional<String> bootstrap() {
        return setting(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG);
    }

    public Optional<String> http() {
        return setting(HTTP_ADDRESS);
    }

    private Optional<String> setting(String key) {
        return Optional.ofNullable(settings.get(key)).map(String::strip).filter(value -> !value.isEmpty());
    }

    /** Returns whether every address of a bootstrap list is one of this profile's. Host names are not resolved. */
    boolean hasBrokers(String servers) {
        return bootstrap()
                .filter(own -> brokers(own).containsAll(brokers(servers)))
                .isPresent();
    }

    private static Set<String> brokers(String servers) {
        return Arrays.stream(servers.split(",", -1))
                .map(server -> server.strip().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** Returns whether an address has the scheme, host, port and path prefix of one of this profile's HTTP addresses. */
    boolean hasHttp(String address) {
        return httpAddresses().stream().anyMatch(own -> origin(own).equals(origin(address)));
    }

    List<String> httpAddresses() {
        return http().map(NodeOptions::split).orElse(List.of());
    }

    private static String origin(String address) {
        String url = address.contains("://") ? address : "http://" + address;
        return url.replaceFirst("://[^/?#]*@", "://").replaceFirst("/$", "").toLowerCase(Locale.ROOT);
    }

    /** Fails without a Kafka address, because the default address belongs to another cluster. */
    String requireBootstrap() {
        return bootstrap().orElseThrow(() -> missing("Kafka", CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG));
    }

    /**
     * Returns the HTTP address. Of several, it is the first whose broker is ready, or else the first that responds. Fails
     * without one, because the default address belongs to another cluster.
     */
    String requireHttp() {
        List<String> addresses = httpAddresses();
        if (addresses.isEmpty()) {
            throw missing("HTTP", HTTP_ADDRESS);
        }
        if (addresses.size() == 1) {
            return addresses.get(0);
        }
        Map<String, String> loaded = ClientSettings.load(file);
        List<String> notReady = new ArrayList<>();
        for (String address : addresses) {
            try {
                if (BrokerHttpClient.isReady(address, loaded)) {
                    return address;
                }
                notReady.add(address);
            } catch (CommandFailure unreachable) {
                // If no address works, the request to the first one reports the cause.
                log.debug("No response from {}", Redaction.ofAddress(address), unreachable);
            }
        }
        return (notReady.isEmpty() ? addresses : notReady).get(0);
    }

    private CommandFailure missing(String port, String key) {
        return CommandFailure.usage("This command needs a broker's " + port + " address, but profile '" + name
                + "' has none. Add " + key + " to " + file + ".");
    }

    /** Returns the settings for display. The value of an unknown key is hidden too, because it may be a secret. */
    public SortedMap<String, String> withoutSecrets() {
        Map<String, ConfigDef.Type> types = ClientSettings.types();
        SortedMap<String, String> shown = new TreeMap<>();
        settings.forEach((key, value) -> {
            boolean secret = !key.equals(HTTP_ADDRESS)
                    && types.getOrDefault(key, ConfigDef.Type.PASSWORD) == ConfigDef.Type.PASSWORD;
            shown.put(key, secret ? Redaction.HIDDEN : Redaction.ofAddress(value));
        });
        return shown;
    }

    /** Omits the settings, which may include passwords. */
    @Override
    public String toString() {
        return "Profile[" + name + "]";
    }
}
