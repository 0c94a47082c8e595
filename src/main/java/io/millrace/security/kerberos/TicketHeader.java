package io.millrace.security.kerberos;

import io.millrace.security.keys.DerReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;

/**
 * The unencrypted fields of the service ticket in a client's first message (RFC 4121, section 4.1; RFC 4120, section
 * 5.3). They are not authenticated, and serve only to explain why a ticket was rejected. Immutable.
 */
record TicketHeader(String service, int encryptionType, OptionalInt keyVersion) {
    private static final int GSS_TOKEN = 0x60;
    private static final int OID = 0x06;
    private static final int TOKEN_ID_BYTES = 2;
    private static final int AP_REQ = 0x6e;
    private static final int TICKET = 0x61;
    private static final int SEQUENCE = 0x30;
    private static final int GENERAL_STRING = 0x1b;
    private static final int FIRST_FIELD = 0xa0;

    /** Returns empty if the message does not contain a Kerberos ticket. */
    static Optional<TicketHeader> of(byte[] message) {
        try {
            DerReader token = new DerReader(message).enter(GSS_TOKEN);
            token.enter(OID);
            token.skip(TOKEN_ID_BYTES);
            DerReader ticket =
                    field(token.enter(AP_REQ).enter(SEQUENCE), 3).enter(TICKET).enter(SEQUENCE);
            StringJoiner service = new StringJoiner("/", "", "@" + text(field(ticket, 1)));
            DerReader components = field(field(ticket, 2).enter(SEQUENCE), 1).enter(SEQUENCE);
            while (components.hasMore()) {
                service.add(text(components));
            }
            DerReader encrypted = field(ticket, 3).enter(SEQUENCE);
            int type = field(encrypted, 0).integer();
            return Optional.of(new TicketHeader(
                    service.toString(),
                    type,
                    encrypted.nextIs(FIRST_FIELD + 1)
                            ? OptionalInt.of(field(encrypted, 1).integer())
                            : OptionalInt.empty()));
        } catch (DerReader.MalformedDer | ArithmeticException | NumberFormatException noTicket) {
            return Optional.empty();
        }
    }

    /** Skips to a numbered field of a sequence, and returns its contents. */
    private static DerReader field(DerReader sequence, int number) {
        for (int earlier = 0; earlier < number; earlier++) {
            if (sequence.nextIs(FIRST_FIELD + earlier)) {
                sequence.enter(FIRST_FIELD + earlier);
            }
        }
        return sequence.enter(FIRST_FIELD + number);
    }

    private static String text(DerReader from) {
        return new String(from.read(GENERAL_STRING), StandardCharsets.UTF_8);
    }
}
