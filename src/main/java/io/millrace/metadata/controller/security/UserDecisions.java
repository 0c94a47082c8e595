package io.millrace.metadata.controller.security;

import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.common.Secret;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.OldPasswordKept;
import io.millrace.metadata.MetadataChange.SessionsRevoked;
import io.millrace.metadata.MetadataChange.SharedSecretSet;
import io.millrace.metadata.MetadataChange.UserChanged;
import io.millrace.metadata.controller.Decision;
import io.millrace.security.login.PasswordChange;
import io.millrace.security.login.RevokedSessions;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.Users;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Evaluates changes to users and their credentials. Pure. */
public final class UserDecisions {
    private static final int SECRET_BYTES = 32;

    private UserDecisions() {}

    /**
     * Upserts and deletes credentials. The first credential in the cluster also creates the brokers' shared secret.
     * Deleting a user's last credential expires the delegation and API tokens that act on that user's behalf.
     *
     * @param random must be cryptographically secure
     * @return whether each change was applied; a credential that does not exist cannot be deleted
     */
    public static Decision<List<Boolean>> alter(ClusterState state, List<UserChange> wanted, RandomGenerator random) {
        Users users = state.image().security().users();
        List<MetadataChange> changes = new ArrayList<>();
        List<Boolean> made = new ArrayList<>();
        for (UserChange change : wanted) {
            Optional<ScramCredential> before = users.credential(change.user(), change.mechanism());
            boolean possible = before.isPresent() || change.credential().isPresent();
            made.add(possible);
            if (possible) {
                List<ScramCredential> credentials =
                        new ArrayList<>(users.credentials().getOrDefault(change.user(), List.of()));
                before.ifPresent(credentials::remove);
                change.credential().ifPresent(credentials::add);
                users = users.with(change.user(), credentials);
                changes.add(new UserChanged(change.user(), credentials));
                if (credentials.isEmpty()) {
                    changes.addAll(TokenDecisions.expireTokensOf(state, change.user()));
                    changes.addAll(ApiTokenDecisions.remove(
                            state, token -> token.owner().user().equals(change.user())));
                }
            }
        }
        if (!changes.isEmpty()) {
            changes.addAll(0, secret(users, random));
        }
        return new Decision<>(changes, made);
    }

    /** Changes a password, unless the user's credentials are no longer those that the change was derived from. */
    public static Decision<Outcome<Boolean>> changePassword(
            ClusterState state, PasswordChange change, RandomGenerator random) {
        Users users = state.image().security().users();
        List<ScramCredential> current = users.of(change.user());
        if (current.isEmpty() || !(current.equals(change.replaced()) || current.equals(change.credentials()))) {
            return new Decision<>(
                    List.of(),
                    Outcome.refused(
                            Reason.ILLEGAL_STATE,
                            "Another client changed or deleted user " + change.user()
                                    + " at the same time. Try again."));
        }
        List<MetadataChange> changes = new ArrayList<>(secret(users, random));
        changes.add(new UserChanged(change.user(), change.credentials()));
        change.old().ifPresent(old -> changes.add(new OldPasswordKept(change.user(), old)));
        return new Decision<>(changes, Outcome.done(true));
    }

    /**
     * Revokes an owner's browser sessions, up to and including a given one.
     *
     * @param owner the owner of the sessions, as identified in {@link RevokedSessions}
     * @param endMs the expiry time of that session
     */
    public static Decision<Boolean> revokeSessions(ClusterState state, String owner, long endMs, long nowMs) {
        RevokedSessions before = state.image().security().users().revokedSessions();
        return before.revokedUntilMs(owner) >= endMs
                ? new Decision<>(List.of(), false)
                : new Decision<>(List.of(new SessionsRevoked(before.with(owner, endMs, nowMs))), true);
    }

    /**
     * Creates the brokers' shared secret even if there are no users. The reply is whether it was created.
     *
     * @param random must be cryptographically secure
     */
    public static Decision<Boolean> ensureSharedSecret(ClusterState state, RandomGenerator random) {
        List<MetadataChange> changes = secret(state.image().security().users(), random);
        return new Decision<>(changes, !changes.isEmpty());
    }

    private static List<MetadataChange> secret(Users users, RandomGenerator random) {
        if (!users.secret().isEmpty()) {
            return List.of();
        }
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return List.of(new SharedSecretSet(Secret.of(HexFormat.of().formatHex(secret))));
    }
}
