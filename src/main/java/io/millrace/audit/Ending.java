package io.millrace.audit;

/**
 * The outcome of an action. Immutable.
 *
 * @param code the error code that the client receives; never the error message, which may quote data that must not be
 *     stored
 */
public record Ending(Result result, String code) {
    public static final Ending DONE = new Ending(Result.DONE, "");

    /** The kind of outcome. */
    public enum Result {
        DONE,
        /** The action was authorized but failed. */
        FAILED,
        /** Authentication or authorization failed. */
        REFUSED
    }

    public static Ending failed(String code) {
        return new Ending(Result.FAILED, code);
    }

    public static Ending refused(String code) {
        return new Ending(Result.REFUSED, code);
    }

    public boolean isRefusal() {
        return result == Result.REFUSED;
    }
}
