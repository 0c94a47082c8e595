package io.millrace.security.kerberos;

import io.millrace.common.Secret;
import io.millrace.common.config.PortConfig;
import io.millrace.security.login.JaasFile;
import io.millrace.security.login.JaasModule;
import io.millrace.security.login.JaasParser;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The Kerberos identity of one listener, from Kafka's configs. Immutable.
 *
 * @param principal the service principal, with or without a realm; {@code *} for all in the keytab
 * @param origin the config or file that names the keytab, for messages
 */
record KerberosConfig(Path keytab, String principal, Optional<String> serviceName, String origin) {
    static final String SERVICE_NAME = "sasl.kerberos.service.name";

    private static final String JAAS_CONFIG = "gssapi.sasl.jaas.config";
    private static final String FORM = "Expected the form: " + JaasModule.KERBEROS + " required useKeyTab=true"
            + " storeKey=true keyTab=\"/etc/millrace/kafka.keytab\" principal=\"kafka/HOST@REALM\";";

    /**
     * Returns empty if the listener has no Kerberos login module.
     *
     * @throws IllegalArgumentException with a user-facing message if the config is invalid
     */
    static Optional<KerberosConfig> of(PortConfig port, String listener, JaasFile file) {
        return inConfig(port)
                .map(module -> of(module, port, port.prefix() + JAAS_CONFIG))
                .or(() -> file.modules(listener).stream()
                        .filter(JaasModule::isKerberos)
                        .findFirst()
                        .map(module -> of(module, port, "the JAAS file " + file.location())));
    }

    private static Optional<JaasModule> inConfig(PortConfig port) {
        Secret text = port.secret(JAAS_CONFIG);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        String invalid = "Invalid value for " + port.prefix() + JAAS_CONFIG + ": ";
        // A config without the mechanism prefix may be meant for another mechanism, which reports its errors.
        if (port.explicitValue(JAAS_CONFIG).isEmpty() && !text.reveal().contains(JaasModule.KERBEROS)) {
            return Optional.empty();
        }
        JaasModule module;
        try {
            module = JaasParser.module(text.reveal());
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(invalid + malformed.getMessage() + ". " + FORM, malformed);
        }
        if (!module.isKerberos()) {
            throw new IllegalArgumentException(
                    invalid + "login module " + module.className() + " is not supported for GSSAPI. " + FORM);
        }
        return Optional.of(module);
    }

    private static KerberosConfig of(JaasModule module, PortConfig port, String origin) {
        return new KerberosConfig(
                Path.of(required(module, "keyTab", origin).replaceFirst("^(?i:file:)(//)?", "")),
                required(module, "principal", origin),
                port.text("gssapi." + SERVICE_NAME)
                        .filter(name -> !name.isBlank())
                        .or(() -> module.option("serviceName")),
                origin);
    }

    private static String required(JaasModule module, String option, String origin) {
        return module.option(option)
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .orElseThrow(() -> new IllegalArgumentException(
                        "The option %s is missing in %s. %s".formatted(option, origin, FORM)));
    }

    /** Returns whether a principal of the keytab is one of this listener's. */
    boolean includes(String name) {
        if (principal.equals("*")) {
            return serviceName.isEmpty() || name.startsWith(serviceName.get() + "/");
        }
        return principal.contains("@") ? name.equals(principal) : name.startsWith(principal + "@");
    }

    /** Returns whether clients that use the configured service name would ask for another principal. */
    boolean contradictsServiceName() {
        return !principal.equals("*") && serviceName.isPresent() && !principal.startsWith(serviceName.get() + "/");
    }
}
