package io.millrace.cli.records.produce;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A set of line numbers, written as {@code 3,10-20,35-}. Immutable. */
final class LineRanges {
    /** Each excludes its upper bound. */
    private final ImmutableRangeSet<Long> ranges;

    LineRanges(RangeSet<Long> ranges) {
        this.ranges = ImmutableRangeSet.copyOf(ranges);
    }

    boolean contains(long line) {
        return ranges.contains(line);
    }

    LineRanges intersection(LineRanges other) {
        return new LineRanges(ranges.intersection(other.ranges));
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    long first() {
        return ranges.span().lowerEndpoint();
    }

    int rangeCount() {
        return ranges.asRanges().size();
    }

    @Override
    public String toString() {
        return ranges.asRanges().stream().map(LineRanges::text).collect(Collectors.joining(","));
    }

    private static String text(Range<Long> range) {
        long first = range.lowerEndpoint();
        if (!range.hasUpperBound()) {
            return first + "-";
        }
        long last = range.upperEndpoint() - 1;
        return first == last ? Long.toString(first) : first + "-" + last;
    }

    static final class Converter implements ITypeConverter<LineRanges> {
        private static final Pattern RANGE = Pattern.compile("([1-9]\\d{0,17})(?:-(\\d{0,18}))?");

        @Override
        public LineRanges convert(String text) {
            RangeSet<Long> ranges = TreeRangeSet.create();
            for (String part : text.split(",", -1)) {
                Matcher range = RANGE.matcher(part);
                if (!range.matches()) {
                    throw invalid(part);
                }
                long first = Long.parseLong(range.group(1));
                String last = range.group(2) == null ? range.group(1) : range.group(2);
                if (!last.isEmpty() && Long.parseLong(last) < first) {
                    throw invalid(part);
                }
                ranges.add(last.isEmpty() ? Range.atLeast(first) : Range.closedOpen(first, Long.parseLong(last) + 1));
            }
            return new LineRanges(ranges);
        }

        private static TypeConversionException invalid(String part) {
            return new TypeConversionException(
                    "'" + part + "' is not a line number or a range, such as 3, 10-20 or 35-");
        }
    }
}
