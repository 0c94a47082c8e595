package io.millrace.common;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/** A password or other secret text. It is never printed; callers must use {@link #reveal} to read it. Immutable. */
public final class Secret {
    /** The empty secret, which is the value of an unset config. */
    public static final Secret NONE = new Secret("");

    private final String text;

    private Secret(String text) {
        this.text = text;
    }

    public static Secret of(String text) {
        return text.isEmpty() ? NONE : new Secret(text);
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    /** Returns the plaintext, which must never appear in a log, a response or a message. */
    public String reveal() {
        return text;
    }

    /** Returns this secret, or {@code other} if this one is empty. */
    public Secret or(Secret other) {
        return isEmpty() ? other : this;
    }

    /** Compares in constant time for inputs of a given length. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Secret secret
                && MessageDigest.isEqual(
                        text.getBytes(StandardCharsets.UTF_8), secret.text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return "[hidden]";
    }
}
