package io.millrace.metadata.service;

import io.millrace.common.Outcome;
import io.millrace.common.Secret;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.controller.security.UserChange;
import io.millrace.metadata.controller.security.UserDecisions;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.security.login.SaltFormat;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import io.millrace.security.login.Users;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Manages users with password credentials. Stateless and thread-safe. */
public final class UserService {
    private static final int SCRAM_ITERATIONS = 8_192;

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
    public static List<UserChange> passwordChanges(String user, Secret passwordChanges) {
        SecureRandom random = new SecureRandom();
        return Stream.of(ScramMechanism.values())
                .map(mechanism -> {
                    byte[] salt = SaltFormat.DEFAULT.generate(random);
                    return new UserChange(
                            user,
                            mechanism,
                            Optional.of(ScramCredential.of(mechanism, passwordChanges, salt, SCRAM_ITERATIONS)));
                })
                .toList();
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
