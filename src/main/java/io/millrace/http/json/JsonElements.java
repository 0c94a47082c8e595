package io.millrace.http.json;

import java.nio.ByteBuffer;

/** Measures JSON without parsing it. Stateless. */
public final class JsonElements {
    private JsonElements() {}

    /** Returns an upper bound on the nested names and values in UTF-8 text, which need not be valid JSON. */
    public static int count(ByteBuffer json) {
        int count = 0;
        boolean inString = false;
        boolean escaped = false;
        for (int at = json.position(); at < json.limit(); at++) {
            byte character = json.get(at);
            if (inString) {
                inString = escaped || character != '"';
                escaped = !escaped && character == '\\';
            } else if (character == '"') {
                inString = true;
            } else if (character == ',' || character == ':' || character == '[' || character == '{') {
                count++;
            }
        }
        return count;
    }
}
