package io.millrace.http;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Typed access to decoded query parameters. An invalid value is rejected with an error that names the parameter.
 * Immutable.
 */
public final class QueryParameters {
    private final Function<String, @Nullable String> lookup;

    /**
     * Creates a view of parameters that are stored elsewhere.
     *
     * @param lookup returns a parameter's value by name, or null if it is missing
     */
    public QueryParameters(Function<String, @Nullable String> lookup) {
        this.lookup = lookup;
    }

    /** Returns a numeric parameter, or the default if it is missing. */
    public long number(String name, long otherwise, long least, long most) {
        String text = lookup.apply(name);
        return text == null ? otherwise : number(name, text, least, most);
    }

    /** Parses {@code text}, the value of parameter {@code name}, as a number. */
    public static long number(String name, String text, long least, long most) {
        try {
            long number = Long.parseLong(text);
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, with the valid range.
        }
        throw new RequestRejectedException(
                ProblemCode.BAD_PARAMETER,
                name + "=" + text + " must be a number between " + least + " and " + most + ".");
    }

    /** Returns a boolean parameter. A parameter without a value is true. */
    public boolean flag(String name) {
        String text = lookup.apply(name);
        if (text == null || text.equals("false")) {
            return false;
        }
        if (text.isEmpty() || text.equals("true")) {
            return true;
        }
        throw new RequestRejectedException(ProblemCode.BAD_PARAMETER, name + "=" + text + " must be true or false.");
    }
}
