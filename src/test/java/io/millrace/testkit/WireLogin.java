package io.millrace.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.scram.ScramExtensionsCallback;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;

/** Authenticates a {@link WireClient} with SASL. Each method returns whether the broker accepted the credentials. */
public final class WireLogin {
    private WireLogin() {}

    public static boolean bearer(WireClient wire, String token) {
        return single(wire, "OAUTHBEARER", "n,,\1auth=Bearer " + token + "\1\1");
    }

    public static boolean plain(WireClient wire, String user, String password) {
        return single(wire, "PLAIN", "\0" + user + "\0" + password);
    }

    public static boolean delegated(WireClient wire, CreateDelegationTokenResponseData token)
            throws GeneralSecurityException, SaslException {
        String hmac = Base64.getEncoder().encodeToString(token.hmac());
        return scram(wire, ScramMechanism.SCRAM_SHA_256, token.tokenId(), hmac, Map.of("tokenauth", "true"));
    }

    /** Uses SCRAM-SHA-512. */
    public static boolean scram(WireClient wire, String user, String password)
            throws GeneralSecurityException, SaslException {
        return scram(wire, ScramMechanism.SCRAM_SHA_512, user, password, Map.of());
    }

    private static boolean scram(
            WireClient wire, ScramMechanism mechanism, String user, String secret, Map<String, String> attributes)
            throws GeneralSecurityException, SaslException {
        SaslClient scram = new ScramSaslClient(mechanism, callbacks -> {
            for (Callback callback : callbacks) {
                if (callback instanceof NameCallback name) {
                    name.setName(user);
                } else if (callback instanceof PasswordCallback password) {
                    password.setPassword(secret.toCharArray());
                } else if (callback instanceof ScramExtensionsCallback extensions) {
                    extensions.extensions(attributes);
                }
            }
        });
        if (!handshake(wire, scram.getMechanismName())) {
            return false;
        }
        SaslAuthenticateResponseData first = send(wire, scram.evaluateChallenge(new byte[0]));
        return first.errorCode() == 0
                && send(wire, scram.evaluateChallenge(first.authBytes())).errorCode() == 0;
    }

    private static boolean single(WireClient wire, String mechanism, String message) {
        if (!handshake(wire, mechanism)) {
            return false;
        }
        SaslAuthenticateResponseData response = send(wire, message.getBytes(UTF_8));
        return response.errorCode() == 0 && response.authBytes().length == 0;
    }

    private static boolean handshake(WireClient wire, String mechanism) {
        ApiMessage response =
                wire.ask(ApiKeys.SASL_HANDSHAKE, 1, new SaslHandshakeRequestData().setMechanism(mechanism));
        return ((SaslHandshakeResponseData) response).errorCode() == 0;
    }

    private static SaslAuthenticateResponseData send(WireClient wire, byte[] message) {
        return (SaslAuthenticateResponseData)
                wire.ask(ApiKeys.SASL_AUTHENTICATE, 1, new SaslAuthenticateRequestData().setAuthBytes(message));
    }
}
