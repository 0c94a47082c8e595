package io.millrace.server.port;

import io.millrace.common.Clock;
import io.millrace.common.IpAddress;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.config.ConfigDescriptions;
import io.millrace.common.config.ConfigException;
import io.millrace.common.config.ConfigSource;
import io.millrace.common.config.Listener;
import io.millrace.common.config.key.AccessKeys;
import io.millrace.common.text.FileErrorMessages;
import io.millrace.log.backup.BackupDirectory;
import io.millrace.log.backup.BackupLocations;
import io.millrace.log.backup.BackupStartup;
import io.millrace.security.own.GeneratedSecrets;
import io.millrace.server.address.LocalAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Implements {@code --listen ADDRESS}: remote clients connect with TLS, authentication and ACLs, and the broker generates the
 * required keys and credentials. Immutable.
 *
 * @param host the host, as in {@code listeners}
 */
public record SecureListenerSetup(String host, int port) {
    private static final int DEFAULT_PORT = 9092;
    private static final int MAX_PORT = 65_535;
    private static final Pattern FORM = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[^:/\\[\\]\\s,]+)(?::([0-9]{1,5}))?");
    private static final Pattern BARE_V6 = Pattern.compile("[0-9a-fA-F.]*:[0-9a-fA-F.]*:[0-9a-fA-F:.]*");
    private static final String NAME = "SASL_SSL";

    /**
     * Parses the option value.
     *
     * @throws ConfigException with a user-facing message
     */
    public static SecureListenerSetup of(String typed) throws ConfigException {
        String address = typed.strip();
        Matcher parts = FORM.matcher(BARE_V6.matcher(address).matches() ? "[" + address + "]" : address);
        int port = parts.matches() && parts.group(2) != null ? Integer.parseInt(parts.group(2)) : DEFAULT_PORT;
        if (!parts.matches() || port == 0 || port > MAX_PORT) {
            throw new ConfigException("Invalid value '" + typed
                    + "' for --listen: it must be a local address, such as 0.0.0.0 (all interfaces), 10.0.0.5 or"
                    + " 10.0.0.5:9093.");
        }
        return new SecureListenerSetup(parts.group(1), port);
    }

    /**
     * Generates the keys and initial credentials if they are missing, and returns the config overrides that use them.
     *
     * @param config the config without the overrides; explicit HTTP and super user configs are preserved
     */
    public Map<String, String> prepare(BrokerConfig config, Clock clock) throws ConfigException, IOException {
        if (!config.cluster().isStandalone()) {
            throw new ConfigException(
                    "--listen generates certificates only for a standalone broker. For a cluster, run 'millrace cluster"
                            + " init HOST1 HOST2 HOST3', which gives all brokers certificates from the same CA.");
        }
        Set<String> given = given(config);
        if (given.contains("ssl.keystore.location") || given.contains("ssl.keystore.key")) {
            throw new ConfigException(
                    "--listen generates a certificate, but ssl.keystore is already configured. To use that"
                            + " keystore, set listeners=SASL_SSL://" + host + ":" + port + " instead of --listen.");
        }
        BackupLocations.requireOutsideBackups(config.primaryLogDir());
        if (BackupDirectory.isBackup(config.primaryLogDir())) { // The new client config replaces a file of the backup.
            BackupStartup.check(config.with("listeners", "PLAINTEXT://" + host + ":" + port));
        }
        GeneratedSecrets secrets = new GeneratedSecrets(config.primaryLogDir().resolve("secrets"));
        try {
            secrets.prepare(bootstrap(config), Instant.ofEpochMilli(clock.nowMs()));
        } catch (FileSystemException unusable) {
            throw new IOException(
                    "Cannot store the keys and credentials for --listen in "
                            + secrets.directory().toAbsolutePath() + ": " + FileErrorMessages.describe(unusable)
                            + ". The data directory must be writable by this user. Use --data to choose another directory.",
                    unusable);
        }
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("http.host", plain(host));
        settings.put("http.tls", "true");
        settings.put("http.login", "true");
        settings.put("super.users", "User:" + GeneratedSecrets.USER);
        settings.keySet().removeAll(given);
        if (config.isAuthorizerUnset()) {
            settings.put("authorizer.class.name", AccessKeys.STANDARD_AUTHORIZER);
        }
        settings.put("listeners", listener());
        settings.put("security.secrets.dir", secrets.directory().toString());
        return settings;
    }

    /** Returns the value of {@code listeners}. */
    public String listener() {
        return NAME + "://" + host + ":" + port;
    }

    private static Set<String> given(BrokerConfig config) {
        Set<String> given = new LinkedHashSet<>();
        ConfigDescriptions.ofBroker(config).stream()
                .filter(value -> value.source() != ConfigSource.DEFAULT)
                .forEach(value -> given.add(value.key().name()));
        return given;
    }

    private static String plain(String host) {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    /** Returns the bootstrap address for clients. */
    private String bootstrap(BrokerConfig config) throws IOException {
        for (Listener advertised : config.advertisedListeners()) {
            return bracketed(advertised.host()) + ":" + advertised.port();
        }
        boolean any = LocalAddresses.isWildcard(plain(host));
        return bracketed(any ? LocalAddresses.address().getHostAddress() : plain(host)) + ":" + port;
    }

    private static String bracketed(String host) {
        return host.contains(":") ? "[" + host.replaceFirst("%.*", "") + "]" : host;
    }

    /** Returns a warning if the host is a name that looks reachable from other machines, but is not. */
    public Optional<String> loopbackWarning() {
        String name = plain(host);
        if (IpAddress.of(name).isPresent() || name.equalsIgnoreCase("localhost")) {
            return Optional.empty();
        }
        InetAddress address =
                new InetSocketAddress(name, port).getAddress(); // Binding reports a name that does not resolve.
        return address == null || !address.isLoopbackAddress()
                ? Optional.empty()
                : Optional.of(
                        "--listen %s: this name resolves to the loopback address %s here, so other machines cannot connect. Use --listen 0.0.0.0:%s --set advertised.listeners=%s://%s:%s instead."
                                .formatted(name, address.getHostAddress(), port, NAME, name, port));
    }
}
