package io.millrace.feature.resources.plan;

import io.millrace.common.Secret;
import io.millrace.security.login.ScramCredential;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * Compares passwords with stored credentials. That is slow by design, and one apply plans several times, so the last
 * result for a credential is kept for as long as the credential exists. Confined to the {@link ResourceWorker}.
 */
final class PasswordChecks {
    private final String salt = Long.toHexString(new SecureRandom().nextLong());
    private final Map<ScramCredential, Result> results = new WeakHashMap<>();

    private record Result(String digest, boolean matches) {}

    /** Returns whether {@link #matches} would return at once. */
    boolean isKnown(List<ScramCredential> credentials, Secret password) {
        return credentials.stream()
                .allMatch(credential -> known(credential, password).isPresent());
    }

    /** Returns whether there is a credential and all of them are for this password. */
    boolean matches(List<ScramCredential> credentials, Secret password) {
        boolean all = !credentials.isEmpty();
        for (ScramCredential credential : credentials) {
            Result result = known(credential, password)
                    .orElseGet(() -> new Result(digest(password), credential.matches(password)));
            results.put(credential, result);
            all &= result.matches();
        }
        return all;
    }

    private Optional<Result> known(ScramCredential credential, Secret password) {
        return Optional.ofNullable(results.get(credential))
                .filter(result -> result.digest().equals(digest(password)));
    }

    private String digest(Secret password) {
        return HexFormat.of().formatHex(sha256(salt + password.reveal()));
    }

    static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
