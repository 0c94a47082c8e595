package io.millrace.security.login;

import io.millrace.common.Secret;
import java.security.SecureRandom;

/** Generates passwords that are unguessable and easy to type. Stateless. */
public final class PasswordGenerator {
    private static final int LENGTH = 24;
    /** Excludes characters that look alike. */
    private static final String ALPHABET = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";

    private PasswordGenerator() {}

    public static Secret generate() {
        return Secret.of(new SecureRandom()
                .ints(LENGTH, 0, ALPHABET.length())
                .collect(
                        StringBuilder::new, (text, index) -> text.append(ALPHABET.charAt(index)), StringBuilder::append)
                .toString());
    }
}
