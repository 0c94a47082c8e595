package io.millrace.security.kerberos;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.millrace.common.text.EmbeddedMessage;
import io.millrace.security.login.LoginExchange;
import io.millrace.security.login.LoginStep;
import io.millrace.security.login.LoginStep.Challenge;
import io.millrace.security.login.LoginStep.Failure;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.MessageProp;
import org.jspecify.annotations.Nullable;

/**
 * The server side of SASL/GSSAPI (RFC 4752). As in Kafka, there is no security layer, and the authorization ID that a
 * client sends is ignored. Failure reasons are sent to the client, because they reveal nothing about other users.
 *
 * <pre>
 *   client: service ticket       server: proof of its identity     (if the client asks for mutual authentication)
 *   client: empty                server: signed offer of security layers
 *   client: signed choice        server: success
 * </pre>
 */
final class GssapiExchange implements LoginExchange {
    private static final byte NO_SECURITY_LAYER = 1;
    /** A bit mask of security layers, and three bytes for their maximum message size. */
    private static final int OFFER_BYTES = 4;

    private final Supplier<ServiceKeys> currentKeys;
    private final PrincipalToLocalRules rules;
    /** Null until the ticket is accepted. */
    private @Nullable GSSContext context;

    private String user = "";
    private boolean offered;

    /** @param currentKeys may block */
    GssapiExchange(Supplier<ServiceKeys> currentKeys, PrincipalToLocalRules rules) {
        this.currentKeys = currentKeys;
        this.rules = rules;
    }

    /**
     * The last step only verifies a checksum. It must not be deferred, because a client that sends raw tokens does not
     * wait for its result before the first request.
     */
    @Override
    public boolean isSlow() {
        return !offered;
    }

    @Override
    public Charset charset() {
        return ISO_8859_1;
    }

    @Override
    public boolean hasFinalMessage() {
        return false;
    }

    @Override
    public LoginStep evaluateResponse(String message) {
        byte[] token = message.getBytes(ISO_8859_1);
        GSSContext accepted = context;
        try {
            if (accepted == null) {
                return acceptTicket(token);
            }
            return offered ? checkChoice(accepted, token) : offer(accepted);
        } catch (GSSException | RuntimeException invalid) { // The JDK throws unchecked exceptions for some bad tokens.
            return Failure.disclosed(user, "invalid GSSAPI message: " + EmbeddedMessage.asClause(invalid.getMessage()));
        }
    }

    private LoginStep acceptTicket(byte[] token) throws GSSException {
        ServiceKeys keys = currentKeys.get();
        GSSContext accepted = keys.newContext();
        byte[] proof;
        try {
            proof = accepted.acceptSecContext(token, 0, token.length);
        } catch (GSSException rejected) {
            return Failure.disclosed("", explain(rejected, token, keys));
        }
        if (!accepted.isEstablished()) {
            return Failure.disclosed("", "the first message does not contain a Kerberos ticket");
        }
        String principal = accepted.getSrcName().toString();
        if (principal.indexOf('\uFFFD') >= 0) { // Different principals would get the same user name.
            return Failure.disclosed(
                    principal,
                    "the principal is not in ASCII. Start the broker with -Dsun.security.krb5.msinterop.kstring=true");
        }
        try {
            user = rules.userName(principal);
        } catch (PrincipalToLocalRules.UnmappedException unmapped) {
            return Failure.disclosed(principal, String.valueOf(unmapped.getMessage()));
        }
        context = accepted;
        return proof == null ? offer(accepted) : challenge(proof);
    }

    private LoginStep offer(GSSContext accepted) throws GSSException {
        byte[] offer = new byte[OFFER_BYTES];
        offer[0] = NO_SECURITY_LAYER;
        offered = true;
        return challenge(accepted.wrap(offer, 0, offer.length, new MessageProp(false)));
    }

    private LoginStep checkChoice(GSSContext accepted, byte[] token) throws GSSException {
        byte[] choice = accepted.unwrap(token, 0, token.length, new MessageProp(false));
        accepted.dispose();
        return choice.length >= OFFER_BYTES && (choice[0] & NO_SECURITY_LAYER) != 0
                ? new LoginStep.Success(user, Set.of(), "")
                : Failure.disclosed(user, "the client requires a SASL security layer. Use SASL_SSL for encryption");
    }

    private static LoginStep challenge(byte[] token) {
        return new Challenge(new String(token, ISO_8859_1));
    }

    /** The JDK exposes the Kerberos error only as text. */
    private static String explain(GSSException rejected, byte[] token, ServiceKeys keys) {
        Optional<TicketHeader> ticket = TicketHeader.of(token);
        if (ticket.isEmpty()) {
            return "the first message does not contain a Kerberos ticket";
        }
        String error = EmbeddedMessage.asClause(
                rejected.getMinorString() == null ? rejected.getMessage() : rejected.getMinorString());
        if (error.contains("Clock skew") || error.contains("not yet valid")) {
            return "the clock skew is too great. Synchronize the clocks of the client, the broker and the KDC";
        }
        if (error.contains("Ticket expired")) {
            return "the ticket has expired. Run kinit, and check the clocks of the client and the broker";
        }
        if (error.contains("replay")) {
            return "the message is a replay of an earlier authentication";
        }
        boolean undecryptable = error.contains("Checksum failed")
                || error.contains("Cannot find key")
                || error.contains("version of key");
        return undecryptable ? keys.mismatch(ticket.get()) : "the ticket was rejected: " + error;
    }
}
