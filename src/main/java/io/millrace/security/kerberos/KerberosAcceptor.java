package io.millrace.security.kerberos;

import io.millrace.common.config.PortConfig;
import io.millrace.security.login.JaasFile;
import io.millrace.security.login.LoginExchange;
import io.millrace.security.tls.FileStamp;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.security.auth.kerberos.KerberosKey;
import javax.security.auth.kerberos.KerberosPrincipal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts Kerberos tickets on one listener. Each authentication first checks whether the keytab has changed, so a new
 * key works as soon as it is in the file. Thread-safe.
 */
public final class KerberosAcceptor {
    public static final String MECHANISM = "GSSAPI";

    private static final Logger log = LoggerFactory.getLogger(KerberosAcceptor.class);

    private final String listener;
    private final KerberosConfig config;
    private final PrincipalToLocalRules rules;
    private final AtomicReference<Loaded> loaded;

    /** @param error why the file with this stamp is unusable, in which case the keys are from an earlier one */
    private record Loaded(FileStamp stamp, ServiceKeys keys, Optional<String> error) {}

    private KerberosAcceptor(String listener, KerberosConfig config, PortConfig port) {
        this.listener = listener;
        this.config = config;
        Loaded first = new Loaded(stamp(), readKeys(), Optional.empty());
        this.loaded = new AtomicReference<>(first);
        this.rules = rules(port, defaultRealm().orElse(first.keys().realm()));
        log.info("Listener {} accepts Kerberos tickets for {}", listener, first.keys());
        if (config.contradictsServiceName()) {
            log.warn(
                    "{} is {}, but the principal of listener {} is {}. Clients must use the first component of the"
                            + " principal as their service name.",
                    KerberosConfig.SERVICE_NAME,
                    config.serviceName().orElseThrow(),
                    listener,
                    config.principal());
        }
    }

    /**
     * Reads the config and the keytab of a listener. Returns empty if it has no Kerberos login module. Blocks.
     *
     * @throws IllegalArgumentException with a user-facing message if the config or the keytab is invalid
     */
    public static Optional<KerberosAcceptor> of(PortConfig port, String listener, JaasFile file) {
        return KerberosConfig.of(port, listener, file).map(config -> new KerberosAcceptor(listener, config, port));
    }

    private static PrincipalToLocalRules rules(PortConfig port, String defaultRealm) {
        try {
            return new PrincipalToLocalRules(defaultRealm, port.texts("gssapi." + PrincipalToLocalRules.KEY));
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    "Invalid value for " + port.nameOf(PrincipalToLocalRules.KEY) + ": " + invalid.getMessage() + ".",
                    invalid);
        }
    }

    /** Returns {@code default_realm} of krb5.conf, which the JDK adds to a name without a realm. */
    private static Optional<String> defaultRealm() {
        try {
            return Optional.of(new KerberosPrincipal("any").getRealm());
        } catch (IllegalArgumentException none) {
            log.debug("Kerberos has no default realm", none);
            return Optional.empty();
        }
    }

    /** Returns the server side of a new GSSAPI exchange. */
    public LoginExchange newExchange() {
        return new GssapiExchange(this::currentKeys, rules);
    }

    private ServiceKeys currentKeys() {
        Loaded before = Objects.requireNonNull(loaded.get());
        FileStamp stamp = stamp();
        // A failure is retried, because a change of permissions does not change the stamp.
        if (stamp.equals(before.stamp()) && before.error().isEmpty()) {
            return before.keys();
        }
        try {
            ServiceKeys keys = readKeys();
            if (loaded.compareAndSet(before, new Loaded(stamp, keys, Optional.empty()))) {
                log.info("Reloaded the keytab of listener {}: {}", listener, keys);
            }
            return keys;
        } catch (IllegalArgumentException unusable) {
            Loaded failed = new Loaded(stamp, before.keys(), Optional.ofNullable(unusable.getMessage()));
            if (!failed.equals(before) && loaded.compareAndSet(before, failed)) {
                log.warn("{} Listener {} continues to use the previous keys.", unusable.getMessage(), listener);
            }
            return before.keys();
        }
    }

    private FileStamp stamp() {
        return FileStamp.of(config.keytab().toString());
    }

    private ServiceKeys readKeys() {
        try {
            List<KerberosKey> all = Keytab.read(config.keytab());
            List<KerberosKey> own = all.stream()
                    .filter(key -> config.includes(key.getPrincipal().getName()))
                    .toList();
            if (own.isEmpty()) {
                throw new IllegalArgumentException(
                        all.isEmpty()
                                ? "it contains no keys"
                                : "it has no key for the principal " + config.principal() + ", only for "
                                        + ServiceKeys.principals(all));
            }
            return new ServiceKeys(own);
        } catch (IllegalArgumentException unusable) {
            throw new IllegalArgumentException(
                    "Cannot use the keytab %s from %s: %s."
                            .formatted(config.keytab(), config.origin(), unusable.getMessage()),
                    unusable);
        }
    }
}
