package io.millrace.security.kerberos;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1GeneralString;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.ASN1TaggedObject;
import org.bouncycastle.asn1.BERTags;

/**
 * The unencrypted fields of the service ticket in a client's first message (RFC 4121, section 4.1; RFC 4120, section
 * 5.3). They are not authenticated, and serve only to explain why a ticket was rejected. Immutable.
 */
record TicketHeader(String service, int encryptionType, OptionalInt keyVersion) {
    private static final int GSS_TOKEN = 0x60;
    private static final int TOKEN_ID_BYTES = 2;
    private static final int AP_REQ = 14;
    private static final int TICKET = 1;

    /** Returns empty if the message does not contain a Kerberos ticket. */
    static Optional<TicketHeader> of(byte[] message) {
        if (message.length < 2 || message[0] != GSS_TOKEN) {
            return Optional.empty();
        }
        // The token cannot be parsed as one value, because its ID is not ASN.1.
        try (ASN1InputStream token = new ASN1InputStream(new ByteArrayInputStream(message), message.length)) {
            token.skipNBytes(2 + (message[1] < 0 ? message[1] & 0x7f : 0));
            if (!(token.readObject() instanceof ASN1ObjectIdentifier)) {
                return Optional.empty();
            }
            token.skipNBytes(TOKEN_ID_BYTES);
            ASN1Encodable ticket = application(field(application(token.readObject(), AP_REQ), 3), TICKET);
            StringJoiner service = new StringJoiner("/", "", "@" + text(field(ticket, 1)));
            ASN1Sequence.getInstance(field(field(ticket, 2), 1)).forEach(component -> service.add(text(component)));
            ASN1Encodable encrypted = field(ticket, 3);
            return Optional.of(new TicketHeader(
                    service.toString(),
                    number(field(encrypted, 0)),
                    find(encrypted, 1).stream().mapToInt(TicketHeader::number).findFirst()));
        } catch (IOException | IllegalArgumentException | IllegalStateException | ArithmeticException noTicket) {
            return Optional.empty();
        }
    }

    private static ASN1Encodable application(ASN1Encodable value, int number) {
        if (value instanceof ASN1TaggedObject tagged && tagged.hasTag(BERTags.APPLICATION, number)) {
            return tagged.getExplicitBaseObject();
        }
        throw new IllegalArgumentException("expected application tag " + number);
    }

    private static ASN1Encodable field(ASN1Encodable sequence, int number) {
        return find(sequence, number)
                .orElseThrow(() -> new IllegalArgumentException("field " + number + " is missing"));
    }

    private static Optional<ASN1Encodable> find(ASN1Encodable sequence, int number) {
        for (ASN1Encodable field : ASN1Sequence.getInstance(sequence)) {
            if (field instanceof ASN1TaggedObject tagged && tagged.hasContextTag(number)) {
                return Optional.of(tagged.getExplicitBaseObject());
            }
        }
        return Optional.empty();
    }

    private static int number(ASN1Encodable value) {
        return ASN1Integer.getInstance(value).intValueExact();
    }

    private static String text(ASN1Encodable value) {
        return new String(ASN1GeneralString.getInstance(value).getOctets(), StandardCharsets.UTF_8);
    }
}
