package io.millrace.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WebSocketCloserTest {
    @Test
    void aReasonIsCutWhereAFrameEndsAndNotWithinACharacter() {
        assertThat(WebSocketCloser.truncate("User:ann may not")).isEqualTo("User:ann may not");
        assertThat(WebSocketCloser.truncate("a".repeat(200))).hasSize(123);
        assertThat(WebSocketCloser.truncate("é".repeat(200))).isEqualTo("é".repeat(61));
        assertThat(WebSocketCloser.truncate("a" + "\uD83D\uDE00".repeat(50)).getBytes(UTF_8))
                .hasSize(121);
    }
}
