package io.millrace.server.address;

import java.security.Security;

/**
 * Shortens the JVM's DNS cache TTLs. The default of 30 s is too long if a broker gets a new address at each restart,
 * and the negative TTL of 10 s is too long for names that are about to appear. Stateless.
 */
public final class DnsCacheTtl {
    private static final String KNOWN = "networkaddress.cache.ttl";
    private static final String UNKNOWN = "networkaddress.cache.negative.ttl";
    private static final String KNOWN_BY_OPTION = "sun.net.inetaddr.ttl";
    private static final String UNKNOWN_BY_OPTION = "sun.net.inetaddr.negative.ttl";
    private static final String UNKNOWN_DEFAULT = "10";
    private static final String KNOWN_SECONDS = "5";
    private static final String UNKNOWN_SECONDS = "1";

    private DnsCacheTtl() {}

    /** Has no effect after the first DNS lookup, or if the operator has configured the TTLs. */
    public static void repeatSoon() {
        if (Security.getProperty(KNOWN) == null && System.getProperty(KNOWN_BY_OPTION) == null) {
            Security.setProperty(KNOWN, KNOWN_SECONDS);
        }
        if (UNKNOWN_DEFAULT.equals(Security.getProperty(UNKNOWN)) && System.getProperty(UNKNOWN_BY_OPTION) == null) {
            Security.setProperty(UNKNOWN, UNKNOWN_SECONDS);
        }
    }
}
