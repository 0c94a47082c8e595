package io.millrace.feature.resources.yaml;

import io.millrace.common.text.OneLine;
import java.util.List;

/** Thrown when a resource file is invalid. Immutable. */
public final class InvalidFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Mistake> mistakes;

    /**
     * One error in a file. Immutable.
     *
     * @param line starts at 1; 0 if the error is not about one line
     */
    public record Mistake(int line, String message) {
        /** Returns the message after {@code file:line}, the form that editors can follow. */
        public String in(String file) {
            return OneLine.of(file + (line > 0 ? ":" + line : "") + ": " + message);
        }
    }

    public InvalidFileException(int line, String message) {
        this(List.of(new Mistake(line, message)));
    }

    public InvalidFileException(List<Mistake> mistakes) {
        super(mistakes.get(0).message());
        this.mistakes = List.copyOf(mistakes);
    }

    public List<Mistake> mistakes() {
        return mistakes;
    }

    /** Returns one message for each error. */
    public List<String> messages(String file) {
        return mistakes.stream().map(mistake -> mistake.in(file)).toList();
    }
}
