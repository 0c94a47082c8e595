package io.millrace.kafka.api.token;

import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Converts principals between the wire format (type and name) and the internal one. Stateless. */
final class Principals {
    private Principals() {}

    static String join(String type, String name) {
        return type + ":" + name;
    }

    /** Returns whether a client can authenticate as this principal. */
    static boolean isUser(String principal) {
        return principal.startsWith(KafkaPrincipal.USER_TYPE + ":");
    }

    static KafkaPrincipal split(String principal) {
        int colon = principal.indexOf(':');
        return new KafkaPrincipal(principal.substring(0, colon), principal.substring(colon + 1));
    }
}
