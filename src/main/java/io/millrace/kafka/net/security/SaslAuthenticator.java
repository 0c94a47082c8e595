package io.millrace.kafka.net.security;

import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.SaslExchange;
import io.millrace.security.login.LoginExchange;
import io.millrace.security.login.LoginStep;
import io.millrace.security.login.PasswordLogin;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.Users;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * SASL authentication through the SaslHandshake and SaslAuthenticate requests (KIP-43, KIP-152), including
 * re-authentication on an open connection (KIP-368).
 *
 * <pre>
 *   OPEN --handshake--> CHOSEN --messages--> IN --handshake--> CHOSEN …
 *                  \--> BARE ----messages--> IN      (version 0: messages without headers)
 * </pre>
 */
final class SaslAuthenticator extends ConnectionAuthenticator implements SaslExchange {
    private static final Logger log = LoggerFactory.getLogger(SaslAuthenticator.class);
    private static final List<Short> PRE_AUTH_API_KEYS =
            List.of(ApiKeys.API_VERSIONS.id, ApiKeys.SASL_HANDSHAKE.id, ApiKeys.SASL_AUTHENTICATE.id);
    private static final int MAX_REASON_LENGTH = 500;
    private static final long MIN_REAUTH_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final SaslPolicy policy;
    private final Context context;
    private State state = State.OPEN;
    private String mechanism = "";
    private @Nullable LoginExchange exchange;
    /** False while a message is evaluated and after the last one, because an exchange takes one message at a time. */
    private boolean expectsMessage;
    /** The error sent to a client that will be rejected, kept until the client responds. */
    private LoginStep.@Nullable ErrorChallenge pendingError;
    /** The users at the time when {@link #exchange} began. */
    private Users usersAtExchangeStart = Users.NONE;
    /** The users at the last check, if that found the session to be valid for as long as they do not change. */
    private @Nullable Users usersAtLastCheck;
    /** The current session; null until the first successful authentication. */
    private volatile @Nullable Session session;

    /** Identifies the client across connections, if a revoked password may be verified for it. */
    private Optional<ReconnectingProducers.Client> client = Optional.empty();
    /** Present if the exchange accepts a revoked password, and after it only if the client has used that. */
    private Optional<ReconnectingProducers.Producer> revoked = Optional.empty();
    /** Whether a failed exchange ends without an error, so that the client tries again. */
    private boolean retryExpected;

    private enum State {
        OPEN,
        CHOSEN,
        BARE,
        IN
    }

    /**
     * An authenticated session.
     *
     * @param login the stored password on which the session is based
     * @param token the ID of the delegation token used instead of a password
     * @param lifetimeMs 0 for no limit
     */
    private record Session(
            String user,
            String mechanism,
            Optional<String> token,
            Optional<PasswordLogin> login,
            long startNanos,
            long lifetimeMs) {
        boolean isExpired(long nowNanos) {
            return lifetimeMs > 0 && (nowNanos - startNanos) / 1_000_000 >= lifetimeMs;
        }
    }

    SaslAuthenticator(Peer peer, boolean encrypted, SaslPolicy policy, Context context) {
        super(peer, encrypted);
        this.policy = policy;
        this.context = context;
    }

    @Override
    public SaslExchange saslExchange() {
        return this;
    }

    @Override
    public boolean expectsRawSaslToken() {
        return state == State.BARE;
    }

    @Override
    public boolean isReady() {
        return session != null;
    }

    @Override
    public boolean isNonTokenAuthenticated() {
        return session != null && session.token().isEmpty() && revoked.isEmpty();
    }

    @Override
    public Optional<String> rejectionReason(ByteBuf frame) {
        short api = frame.readableBytes() < 2 ? -1 : frame.getShort(frame.readerIndex());
        Session now = session;
        if (now == null) {
            return PRE_AUTH_API_KEYS.contains(api)
                    ? Optional.empty()
                    : Optional.of("the client has not authenticated, but listener " + peer().listener()
                            + " requires SASL authentication");
        }
        if (api == ApiKeys.SASL_HANDSHAKE.id || api == ApiKeys.SASL_AUTHENTICATE.id) {
            return Optional.empty();
        }
        if (now.isExpired(policy.nowNanos())) {
            return Optional.of("the SASL session has expired, and the client did not re-authenticate");
        }
        return Optional.empty();
    }

    @Override
    public Optional<String> lengthViolation(int length) {
        return session == null && length > policy.maxMessageBytes()
                ? Optional.of("a message of " + length + " bytes is too large before authentication")
                : Optional.empty();
    }

    @Override
    public Optional<String> invalidationReason() {
        Session now = session;
        if (now == null) {
            return Optional.empty();
        }
        if (isRevokedProducer()) {
            return Optional.of("the client authenticated with a password that has been changed");
        }
        if (now.token().isPresent() && !policy.isTokenValid(now.token().get())) {
            return Optional.of("the delegation token used for authentication is no longer valid");
        }
        Users current = policy.users();
        if (now.login().isEmpty() || Objects.equals(current, usersAtLastCheck)) {
            return Optional.empty();
        }
        ScramCredential used = now.login().get().credential();
        if (!policy.credentials(now.user(), now.mechanism()).contains(used)) {
            return Optional.of("the user was deleted, or the password was changed or has expired");
        }
        usersAtLastCheck = current.of(now.user()).contains(used) ? current : null; // An old password can expire.
        return Optional.empty();
    }

    @Override
    Optional<PasswordLogin> passwordLogin() {
        return Optional.ofNullable(session).flatMap(Session::login);
    }

    @Override
    public boolean expectReconnect() {
        Optional<PasswordLogin> login = passwordLogin().filter(this::mayStillBeRight);
        login.ifPresent(
                used -> client.ifPresent(known -> policy.reconnecting().add(known, used.user(), used.credential())));
        return login.isPresent();
    }

    /** A replaced credential can be for the same password only if the salt has changed. */
    private boolean mayStillBeRight(PasswordLogin login) {
        List<ScramCredential> current = policy.users().of(login.user());
        return !current.isEmpty() && current.stream().noneMatch(login.credential()::hasSaltOf);
    }

    @Override
    public boolean isRevokedProducer() {
        return session != null && revoked.isPresent();
    }

    @Override
    public boolean mayLocateLeaders() {
        return session != null
                && revoked.isPresent()
                && !policy.users().of(session.user()).isEmpty();
    }

    @Override
    public boolean isInProgress() {
        return state == State.CHOSEN;
    }

    @Override
    public Future<SaslHandshakeResponseData> handshake(RequestContext request, SaslHandshakeRequestData wanted) {
        SaslHandshakeResponseData response = new SaslHandshakeResponseData();
        List<String> mechanisms = policy.mechanisms(peer());
        if (state != State.OPEN && !mayReauthenticate()) {
            return Future.succeededFuture(response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code()));
        }
        Session before = session;
        boolean same = before == null || before.mechanism().equals(wanted.mechanism());
        if (!mechanisms.contains(wanted.mechanism()) || !same) {
            request.closeConnection("the client requested SASL mechanism " + Printable.of(wanted.mechanism())
                    + ", but the enabled mechanisms are " + String.join(", ", mechanisms));
            response.setErrorCode(Errors.UNSUPPORTED_SASL_MECHANISM.code()).setMechanisms(mechanisms);
            return delayed(response, policy.failures().recordFailure(peer().clientHost()));
        }
        mechanism = wanted.mechanism();
        setClientId(request.clientId());
        usersAtExchangeStart = policy.users();
        client = ReconnectingProducers.Client.of(peer().clientHost(), request, mechanism);
        revoked = client.filter(known -> before == null)
                .flatMap(known -> policy.reconnecting().findRevoked(known, usersAtExchangeStart));
        exchange = revoked.map(producer -> policy.beginRevoked(mechanism, producer))
                .orElseGet(() -> policy.begin(mechanism));
        pendingError = null;
        expectsMessage = true;
        state = request.apiVersion() == 0 ? State.BARE : State.CHOSEN;
        return Future.succeededFuture(response.setMechanisms(mechanisms));
    }

    private boolean mayReauthenticate() {
        Session now = session;
        return state == State.IN
                && now != null
                && now.lifetimeMs() > 0
                && policy.nowNanos() - now.startNanos() > MIN_REAUTH_INTERVAL_NANOS;
    }

    @Override
    public Future<SaslAuthenticateResponseData> authenticate(
            RequestContext request, SaslAuthenticateRequestData message) {
        SaslAuthenticateResponseData response = new SaslAuthenticateResponseData();
        if (state != State.CHOSEN) {
            return Future.succeededFuture(response.setErrorCode(Errors.ILLEGAL_SASL_STATE.code())
                    .setErrorMessage("SaslAuthenticate request received after successful authentication"));
        }
        LoginExchange now = Objects.requireNonNull(exchange);
        return step(now, message.authBytes()).compose(step -> {
            if (step instanceof LoginStep.Failure failure) {
                request.closeConnection("authentication failed");
                if (retryExpected) {
                    request.suppressResponse();
                }
                response.setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code()).setErrorMessage(errorMessage(failure));
                return delayed(response, policy.failures().recordFailure(peer().clientHost()));
            }
            if (step instanceof LoginStep.Success && session != null) {
                response.setSessionLifetimeMs(session.lifetimeMs());
            }
            return Future.succeededFuture(response.setAuthBytes(serverMessage(now, step)));
        });
    }

    private String errorMessage(LoginStep.Failure failure) {
        if (pendingError != null) {
            return pendingError.message();
        }
        return failure.isDisclosed()
                ? "Authentication failed with SASL mechanism " + mechanism + ": "
                        + Printable.of(failure.reason(), MAX_REASON_LENGTH)
                : "Authentication failed during authentication due to invalid credentials with SASL mechanism "
                        + mechanism;
    }

    @Override
    public Future<RawSaslReply> handleRawSaslToken(byte[] message) {
        LoginExchange now = Objects.requireNonNull(exchange);
        return step(now, message).compose(step -> {
            if (step instanceof LoginStep.Failure) {
                return delayed(RawSaslReply.REJECTED, policy.failures().recordFailure(peer().clientHost()));
            }
            boolean silent = step instanceof LoginStep.Success && !now.hasFinalMessage();
            return Future.succeededFuture(
                    new RawSaslReply(false, silent ? Optional.empty() : Optional.of(serverMessage(now, step))));
        });
    }

    private static byte[] serverMessage(LoginExchange now, LoginStep step) {
        return switch (step) {
            case LoginStep.Challenge challenge -> challenge.message().getBytes(now.charset());
            case LoginStep.ErrorChallenge error -> error.message().getBytes(now.charset());
            case LoginStep.Success success -> success.message().getBytes(now.charset());
            case LoginStep.Failure _, LoginStep.Deferred _ ->
                throw new IllegalArgumentException("the step has no server message");
        };
    }

    private Future<LoginStep> step(LoginExchange now, byte[] message) {
        if (pendingError != null) {
            return Future.succeededFuture(pendingError.failure());
        }
        if (!expectsMessage) {
            return Future.succeededFuture(new LoginStep.Failure("", "a message arrived out of turn"));
        }
        expectsMessage = false;
        String text = new String(message, now.charset());
        return evaluate(now, text)
                .compose(step -> step instanceof LoginStep.Deferred
                        ? policy.awaitUpdate(mechanism).compose(updated -> evaluate(now, text))
                        : Future.succeededFuture(step))
                .map(step -> step instanceof LoginStep.Deferred later ? later.fallback() : step)
                .map(this::recordOutcome)
                .andThen(outcome -> expectsMessage = outcome.result() instanceof LoginStep.Challenge);
    }

    private Future<LoginStep> evaluate(LoginExchange now, String message) {
        return now.isSlow()
                ? context.executeBlocking(() -> now.evaluateResponse(message), false)
                : Future.succeededFuture(now.evaluateResponse(message));
    }

    /** Records the outcome if this step ends the exchange. */
    private LoginStep recordOutcome(LoginStep step) {
        return switch (step) {
            case LoginStep.Success done -> {
                revoked = revoked.filter(producer -> done.credential().equals(Optional.of(producer.revoked())));
                yield revoked.isPresent() ? admitRevoked(done) : admit(done);
            }
            case LoginStep.Failure failure -> {
                client.filter(known -> policy.reconnecting().contains(known, failure.user()))
                        .ifPresent(this::expectRetry);
                yield onRejected(failure);
            }
            case LoginStep.ErrorChallenge now -> {
                pendingError = now;
                onRejected(now.failure());
                yield step;
            }
            case LoginStep.Challenge _, LoginStep.Deferred _ -> step;
        };
    }

    private LoginStep admit(LoginStep.Success done) {
        Session before = session;
        if (before != null && !before.user().equals(done.user())) {
            return onRejected(new LoginStep.Failure(
                    done.user(), "re-authentication cannot change the user from " + Printable.of(before.user())));
        }
        if (done.credential()
                .filter(used -> !policy.credentials(done.user(), mechanism).contains(used))
                .isPresent()) {
            retryExpected = client.filter(known -> policy.reconnecting().contains(known, done.user()))
                    .isPresent();
            return onRejected(
                    new LoginStep.Failure(done.user(), "the user's credentials changed during authentication"));
        }
        Optional<PasswordLogin> login = done.credential()
                .map(used -> new PasswordLogin(done.user(), used, clientId(), peer().clientHost(), mechanism));
        begin(done, login, policy.lifetimeMs(mechanism, done.lifetimeMs()));
        reportAuthentication(done.user(), done.groups(), mechanism, "");
        policy.failures().recordSuccess(peer().clientHost());
        log.debug("{}: authenticated as {} with {}", peer().clientAddress(), Printable.of(done.user()), mechanism);
        return done;
    }

    private LoginStep admitRevoked(LoginStep.Success done) {
        reportAuthentication(done.user(), Set.of(), mechanism, "the password has been changed");
        begin(done, Optional.empty(), 0);
        return done;
    }

    private void begin(LoginStep.Success done, Optional<PasswordLogin> login, long lifetimeMs) {
        session = new Session(done.user(), mechanism, done.token(), login, policy.nowNanos(), lifetimeMs);
        state = State.IN;
        exchange = null;
        usersAtLastCheck = null;
        setAuthenticated(done.user(), done.groups());
    }

    /** The next attempt is verified against the revoked credential, or, if that has failed too, as any other. */
    private void expectRetry(ReconnectingProducers.Client producer) {
        retryExpected = true;
        if (revoked.isPresent()) {
            policy.reconnecting().remove(producer);
        } else {
            policy.reconnecting().markRevoked(producer, usersAtExchangeStart);
        }
    }

    private LoginStep onRejected(LoginStep.Failure onRejected) {
        log.warn(
                "{}: authentication failed for '{}' with {} on listener {}: {}",
                peer().clientAddress(),
                Printable.of(onRejected.user()),
                mechanism,
                peer().listener(),
                Printable.of(onRejected.reason(), MAX_REASON_LENGTH));
        reportAuthentication(onRejected.user(), Set.of(), mechanism, onRejected.reason());
        return onRejected;
    }

    /** Delays a response to slow down password guessing. */
    private <T> Future<T> delayed(T evaluate, int delayMs) {
        if (delayMs == 0) {
            return Future.succeededFuture(evaluate);
        }
        Promise<T> promise = Promise.promise();
        context.owner().setTimer(delayMs, timer -> promise.complete(evaluate));
        return promise.future();
    }
}
