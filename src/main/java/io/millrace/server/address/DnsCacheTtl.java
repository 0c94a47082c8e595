package io.millrace.server.address;

import java.security.Security;

/**
 * Shortens the JVM's DNS cache TTLs. The default of 30 s is too long if a broker gets a new address at each restart,
 * and the negative TTL of 10 s is too long for names that are about to appear. Stateless.
 */
public final class DnsCacheTtl {
    private static final String POSITIVE_TTL = "networkaddress.cache.ttl";
    private static final String NEGATIVE_TTL = "networkaddress.cache.negative.ttl";
    private static final String POSITIVE_TTL_OPTION = "sun.net.inetaddr.ttl";
    private static final String NEGATIVE_TTL_OPTION = "sun.net.inetaddr.negative.ttl";
    private static final String NEGATIVE_TTL_DEFAULT = "10";
    private static final String POSITIVE_TTL_SECONDS = "5";
    private static final String NEGATIVE_TTL_SECONDS = "1";

    private DnsCacheTtl() {}

    /** Has no effect after the first DNS lookup, or if the operator has configured the TTLs. */
    public static void shorten() {
        if (Security.getProperty(POSITIVE_TTL) == null && System.getProperty(POSITIVE_TTL_OPTION) == null) {
            Security.setProperty(POSITIVE_TTL, POSITIVE_TTL_SECONDS);
        }
        if (NEGATIVE_TTL_DEFAULT.equals(Security.getProperty(NEGATIVE_TTL))
                && System.getProperty(NEGATIVE_TTL_OPTION) == null) {
            Security.setProperty(NEGATIVE_TTL, NEGATIVE_TTL_SECONDS);
        }
    }
}
