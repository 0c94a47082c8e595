package io.millrace.schema;

/**
 * A value that does not fit a schema, on its way up to whoever began with the whole: each list and each field that it passes adds itself
 * to the path. It never leaves the formats, which make a refusal of it.
 */
public final class MisfitException extends Exception {
    private final String problem;
    private final String path;

    public MisfitException(String problem) {
        this(problem, "");
    }

    /** For a moment that columns have no number for. */
    public static MisfitException ofMoment() {
        return new MisfitException(
                "the timestamp is more than 292,000 years from 1970, which is out of range for a 64-bit"
                        + " microsecond column");
    }

    private MisfitException(String problem, String path) {
        super(null, null, false, false);
        this.problem = problem;
        this.path = path;
    }

    @Override
    public String getMessage() {
        return path.isEmpty() ? problem : "at " + path + ": " + problem;
    }

    /** The same, seen from the record that has the value in this field. */
    public MisfitException inField(String name) {
        String rest = path.isEmpty() || path.startsWith("[") ? path : "." + path;
        return new MisfitException(problem, name + rest);
    }

    /** The same, seen from the list that has the value in this place. */
    public MisfitException atIndex(int index) {
        return inField("[" + index + "]");
    }

    /** How many fields and places lead to the value: the deeper it is, the more of the whole did fit. */
    public int depth() {
        return path.isEmpty()
                ? 0
                : 1
                        + (int) path.chars()
                                .filter(each -> each == '.' || each == '[')
                                .count();
    }
}
