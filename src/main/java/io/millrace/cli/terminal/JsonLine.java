package io.millrace.cli.terminal;

import io.millrace.http.json.ApiJson;
import java.util.HexFormat;

/** Formats a value as one line of JSON in printable ASCII, so that names cannot carry terminal control codes. */
final class JsonLine {
    private JsonLine() {}

    static String of(Object value) {
        String json = ApiJson.text(value);
        StringBuilder line = new StringBuilder(json.length());
        for (int index = 0; index < json.length(); index++) {
            char next = json.charAt(index);
            if (next > '~') {
                line.append("\\u").append(HexFormat.of().toHexDigits(next));
            } else {
                line.append(next);
            }
        }
        return line.toString();
    }
}
