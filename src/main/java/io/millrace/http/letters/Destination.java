package io.millrace.http.letters;

import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import java.util.Locale;

/**
 * Where letters go back to. Immutable.
 *
 * @param topic for {@link Kind#TOPIC}, else empty
 */
record Destination(Kind kind, String topic) {
    /** What kind of place it is. */
    enum Kind {
        /** Share groups get the record in its place, others a copy at the end of its topic. */
        AUTO,
        /** The share group that gave the record up gets it again; nobody else sees that. */
        GROUP,
        /** A copy at the end of the partition that the record is from. */
        SOURCE,
        /** A copy in another topic. */
        TOPIC;

        String lowerName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Destination read(JsonFields body) {
        String to = body.text("to").orElse("auto");
        String topic = body.text("topic").orElse("");
        Kind kind = switch (to) {
            case "auto" -> Kind.AUTO;
            case "group" -> Kind.GROUP;
            case "source" -> Kind.SOURCE;
            case "topic" -> Kind.TOPIC;
            default -> throw unknown(to);
        };
        if ((kind == Kind.TOPIC) == topic.isEmpty()) {
            throw new RequestRefused(
                    ProblemCode.UNPROCESSABLE,
                    "The field 'topic' and \"to\":\"topic\" must be used together, as in"
                            + " {\"to\":\"topic\",\"topic\":\"orders-again\"}.");
        }
        return new Destination(kind, topic);
    }

    private static RequestRefused unknown(String to) {
        return new RequestRefused(
                ProblemCode.UNPROCESSABLE,
                "Invalid value '" + to + "' for the field 'to'. Valid values: auto, group, source, topic.");
    }
}
