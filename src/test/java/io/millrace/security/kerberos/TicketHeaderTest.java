package io.millrace.security.kerberos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The input comes from clients that are not authenticated. {@link KerberosAcceptorTest} has real tickets. */
class TicketHeaderTest {
    private static final String TOKEN_START = "600006092a864886f7120102020100";

    @Test
    void deepNestingAndHugeLengthsAreNoTicket() {
        assertThat(TicketHeader.of(HexFormat.of().parseHex(TOKEN_START + "6e80" + "3080".repeat(100_000))))
                .isEmpty();
        assertThat(TicketHeader.of(HexFormat.of().parseHex(TOKEN_START + "04847fffffff")))
                .isEmpty();
        assertThat(TicketHeader.of(HexFormat.of().parseHex(TOKEN_START))).isEmpty();
    }

    @Test
    void randomBytesAreNoTicket() {
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            StringBuilder hex = new StringBuilder(TOKEN_START);
            int length = 2 + random.nextInt(12);
            hex.append("6e").append(HexFormat.of().toHexDigits((byte) length));
            for (int left = length; left > 0; left--) {
                hex.append(HexFormat.of().toHexDigits((byte) (random.nextBoolean() ? left - 1 : random.nextInt(256))));
            }
            assertThat(TicketHeader.of(HexFormat.of().parseHex(hex))).isEmpty();
        }
    }
}
