package io.millrace.feature.tiering.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.IpAddress;
import io.millrace.common.Secret;
import io.millrace.common.config.RemoteAccessConfig;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.ProxyType;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the HTTP proxy for a request. Never performs a DNS lookup. Immutable. */
public final class ProxyRules {
    public static final ProxyRules DIRECT = new ProxyRules(Optional.empty(), Optional.empty(), List.of());

    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d{1,5})");
    private static final Pattern RANGE = Pattern.compile("(.+)/(\\d{1,3})");
    private static final int MAX_PORT = 65_535;

    private final Optional<Proxy> forHttps;
    private final Optional<Proxy> forHttp;
    private final List<String> excluded;

    /** A proxy and its credentials, which are empty if it needs none. Immutable. */
    public record Proxy(String host, int port, String username, Secret password) {
        public ProxyOptions options() {
            ProxyOptions options =
                    new ProxyOptions().setType(ProxyType.HTTP).setHost(host).setPort(port);
            return username.isEmpty() ? options : options.setUsername(username).setPassword(password.reveal());
        }

        /** Returns the form used in messages. */
        @Override
        public String toString() {
            return "the proxy " + host + ":" + port;
        }
    }

    private ProxyRules(Optional<Proxy> forHttps, Optional<Proxy> forHttp, List<String> excluded) {
        this.forHttps = forHttps;
        this.forHttp = forHttp;
        this.excluded = excluded;
    }

    /**
     * Combines the configs with the environment variables, if the configs enable them.
     *
     * @throws IOException with a user-facing message if a proxy URL is invalid
     */
    public static ProxyRules of(RemoteAccessConfig.Proxy config, Map<String, String> environment) throws IOException {
        Map<String, String> variables = config.fromEnvironment() ? environment : Map.of();
        String excluded = config.exclude() + "," + variable(variables, "NO_PROXY");
        return new ProxyRules(
                proxy(config, variables, "HTTPS_PROXY"),
                proxy(config, variables, "HTTP_PROXY"),
                Stream.of(excluded.toLowerCase(Locale.ROOT).split("[,\\s]+"))
                        .filter(entry -> !entry.isEmpty())
                        .toList());
    }

    /** The lower-case name takes precedence, as in curl. */
    private static String variable(Map<String, String> variables, String name) {
        String lower = variables.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip();
        return lower.isEmpty() ? variables.getOrDefault(name, "").strip() : lower;
    }

    private static Optional<Proxy> proxy(RemoteAccessConfig.Proxy config, Map<String, String> variables, String name)
            throws IOException {
        String text = config.url().orElse(variable(variables, name));
        if (text.isEmpty()) {
            return Optional.empty();
        }
        // The message omits the value, which may contain a password.
        URI url = parse(text)
                .orElseThrow(() -> new IOException("Invalid value for "
                        + (config.url().isPresent() ? "remote.store.proxy.url" : name)
                        + ": it must have the form http://host:port. Proxies that require TLS or SOCKS are not"
                        + " supported, and special characters in credentials must be percent-encoded."));
        String[] user = Optional.ofNullable(url.getRawUserInfo()).orElse("").split(":", 2);
        return Optional.of(new Proxy(
                url.getHost(),
                url.getPort() < 0 ? 80 : url.getPort(),
                config.username().orElse(decode(user[0])),
                config.password().or(Secret.of(user.length == 2 ? decode(user[1]) : ""))));
    }

    private static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text.contains("://") ? text : "http://" + text))
                    .filter(url -> "http".equalsIgnoreCase(url.getScheme())
                            && url.getHost() != null
                            && url.getPort() <= MAX_PORT
                            && url.getRawPath().matches("/?")
                            && url.getRawQuery() == null
                            && url.getRawFragment() == null);
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    /** Returns the proxy for a server, or empty for a direct connection. */
    public Optional<Proxy> select(boolean tls, String host, int port) {
        return (tls ? forHttps : forHttp)
                .filter(proxy -> excluded.stream()
                        .noneMatch(entry -> matches(entry, unbracketed(host.toLowerCase(Locale.ROOT)), port)));
    }

    Optional<Proxy> select(StoreAddress address) {
        return select(address.tls(), address.host(), address.port());
    }

    private static boolean matches(String entry, String host, int port) {
        Matcher withPort = WITH_PORT.matcher(entry);
        if (withPort.matches()) {
            return Integer.parseInt(withPort.group(2)) == port && matches(withPort.group(1), host, port);
        }
        if (entry.equals("*")) {
            return true;
        }
        Optional<InetAddress> address = IpAddress.of(host);
        if (address.isPresent()) {
            return contains(unbracketed(entry), address.get().getAddress());
        }
        String domain = entry.replaceFirst("^\\*?\\.", "");
        return host.equals(domain) || host.endsWith("." + domain);
    }

    /** Whether an entry is the address, or a CIDR range that contains it. */
    private static boolean contains(String entry, byte[] address) {
        Matcher range = RANGE.matcher(entry);
        int hostBits = range.matches() ? Math.max(0, address.length * 8 - Integer.parseInt(range.group(2))) : 0;
        return IpAddress.of(range.matches() ? range.group(1) : entry)
                .map(InetAddress::getAddress)
                .filter(network -> network.length == address.length)
                .filter(network -> new BigInteger(1, network)
                                .xor(new BigInteger(1, address))
                                .bitLength()
                        <= hostBits)
                .isPresent();
    }

    private static String unbracketed(String host) {
        return host.replace("[", "").replace("]", "");
    }
}
