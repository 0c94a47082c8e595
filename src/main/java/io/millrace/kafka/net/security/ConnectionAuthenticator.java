package io.millrace.kafka.net.security;

import io.millrace.kafka.api.ClientSoftware;
import io.millrace.kafka.api.RequestObserver;
import io.millrace.kafka.api.SaslExchange;
import io.millrace.security.access.Access;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.Caller;
import io.millrace.security.audit.AuditedCaller;
import io.millrace.security.login.PasswordLogin;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the principal of a connection and decides which requests are allowed before authentication. Confined to the
 * connection's event loop. On a listener without authentication, all requests are accepted immediately.
 */
public class ConnectionAuthenticator {
    private final Peer peer;
    private final boolean encrypted;
    private Caller caller;
    /** The caller's permissions at its last request; null before the first. */
    private @Nullable Access access;

    private boolean authenticated;
    private boolean tlsHandshakeDone;
    private RequestObserver observer = RequestObserver.NONE;
    private String clientId = "";
    private ClientSoftware software = ClientSoftware.UNKNOWN;

    /**
     * Starts unauthenticated.
     *
     * @param anonymous the principal of unauthenticated clients
     */
    ConnectionAuthenticator(Peer peer, boolean encrypted, String anonymous) {
        this.peer = peer;
        this.caller = new Caller(anonymous, peer.clientHost());
        this.encrypted = encrypted;
    }

    public ConnectionAuthenticator(Peer peer, boolean encrypted) {
        this(peer, encrypted, Caller.ANONYMOUS);
    }

    public final Peer peer() {
        return peer;
    }

    /** Returns the current caller. */
    public final Caller caller() {
        return caller;
    }

    /** Returns the caller's permissions under the current ACLs. */
    public final Access access(AclAuthorizer control) {
        Access now = control.of(caller, access);
        access = now;
        return now;
    }

    public final boolean isEncrypted() {
        return encrypted;
    }

    public final ClientSoftware software() {
        return software;
    }

    public final void setSoftware(ClientSoftware known) {
        software = known;
    }

    /** Sets the observer that is notified of authentication attempts. */
    public final void setObserver(RequestObserver observer) {
        this.observer = observer;
    }

    /** Returns the stored password with which the client has authenticated, if any. Safe on any thread. */
    Optional<PasswordLogin> passwordLogin() {
        return Optional.empty();
    }

    final String clientId() {
        return clientId;
    }

    /** Records the client ID. */
    final void setClientId(String id) {
        clientId = id;
    }

    /**
     * Reports the outcome of an authentication attempt.
     *
     * @param rejectionReason the failure reason; empty on success
     */
    final void reportAuthentication(String user, Set<String> groups, String mechanism, String rejectionReason) {
        Caller who = new Caller("User:" + user, peer.clientHost(), groups);
        observer.onAuthentication(
                new AuditedCaller(who, peer.listener(), encrypted, clientId), mechanism, rejectionReason);
    }

    /** Returns whether the connection is ready for requests. */
    public boolean isReady() {
        return tlsHandshakeDone;
    }

    /** Whether the listener uses TLS and the handshake has not completed yet. */
    public final boolean awaitsTlsHandshake() {
        return encrypted && !tlsHandshakeDone;
    }

    /** Records that the TLS handshake has completed. */
    final void tlsHandshakeDone() {
        tlsHandshakeDone = true;
    }

    /** Records that the client has authenticated as this user, with these groups. */
    final void setAuthenticated(String user, Set<String> groups) {
        caller = new Caller("User:" + user, peer.clientHost(), groups);
        access = null;
        authenticated = true;
    }

    /** Returns whether the client has authenticated by some means other than a delegation token. */
    public boolean isNonTokenAuthenticated() {
        return authenticated;
    }

    /** Returns the reason for rejecting a request, or empty if it is accepted. The frame starts with the API key. */
    public Optional<String> rejectionReason(ByteBuf frame) {
        return Optional.empty();
    }

    /** Returns the reason for rejecting a frame of this length without reading it, if any. */
    public Optional<String> lengthViolation(int length) {
        return Optional.empty();
    }

    /** Returns the reason why all further requests are rejected, or empty while the authentication is valid. */
    public Optional<String> invalidationReason() {
        return Optional.empty();
    }

    /**
     * Called for a transactional producer whose authentication is no longer valid. Returns whether to disconnect it now,
     * because its password may still be right.
     */
    public boolean expectReconnect() {
        return false;
    }

    /** Returns whether the client is a transactional producer that was admitted only to be told of its revoked password. */
    public boolean isRevokedProducer() {
        return false;
    }

    /** Returns whether a client whose authentication is no longer valid may still look up the leaders of its topics. */
    public boolean mayLocateLeaders() {
        return false;
    }

    /** Returns whether the next frame is a raw SASL token from an old client rather than a request. */
    public boolean expectsRawSaslToken() {
        return false;
    }

    /**
     * The response to a raw SASL token.
     *
     * @param isRejected whether the connection must be closed
     * @param token the token to send, if any
     */
    public record RawSaslReply(boolean isRejected, Optional<byte[]> token) {
        static final RawSaslReply REJECTED = new RawSaslReply(true, Optional.empty());
    }

    public Future<RawSaslReply> handleRawSaslToken(byte[] message) {
        return Future.succeededFuture(RawSaslReply.REJECTED);
    }

    public SaslExchange saslExchange() {
        return SaslExchange.NONE;
    }
}
