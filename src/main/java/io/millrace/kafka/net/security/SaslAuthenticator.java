package io.millrace.kafka.net.security;

import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.SaslExchange;
import io.millrace.security.login.LoginExchange;
import io.millrace.security.login.LoginStep;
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
    /** The users at the time when the session was last checked. */
    private Users usersAtLastCheck = Users.NONE;
    /** The current session; null until the first successful authentication. */
    private @Nullable Session session;

    /** Identifies the client across connections, from its handshake on. */
    private ReconnectingProducers.Client client = new ReconnectingProducers.Client("", 0, "");
    /** Present if the exchange verifies a revoked password. */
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
     * @param credential the credential on which the session is based; see {@link SaslPolicy#credential}
     * @param token the ID of the delegation token used instead of a password
     * @param lifetimeMs 0 for no limit
     */
    private record Session(
            String user,
            String mechanism,
            Optional<String> token,
            Object credential,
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
        Users current = policy.users();
        if (isRevokedProducer()) {
            return Optional.of("the client authenticated with a password that has been changed");
        }
        if (now != null
                && (now.token().isPresent() || !current.equals(usersAtLastCheck))
                && !now.credential().equals(policy.credential(now.user(), now.mechanism(), now.token()))) {
            return Optional.of(
                    now.token().isPresent()
                            ? "the delegation token used for authentication is no longer valid"
                            : "the user was deleted or the password was changed after authentication");
        }
        usersAtLastCheck = current;
        return Optional.empty();
    }

    @Override
    public boolean expectReconnect() {
        Session now = session;
        if (now == null
                || now.token().isPresent()
                || policy.users().of(now.user()).isEmpty()) {
            return false;
        }
        policy.reconnecting().add(client, now.user(), usersAtLastCheck);
        return true;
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
        client = new ReconnectingProducers.Client(
                peer().clientHost(), request.clientId().hashCode(), mechanism);
        revoked = before == null ? policy.reconnecting().findRevoked(client, usersAtExchangeStart) : Optional.empty();
        exchange = revoked.map(producer -> policy.beginRevoked(mechanism, producer.formerUsers()))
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
        if (step instanceof LoginStep.Challenge challenge) {
            return challenge.message().getBytes(now.charset());
        }
        if (step instanceof LoginStep.ErrorChallenge error) {
            return error.message().getBytes(now.charset());
        }
        return ((LoginStep.Success) step).message().getBytes(now.charset());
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
        Session before = session;
        if (revoked.isPresent()) {
            return recordRevokedOutcome(step, revoked.get().user());
        }
        if (step instanceof LoginStep.Success done) {
            if (before != null && !before.user().equals(done.user())) {
                return onRejected(new LoginStep.Failure(
                        done.user(), "re-authentication cannot change the user from " + Printable.of(before.user())));
            }
            if (done.token().isEmpty()
                    && !policy.users().of(done.user()).equals(usersAtExchangeStart.of(done.user()))) {
                retryExpected = policy.reconnecting().contains(client, done.user());
                return onRejected(
                        new LoginStep.Failure(done.user(), "the user's credentials changed during authentication"));
            }
            session = new Session(
                    done.user(),
                    mechanism,
                    done.token(),
                    policy.credential(done.user(), mechanism, done.token()),
                    policy.nowNanos(),
                    policy.lifetimeMs(mechanism, done.lifetimeMs()));
            state = State.IN;
            exchange = null;
            usersAtLastCheck = usersAtExchangeStart;
            setAuthenticated(done.user(), done.groups());
            reportAuthentication(done.user(), done.groups(), mechanism, "");
            policy.failures().recordSuccess(peer().clientHost());
            log.debug("{}: authenticated as {} with {}", peer().clientAddress(), Printable.of(done.user()), mechanism);
        } else if (step instanceof LoginStep.Failure refused) {
            retryExpected = policy.reconnecting().contains(client, refused.user());
            if (retryExpected) {
                policy.reconnecting().markRevoked(client, usersAtExchangeStart);
            }
            return onRejected(refused);
        } else if (step instanceof LoginStep.ErrorChallenge now) {
            pendingError = now;
            onRejected(now.failure());
        }
        return step;
    }

    /** Any other client that shares the producer's address and client ID retries against the current credentials. */
    private LoginStep recordRevokedOutcome(LoginStep step, String user) {
        if (step instanceof LoginStep.Success done
                && done.user().equals(user)
                && done.token().isEmpty()) {
            reportAuthentication(user, Set.of(), mechanism, "the password has been changed");
            session = new Session(user, mechanism, Optional.empty(), "", policy.nowNanos(), 0);
            state = State.IN;
            exchange = null;
            setAuthenticated(user, Set.of());
            return step;
        }
        if (step instanceof LoginStep.Challenge) {
            return step;
        }
        retryExpected = true;
        policy.reconnecting().remove(client);
        return onRejected(new LoginStep.Failure(user, "the client is not the producer whose password was changed"));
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
