package io.millrace.security.login;

import java.util.Map;
import java.util.Optional;

/** One login module of a JAAS configuration. The class is never loaded; only its name and options are used. Immutable. */
public record JaasModule(String className, Map<String, String> options) {
    /** The JDK's login module for Kerberos. */
    public static final String KERBEROS = "com.sun.security.auth.module.Krb5LoginModule";

    public JaasModule {
        options = Map.copyOf(options);
    }

    public Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    public boolean isKerberos() {
        return className.equals(KERBEROS);
    }

    /** Omits the options, which may include passwords. */
    @Override
    public String toString() {
        return "JaasModule[" + className + "]";
    }
}
