package io.millrace.cli.client;

/** A client setting that cannot be used. {@link ClientConfigErrors} adds the file that it came from. Immutable. */
final class InvalidSetting extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String key;

    /** @param problem what is wrong and how to fix it; must not contain any part of a secret */
    InvalidSetting(String key, String problem) {
        super(problem, null, false, false);
        this.key = key;
    }

    String key() {
        return key;
    }
}
