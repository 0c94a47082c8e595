package io.millrace.feature.iceberg.http;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The byte range of a file that a {@code Range} header requests. Immutable. */
record ByteRange(long fromInclusive, long toExclusive) {
    private static final Pattern HEADER = Pattern.compile("bytes=(\\d{0,18})-(\\d{0,18})");

    /** Returns the whole file if the header is missing or malformed, and empty if the range is unsatisfiable. */
    static Optional<ByteRange> of(@Nullable String header, long sizeBytes) {
        Matcher matcher = HEADER.matcher(header == null ? "" : header);
        if (!matcher.matches()
                || (matcher.group(1).isEmpty() && matcher.group(2).isEmpty())) {
            return Optional.of(new ByteRange(0, sizeBytes));
        }
        boolean isFromEnd = matcher.group(1).isEmpty();
        long first = isFromEnd
                ? Math.max(0, sizeBytes - Long.parseLong(matcher.group(2)))
                : Long.parseLong(matcher.group(1));
        long end = isFromEnd || matcher.group(2).isEmpty()
                ? sizeBytes
                : Math.min(sizeBytes, Long.parseLong(matcher.group(2)) + 1);
        return first < end ? Optional.of(new ByteRange(first, end)) : Optional.empty();
    }

    static boolean isRequested(@Nullable String header) {
        return header != null && HEADER.matcher(header).matches();
    }

    long sizeBytes() {
        return toExclusive - fromInclusive;
    }
}
