package io.millrace.security.token;

import io.millrace.common.Clock;
import io.millrace.common.Secret;
import io.millrace.security.login.LoginExchange;
import io.millrace.security.login.LoginStep;
import io.millrace.security.login.LoginStep.Deferred;
import io.millrace.security.login.LoginStep.ErrorChallenge;
import io.millrace.security.login.LoginStep.Failure;
import io.millrace.security.login.LoginStep.Success;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * SASL/OAUTHBEARER (RFC 7628, KIP-255): a single message with a token and extensions, which are ignored. As in Kafka,
 * an invalid token gets an error status in response.
 */
public final class BearerExchange implements LoginExchange {
    /** Separates the fields of a message. */
    private static final String SEPARATOR = "\u0001";

    private static final Pattern TOKEN = Pattern.compile("auth=(?i:bearer) +([-_.A-Za-z0-9]+)");
    private static final String INVALID_TOKEN = "{\"status\":\"invalid_token\"}";

    private final TokenValidator validator;
    private final Supplier<KeySet> keys;
    private final Clock clock;

    /**
     * Starts an exchange.
     *
     * @param keys supplies the identity provider's current keys; called on every use
     */
    public BearerExchange(TokenValidator validator, Supplier<KeySet> keys, Clock clock) {
        this.validator = validator;
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    public boolean isSlow() {
        return true;
    }

    @Override
    public LoginStep evaluateResponse(String message) {
        List<String> parts = List.of(message.split(SEPARATOR, -1));
        String header = parts.get(0);
        Optional<Secret> token = parts.stream()
                .map(TOKEN::matcher)
                .filter(Matcher::matches)
                .map(found -> Secret.of(found.group(1)))
                .findFirst();
        if (token.isEmpty()
                || !(header.equals("n,,") || (header.startsWith("n,a=") && header.endsWith(",")))
                || !message.endsWith(SEPARATOR + SEPARATOR)) {
            return new Failure("", "invalid SASL/OAUTHBEARER message");
        }
        return switch (validator.validate(token.get(), keys.get())) {
            case TokenValidationResult.UnknownKey unknown -> new Deferred(errorChallenge(unknown.fallback()));
            case TokenValidationResult.Rejected refused -> errorChallenge(refused);
            case TokenValidationResult.Accepted accepted -> admit(accepted.owner(), header);
        };
    }

    private LoginStep admit(TokenOwner owner, String header) {
        if (!header.equals("n,,")
                && !unescape(header.substring(4, header.length() - 1)).equals(owner.name())) {
            return new Failure(owner.name(), "the authorization ID differs from the token's principal");
        }
        return new Success(owner.name(), owner.groups(), Math.max(1, owner.expiryMs() - clock.nowMs()), "");
    }

    /** Unescapes a name: messages encode equals signs and commas as {@code =3D} and {@code =2C}. */
    private static String unescape(String name) {
        return name.replace("=2C", ",").replace("=3D", "=");
    }

    private static ErrorChallenge errorChallenge(TokenValidationResult.Rejected refused) {
        return new ErrorChallenge(INVALID_TOKEN, new Failure(refused.user(), refused.reason()));
    }
}
