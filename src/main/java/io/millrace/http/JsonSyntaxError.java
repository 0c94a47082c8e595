package io.millrace.http;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import io.millrace.common.text.JsonErrorMessages;

/** Describes a JSON syntax error and its location for the client. Stateless. */
public final class JsonSyntaxError {
    private JsonSyntaxError() {}

    /** Returns a clause that ends with the line and column and has no final period. */
    public static String of(Throwable failure) {
        return of(failure, 1);
    }

    /**
     * Describes an error in a fragment of a longer text.
     *
     * @param firstLine the number of the line on which the fragment starts
     */
    public static String of(Throwable failure, long firstLine) {
        Throwable cause = failure instanceof JsonProcessingException ? failure : failure.getCause();
        if (!(cause instanceof JsonProcessingException malformed)) {
            return String.valueOf(failure.getMessage());
        }
        String what = JsonErrorMessages.simplify(malformed.getOriginalMessage());
        JsonLocation place = malformed.getLocation();
        return place == null
                ? what
                : what + " (line " + (firstLine + place.getLineNr() - 1) + ", column " + place.getColumnNr() + ")";
    }
}
