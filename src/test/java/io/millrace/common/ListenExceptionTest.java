package io.millrace.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ListenExceptionTest {
    @Test
    void advisesByWhatTheSystemSaid() {
        assertThat(failure("Address already in use"))
                .startsWith("Cannot listen on PLAINTEXT://h:1 (Address already in use).")
                .contains("uses the port")
                .endsWith("listeners=");
        assertThat(failure("Cannot assign requested address")).contains("not assigned to this host");
        assertThat(failure("Failed to resolve 'h'")).contains("cannot be resolved");
        assertThat(failure("Permission denied")).contains("Ports below 1024");
    }

    private static String failure(String reason) {
        return String.valueOf(
                new ListenException("PLAINTEXT://h:1", "listeners=", new IOException(reason)).getMessage());
    }
}
