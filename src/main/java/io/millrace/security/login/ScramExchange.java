package io.millrace.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.security.login.TokenDirectory.TokenCredential;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * SASL/SCRAM (RFC 5802) without channel binding, in two round trips. Neither the responses nor the point of failure
 * reveal whether a user exists.
 */
public final class ScramExchange implements LoginExchange {
    private static final Pattern CLIENT_FIRST =
            Pattern.compile("([ny],(?:a=([^,]*))?,)(n=([^,]+),r=([\\x21-\\x2b\\x2d-\\x7e]+)((?:,[a-zA-Z]+=[^,]*)*))");
    private static final Pattern CLIENT_FINAL = Pattern.compile(
            "(c=([a-zA-Z0-9/+=]+),r=([\\x21-\\x2b\\x2d-\\x7e]+)(?:,[a-zA-Z]+=[^,]*)*),p=([a-zA-Z0-9/+=]+)");
    private static final int NONCE_BYTES = 24;
    /** The current password and the old one. */
    private static final int MAX_PASSWORDS = 2;

    private final ScramMechanism mechanism;
    private final UserDirectory users;
    private final TokenDirectory tokens;
    private final SecureRandom random;
    private Optional<FirstRound> firstRound = Optional.empty();

    /**
     * The state after the first round trip.
     *
     * @param user the user name or delegation token ID
     * @param token the resolved delegation token; empty for a user
     * @param failureReason the failure reason to use if the final message is wrong
     * @param credentials those that the client may prove; empty if the user or token does not exist
     * @param nonce the server's part of the nonce; older librdkafka versions repeat the client's part before it, which
     *     Kafka accepts
     */
    private record FirstRound(
            String user,
            Optional<TokenCredential> token,
            String failureReason,
            List<ScramCredential> credentials,
            ScramCredential decoy,
            String header,
            String nonce,
            String messages) {
        @Override
        public String toString() {
            return "Begun[" + user + "]";
        }
    }

    public ScramExchange(ScramMechanism mechanism, UserDirectory users, TokenDirectory tokens, SecureRandom random) {
        this.mechanism = mechanism;
        this.users = users;
        this.tokens = tokens;
        this.random = random;
    }

    @Override
    public boolean isSlow() {
        return firstRound.isEmpty()
                && tokens.isEnabled(); // The first message may name a token that has not been used yet.
    }

    @Override
    public LoginStep evaluateResponse(String message) {
        return firstRound.isEmpty() ? handleClientFirst(message) : handleClientFinal(firstRound.get(), message);
    }

    private LoginStep handleClientFirst(String message) {
        Matcher parts = CLIENT_FIRST.matcher(message);
        if (!parts.matches()) {
            return new LoginStep.Failure("", "invalid " + mechanism.mechanismName() + " client first message");
        }
        String user = unescape(parts.group(4));
        if (parts.group(2) != null && !unescape(parts.group(2)).equals(user)) {
            return new LoginStep.Failure(user, "the authorization ID differs from the user name");
        }
        boolean byToken = List.of(parts.group(6).split(",", -1)).contains("tokenauth=true");
        if (byToken && !tokens.isEnabled()) {
            return new LoginStep.Failure(
                    user, "delegation token authentication is disabled: delegation.token.secret.key is not set");
        }
        Optional<TokenCredential> token = byToken ? tokens.find(user, mechanism) : Optional.empty();
        List<ScramCredential> known =
                byToken ? token.map(TokenCredential::credential).stream().toList() : users.credentials(user, mechanism);
        // Computed for every user: extra work for unknown users alone would leak through timing.
        ScramCredential invented = users.decoyCredential(user, mechanism);
        ScramCredential credential = known.isEmpty() ? invented : known.get(0);
        byte[] own = new byte[NONCE_BYTES];
        random.nextBytes(own);
        String nonce = base64(own);
        String challenge =
                "r=" + parts.group(5) + nonce + ",s=" + base64(credential.salt()) + ",i=" + credential.iterations();
        firstRound = Optional.of(new FirstRound(
                user,
                token,
                byToken
                        ? "the delegation token is no longer valid, or its HMAC is incorrect"
                        : "invalid user name or password",
                known,
                invented,
                parts.group(1),
                nonce,
                parts.group(3) + "," + challenge));
        return new LoginStep.Challenge(challenge);
    }

    private LoginStep handleClientFinal(FirstRound before, String message) {
        Matcher parts = CLIENT_FINAL.matcher(message);
        if (!parts.matches()
                || !parts.group(2).equals(base64(before.header().getBytes(UTF_8)))
                || !parts.group(3).endsWith(before.nonce())) {
            return new LoginStep.Failure(before.user(), "the client final message does not match the first message");
        }
        byte[] signed = (before.messages() + "," + parts.group(1)).getBytes(UTF_8);
        byte[] clientProof = decoded(parts.group(4));
        ScramCredential proven = null;
        for (int i = 0; i < MAX_PASSWORDS; i++) { // The same work for every user, to prevent a timing attack.
            boolean exists = i < before.credentials().size();
            ScramCredential candidate = exists ? before.credentials().get(i) : before.decoy();
            if (proves(clientProof, signed, candidate) && exists) {
                proven = candidate;
            }
        }
        if (proven == null) {
            return new LoginStep.Failure(before.user(), before.failureReason());
        }
        String proof = "v=" + base64(mechanism.mac(proven.serverKey(), signed));
        VerifiedPassword password = new VerifiedPassword(before.user(), proven);
        return before.token()
                .map(token -> new LoginStep.Success(
                        token.user(),
                        token.groups(),
                        token.lifetimeMs(),
                        Optional.of(before.user()),
                        Optional.empty(),
                        proof))
                .orElseGet(() -> new LoginStep.Success(password, proof));
    }

    private boolean proves(byte[] clientProof, byte[] signed, ScramCredential credential) {
        byte[] storedKey = credential.storedKey();
        byte[] clientKey = xor(clientProof, mechanism.mac(storedKey, signed));
        return MessageDigest.isEqual(mechanism.hash(clientKey), storedKey);
    }

    /** Unescapes a name: messages encode equals signs and commas as {@code =3D} and {@code =2C}. */
    private static String unescape(String name) {
        return name.replace("=2C", ",").replace("=3D", "=");
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] decoded(String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException notBase64) {
            return new byte[0];
        }
    }

    private static byte[] xor(byte[] one, byte[] other) {
        byte[] result = new byte[other.length];
        for (int i = 0; i < result.length; i++) {
            result[i] = (byte) (i < one.length ? one[i] ^ other[i] : 0);
        }
        return result;
    }
}
