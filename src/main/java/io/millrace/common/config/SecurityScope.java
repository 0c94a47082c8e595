package io.millrace.common.config;

import io.millrace.common.config.key.AccessKeys;
import io.millrace.common.config.key.ConfigTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines which TLS and authentication configs can affect a port that is in use. Immutable. */
final class SecurityScope {
    private static final Pattern KEY = Pattern.compile(
            "(?:listener\\.name\\.(?<listener>[^.]+)\\.(?:(?<mechanism>plain|gssapi|oauthbearer|scram-sha-\\d+)\\.)?|(?<http>http\\.))?"
                    + "(?<key>(?:ssl|sasl|oauth|delegation\\.token)\\..+|connections\\.max\\.reauth\\.ms)");

    private final Map<String, String> values;
    /** By uppercase name. Includes the controller listeners, whose TLS configs can secure the traffic between brokers. */
    private final Map<String, SecurityProtocol> listeners = new HashMap<>();

    /** @param values the configs that are set, which need not be valid */
    SecurityScope(Map<String, String> values) {
        this.values = Map.copyOf(values);
        ProtocolMap protocols = ProtocolMap.of(value("listener.security.protocol.map"));
        for (String address : (value("listeners") + "," + value("controller.listener.names")).split(",", -1)) {
            String name = address.split("://", 2)[0].strip().toUpperCase(Locale.ROOT);
            if (Listener.isName(name)) {
                listeners.put(name, protocols.of(new Listener(name, "", 0)));
            }
        }
    }

    /** Returns whether this is the name of a TLS or authentication config, known or not, that no port could use. */
    boolean isOutOfUse(String name) {
        Matcher parts = KEY.matcher(name);
        if (!parts.matches()) {
            return false;
        }
        // An undefined listener may be a second typo, and any key for HTTPS may be the one that was to enable it.
        return parts.group("http") == null
                && missingPort(parts.group("key"), listener(parts).filter(listeners::containsKey))
                        .isPresent();
    }

    /** Returns a warning about the valid configs among these that have no effect. It has no values. */
    Optional<String> warning(Collection<String> names) {
        Map<String, List<String>> byReason = new TreeMap<>();
        names.stream()
                .filter(name -> ConfigTable.BROKER.find(name).isPresent()
                        && !value(name).isEmpty())
                .sorted()
                .forEach(name -> reason(name)
                        .ifPresent(reason -> byReason.computeIfAbsent(reason, first -> new ArrayList<>())
                                .add(name)));
        return byReason.entrySet().stream()
                .map(entry -> String.join(", ", entry.getValue()) + " (" + entry.getKey() + ")")
                .reduce((first, second) -> first + "; " + second)
                .map(list -> "These security configs do not take effect: " + list + ".");
    }

    private Optional<String> reason(String name) {
        Matcher parts = KEY.matcher(name);
        if (!parts.matches()) {
            return authorizerReason(name);
        }
        if (parts.group("http") != null) {
            return unless(usesHttps(), "HTTP does not use TLS; set http.tls=true");
        }
        String key = parts.group("key");
        Optional<String> listener = listener(parts);
        if (listener.isPresent() && !listeners.containsKey(listener.get())) {
            return Optional.of("there is no listener " + listener.get());
        }
        String mechanism = parts.group("mechanism");
        if (mechanism != null && !isReadBy(mechanism, key)) {
            return Optional.of("it cannot be set for the mechanism " + mechanism);
        }
        return missingPort(key, listener)
                .or(() -> unless(
                        !isOAuth(key) || hasIdentityProvider(), "sasl.oauthbearer.jwks.endpoint.url is not set"));
    }

    private Optional<String> authorizerReason(String name) {
        return switch (name) {
            case "allow.everyone.if.no.acl.found" ->
                unless(
                        isTrue(name) || AccessKeys.namesAuthorizer(value("authorizer.class.name")),
                        "without authorizer.class.name, every request is allowed");
            case "super.users" ->
                unless(
                        !value(name).matches("(?is).*[^;\\s][,\\s]+(user|group|role):.*"),
                        "separate principals with semicolons");
            case "anonymous.principal" ->
                unless(
                        isTrue("http.login")
                                || value("http.port").equals("-1")
                                || value(name).equals("User:ANONYMOUS"),
                        "for HTTP clients, which remain User:ANONYMOUS");
            default -> Optional.empty();
        };
    }

    private Optional<String> missingPort(String key, Optional<String> listener) {
        if (key.startsWith("sasl.plugin.")) {
            return Optional.empty(); // For outgoing connections.
        }
        if (key.startsWith("oauth.console.")) {
            return unless(isTrue("http.login"), "http.login is not enabled");
        }
        boolean isTls = key.startsWith("ssl.");
        Predicate<SecurityProtocol> uses = isTls ? SecurityProtocol::isEncrypted : SecurityProtocol::usesSasl;
        String what = isTls ? "TLS" : "SASL";
        if (listener.isPresent()) {
            return unless(
                    listener.map(listeners::get).filter(uses).isPresent(),
                    "listener " + listener.get() + " does not use " + what);
        }
        boolean usedByHttp = isTls ? usesHttps() : isOAuth(key) && isTrue("http.login");
        return unless(usedByHttp || listeners.values().stream().anyMatch(uses), "no listener uses " + what);
    }

    private static boolean isReadBy(String mechanism, String key) {
        return key.equals("sasl.jaas.config")
                || key.equals("connections.max.reauth.ms")
                || (mechanism.equals("oauthbearer") && isOAuth(key))
                || (mechanism.equals("gssapi") && key.startsWith("sasl.kerberos."));
    }

    private static boolean isOAuth(String key) {
        return key.startsWith("oauth.") || key.startsWith("sasl.oauthbearer.");
    }

    boolean hasIdentityProvider() {
        return values.keySet().stream()
                .anyMatch(name -> name.endsWith("sasl.oauthbearer.jwks.endpoint.url")
                        && !value(name).isEmpty());
    }

    private boolean usesHttps() {
        return values.containsKey("http.tls")
                ? isTrue("http.tls")
                : !(value("http.ssl.keystore.location") + value("http.ssl.keystore.key")).isEmpty();
    }

    private static Optional<String> listener(Matcher parts) {
        return Optional.ofNullable(parts.group("listener")).map(name -> name.toUpperCase(Locale.ROOT));
    }

    private static Optional<String> unless(boolean hasEffect, String reason) {
        return hasEffect ? Optional.empty() : Optional.of(reason);
    }

    private boolean isTrue(String name) {
        return value(name).equalsIgnoreCase("true");
    }

    private String value(String name) {
        return values.getOrDefault(name, "").strip();
    }
}
