package io.millrace.metadata.service;

import io.millrace.common.Outcome;
import io.millrace.common.Secret;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.security.UserChange;
import io.millrace.metadata.controller.security.UserDecisions;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.security.login.PasswordChange;
import io.millrace.security.login.Users;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/** Manages users with password credentials. Stateless and thread-safe. */
public final class UserService {
    private final MetadataCommands metadata;
    private final ClusterView cluster;
    private final SecureRandom random = new SecureRandom();

    public UserService(MetadataCommands metadata, ClusterView cluster) {
        this.metadata = metadata;
        this.cluster = cluster;
    }

    public Users users() {
        return cluster.image().security().users();
    }

    /** Returns the changes that set a user's password for every mechanism. Takes tens of milliseconds. */
    public static List<UserChange> passwordChanges(String user, Secret password) {
        return PasswordChange.newCredentials(password).stream()
                .map(credential -> new UserChange(user, credential.mechanism(), Optional.of(credential)))
                .toList();
    }

    /** Commits the change of an existing user's password. */
    public Future<Outcome<Boolean>> changePassword(PasswordChange change) {
        return metadata.submit(state -> UserDecisions.changePassword(state, change, random))
                .map(outcome -> outcome.flatMap(decided -> decided));
    }

    /**
     * Ensures that the brokers share a signing secret, so that each can verify what another has signed. Completes
     * immediately if they do.
     */
    public Future<Void> ensureSharedSecret() {
        return users().secret().isEmpty()
                ? metadata.submit(state -> UserDecisions.ensureSharedSecret(state, random))
                        .compose(UserService::done)
                : Future.succeededFuture();
    }

    /** Ends browser sessions on all brokers; see {@link UserDecisions#revokeSessions}. */
    public Future<Void> revokeSessions(String owner, long endMs, long nowMs) {
        return metadata.submit(state -> UserDecisions.revokeSessions(state, owner, endMs, nowMs))
                .compose(UserService::done);
    }

    private static Future<Void> done(Outcome<Boolean> shared) {
        return shared instanceof Outcome.Refused<Boolean> refused
                ? Future.failedFuture(refused.error().message())
                : Future.succeededFuture();
    }

    /** Sets and deletes credentials, and returns whether each change succeeded. */
    public Future<Outcome<List<Boolean>>> alter(List<UserChange> changes) {
        return metadata.submit(state -> UserDecisions.alter(state, changes, random));
    }
}
