package io.millrace.net;

import io.millrace.api.ApiWatch;
import io.millrace.api.ClientSoftware;
import io.millrace.api.SaslDialog;
import io.millrace.audit.AuditedCaller;
import io.millrace.security.access.Access;
import io.millrace.security.access.AccessControl;
import io.millrace.security.access.Caller;
import io.netty.buffer.ByteBuf;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who is at the other end of a connection, and what may be asked before that is known. Confined to its event loop. On a listener
 * without a login everybody may ask everything at once.
 */
class Login {
    private final Peer peer;
    private final boolean encrypted;
    private Caller caller;
    /** What the caller might do when it asked last; null before that. */
    private @Nullable Access access;

    private boolean proven;
    private boolean greeted;
    private ApiWatch watch = ApiWatch.NONE;
    private String clientId = "";
    private ClientSoftware software = ClientSoftware.UNKNOWN;

    /**
     * Nobody is known yet.
     *
     * @param anonymous what those are called who do not say who they are
     */
    Login(Peer peer, boolean encrypted, String anonymous) {
        this.peer = peer;
        this.caller = new Caller(anonymous, peer.clientHost());
        this.encrypted = encrypted;
    }

    Login(Peer peer, boolean encrypted) {
        this(peer, encrypted, Caller.ANONYMOUS);
    }

    final Peer peer() {
        return peer;
    }

    /** Who asks. */
    final Caller caller() {
        return caller;
    }

    /** What that one may do, by the rules of this moment. */
    final Access access(AccessControl control) {
        Access now = control.of(caller, access);
        access = now;
        return now;
    }

    final boolean isEncrypted() {
        return encrypted;
    }

    final ClientSoftware software() {
        return software;
    }

    final void isRunning(ClientSoftware known) {
        software = known;
    }

    /** This one is told of logins from now on. */
    final void seenBy(ApiWatch watch) {
        this.watch = watch;
    }

    /** This is what the client calls itself. */
    final void isCalled(String id) {
        clientId = id;
    }

    /**
     * Tells that somebody logged in, or could not.
     *
     * @param complaint why it was refused; empty when it was not
     */
    final void tell(String user, Set<String> groups, String mechanism, String complaint) {
        Caller who = new Caller("User:" + user, peer.clientHost(), groups);
        watch.login(new AuditedCaller(who, peer.listener(), encrypted, clientId), mechanism, complaint);
    }

    /** Whether requests may come. */
    boolean isIn() {
        return greeted;
    }

    /** Whether the listener uses TLS and the handshake has not completed yet. */
    final boolean awaitsTlsHandshake() {
        return encrypted && !greeted;
    }

    /** TLS is spoken from now on. */
    final void greeted() {
        greeted = true;
    }

    /** The client has shown that it is this user, of these groups. */
    final void is(String user, Set<String> groups) {
        caller = new Caller("User:" + user, peer.clientHost(), groups);
        access = null;
        proven = true;
    }

    /** Whether the client has shown who it is, and not by a delegation token that somebody made. */
    boolean provedItself() {
        return proven;
    }

    /** Why a request, which begins with its API key, is not taken; empty when it is. */
    Optional<String> complaint(ByteBuf frame) {
        return Optional.empty();
    }

    /** Why a frame of this length is not even read. */
    Optional<String> lengthViolation(int length) {
        return Optional.empty();
    }

    /** Why nothing is done for the client any more, whatever it asks; empty as long as its login stands. */
    Optional<String> end() {
        return Optional.empty();
    }

    /** Whether the next frame is no request but a message of a login that an old client began. */
    boolean takesBareMessages() {
        return false;
    }

    /** Answers a bare message; empty when the connection has to be closed instead. */
    Future<Optional<String>> answerBare(byte[] message) {
        return Future.succeededFuture(Optional.empty());
    }

    SaslDialog dialog() {
        return SaslDialog.NONE;
    }
}
