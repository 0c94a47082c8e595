package io.millrace.security.login;

import io.millrace.common.Secret;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The change of a user's password. Its plan and its execution both follow from this value. Immutable.
 *
 * @param replaced the user's credentials before the change
 * @param replacedOld the old password that was still valid before the change
 * @param credentials the user's credentials after the change
 * @param old the old password that is valid after the change
 */
public record PasswordChange(
        String user,
        List<ScramCredential> replaced,
        Optional<OldPassword> replacedOld,
        List<ScramCredential> credentials,
        Optional<OldPassword> old) {
    private static final int ITERATIONS = 8_192;

    /**
     * Derives the credentials, which takes tens of milliseconds. A password that is valid already keeps its credentials, so
     * that its clients stay connected. Setting the current password again therefore only moves the end of the old one.
     *
     * @param keepOldUntilMs until when the last different password stays valid; empty if it ends with the change
     */
    public static PasswordChange of(
            Users users, String user, Secret password, OptionalLong keepOldUntilMs, long nowMs) {
        List<ScramCredential> current = users.of(user);
        Optional<OldPassword> old = users.oldPassword(user, nowMs);
        List<ScramCredential> sameSalts = credentials(password, current);
        boolean isCurrent = sameSalts.containsAll(current);
        if (keepOldUntilMs.isEmpty()) {
            boolean isOld = old.filter(kept -> sameSalts.containsAll(kept.credentials()))
                    .isPresent();
            return new PasswordChange(
                    user, current, old, isCurrent || isOld ? sameSalts : newCredentials(password), Optional.empty());
        }
        Optional<List<ScramCredential>> kept = isCurrent ? old.map(OldPassword::credentials) : Optional.of(current);
        return new PasswordChange(
                user, current, old, sameSalts, kept.map(each -> new OldPassword(each, keepOldUntilMs.getAsLong())));
    }

    /** Returns a password's credentials for every mechanism, with new salts. Takes tens of milliseconds. */
    public static List<ScramCredential> newCredentials(Secret password) {
        return credentials(password, List.of());
    }

    /** Keeps the salts, iteration counts and order of {@code models}. Session tokens are signed over that order. */
    private static List<ScramCredential> credentials(Secret password, List<ScramCredential> models) {
        List<ScramCredential> derived = new ArrayList<>();
        models.forEach(model ->
                derived.add(ScramCredential.of(model.mechanism(), password, model.salt(), model.iterations())));
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            if (models.stream().noneMatch(model -> model.mechanism() == mechanism)) {
                byte[] salt = SaltFormat.DEFAULT.generate(new SecureRandom());
                derived.add(ScramCredential.of(mechanism, password, salt, ITERATIONS));
            }
        }
        return List.copyOf(derived);
    }

    /** What a change means for the clients that use a password. */
    public enum Effect {
        NONE,
        CUT_OFF_LATER,
        CUT_OFF_NOW
    }

    /** Returns the effect on the clients that use the current password, or the old one, before the change. */
    public Effect effectOn(boolean usesOldPassword) {
        List<ScramCredential> used =
                usesOldPassword ? replacedOld.map(OldPassword::credentials).orElse(List.of()) : replaced;
        if (used.isEmpty() || credentials.containsAll(used)) {
            return Effect.NONE;
        }
        return old.filter(kept -> kept.credentials().equals(used)).isPresent()
                ? Effect.CUT_OFF_LATER
                : Effect.CUT_OFF_NOW;
    }
}
