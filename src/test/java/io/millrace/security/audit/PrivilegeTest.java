package io.millrace.security.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivilegeTest {
    @ParameterizedTest
    @CsvSource({
        "ALLOW, READ, TOPIC, orders, false, *, allow read on topic orders",
        "DENY, ALTER_CONFIGS, TRANSACTIONAL_ID, pay, true, 10.0.0.0/8, deny alter configs on transactional id pay* from 10.0.0.0/8",
        "ALLOW, ALL, USER, Role:analyst, false, *, role analyst"
    })
    void readsLikeARule(
            String permission,
            String operation,
            String kind,
            String name,
            boolean prefixed,
            String host,
            String words) {
        assertEquals(words, new Privilege(permission, operation, kind, name, prefixed, host).toString());
    }
}
