package io.millrace.filter;

import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Matches records that contain a {@link SearchText} in a given part. The raw bytes are searched without
 * decoding. Immutable.
 */
public final class TextFilter implements RecordFilter {
    /** The part of the record to search. */
    public enum Part {
        KEY,
        VALUE,
        /**
         * The name or value of any header. For a search string {@code name=value}, the value of the header with that
         * name.
         */
        HEADER,
        /** The key, the value, or the name or value of any header. */
        TEXT;

        /** Returns the name used in APIs. */
        public String lowerName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Part part;
    private final SearchText text;
    private final @Nullable SearchText headerName;
    private final SearchText headerText;

    public TextFilter(Part part, String text) {
        this.part = part;
        this.text = new SearchText(text);
        int equals = text.indexOf('=');
        this.headerName = equals < 1 ? null : new SearchText(text.substring(0, equals));
        this.headerText = new SearchText(text.substring(equals + 1));
    }

    @Override
    public Verdict test(CandidateRecord record) {
        boolean found = switch (part) {
            case KEY -> text.isIn(record.key());
            case VALUE -> text.isIn(record.value());
            case HEADER -> record.headers().stream().anyMatch(this::contains);
            case TEXT ->
                text.isIn(record.key())
                        || text.isIn(record.value())
                        || record.headers().stream().anyMatch(this::containsText);
        };
        return found ? Verdict.ACCEPTED : Verdict.REJECTED;
    }

    private boolean contains(RecordHeader header) {
        return headerName == null
                ? containsText(header)
                : headerName.isAllOf(name(header)) && headerText.isIn(header.value());
    }

    private boolean containsText(RecordHeader header) {
        return text.isIn(name(header)) || text.isIn(header.value());
    }

    private static ByteBuffer name(RecordHeader header) {
        return ByteBuffer.wrap(header.key().getBytes(StandardCharsets.UTF_8));
    }
}
