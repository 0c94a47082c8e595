package io.millrace.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class SocketErrorMessagesTest {
    @Test
    void areWhatTheSystemSaidWhateverAskedIt() {
        assertThat(SocketErrorMessages.of(new IOException("bind(..) failed with error(-98): Address already in use")))
                .isEqualTo(SocketErrorMessages.of(new IOException("Address already in use")))
                .isEqualTo("Address already in use");
        assertThat(SocketErrorMessages.of(new IOException())).isEqualTo("no reason given");
    }
}
