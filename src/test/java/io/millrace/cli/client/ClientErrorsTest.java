package io.millrace.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.junit.jupiter.api.Test;

class ClientErrorsTest {
    @Test
    void namesTheRemedyForANativeLibraryThatCannotBeLoaded() {
        assertThat(ClientErrors.explain(new UnsatisfiedLinkError("libzstd-jni.so")))
                .hasMessageContainingAll("java.io.tmpdir", "libzstd-jni.so");
    }

    @Test
    void namesADeniedPermissionThatTheAdminClientCallsUnexpected() {
        var denied = new TransactionalIdAuthorizationException(
                "ListTransactions request sent to broker 1 failed with an unexpected exception");

        assertThat(ClientErrors.explain(denied))
                .hasMessageContainingAll("authorization failed", "millrace acl explain");
    }
}
