package io.millrace.security.login;

import java.util.List;

/**
 * A user's password from before the last change, which stays valid for a while. Immutable.
 *
 * @param credentials each has the salt and iteration count of the user's current credential for its mechanism, because
 *     SCRAM sends both before the client shows which password it has
 * @param untilMs the wall-clock time at which it becomes invalid
 */
public record OldPassword(List<ScramCredential> credentials, long untilMs) {
    public OldPassword {
        credentials = List.copyOf(credentials);
    }

    public boolean isValidAt(long nowMs) {
        return nowMs < untilMs;
    }
}
