package io.millrace.http.server;

import io.vertx.core.Future;

/** Revokes browser sessions across the cluster. */
@FunctionalInterface
public interface SessionRevoker {
    /**
     * Revokes an owner's sessions up to and including a given one; see {@link
     * io.millrace.security.login.RevokedSessions}.
     *
     * @param endMs the expiry time of that session
     * @param nowMs the current time, before which other sessions have expired anyway
     */
    Future<Void> revoke(String owner, long endMs, long nowMs);
}
