package io.millrace.http.letters;

import io.millrace.filter.FilterCompilation;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.RecordFilter.Verdict;
import io.millrace.filter.cel.CelFilters;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import io.millrace.http.decoding.DecodedRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which letters of a topic are meant. Immutable.
 *
 * @param chosen offsets by partition; empty for all that the filter wants
 * @param filter an expression in CEL, empty for none
 * @param again whether letters count that came back {@link #TOO_OFTEN} times already
 * @param max most letters
 */
record LetterChoice(Map<Integer, TreeSet<Long>> chosen, String filter, boolean again, long max) {
    /** What came back so often will come back again. */
    static final int TOO_OFTEN = 3;

    private static final String RECORDS_FIELD = "letters";
    private static final int MAX_CHOSEN = 1_000;
    /** A redrive is kept beside a position, where there is room for 4,096 characters. */
    private static final int MAX_FILTER_CHARS = 1_500;

    static LetterChoice read(JsonFields body) {
        Map<Integer, TreeSet<Long>> chosen = new TreeMap<>();
        List<JsonFields> letters = body.objects(RECORDS_FIELD);
        for (JsonFields letter : letters) {
            chosen.computeIfAbsent(
                            (int) letter.requiredNumber("partition", 0, Integer.MAX_VALUE),
                            partition -> new TreeSet<>())
                    .add(letter.requiredNumber("offset", 0, Long.MAX_VALUE));
            letter.end();
        }
        String filter = body.text("filter").orElse("").strip();
        boolean all = body.flag("all").orElse(false);
        if ((letters.isEmpty() ? 0 : 1) + (filter.isEmpty() ? 0 : 1) + (all ? 1 : 0) != 1) {
            throw new RequestRefused(
                    ProblemCode.UNPROCESSABLE,
                    "Select the DLQ records with \"" + RECORDS_FIELD + "\":[{\"partition\":0,\"offset\":7}],"
                            + " \"filter\":\"headers['dlq.reason'] == 'rejected'\", or \"all\":true.");
        }
        if (filter.length() > MAX_FILTER_CHARS) {
            throw new RequestRefused(
                    ProblemCode.BAD_FILTER,
                    "The filter is " + filter.length() + " characters long. The maximum is " + MAX_FILTER_CHARS + ".");
        }
        if (letters.size() > MAX_CHOSEN) {
            throw new RequestRefused(
                    ProblemCode.UNPROCESSABLE, "Select at most " + MAX_CHOSEN + " DLQ records, or use a filter.");
        }
        return new LetterChoice(
                chosen,
                filter,
                body.flag("again").orElse(!letters.isEmpty()),
                body.number("max", 1, Long.MAX_VALUE).orElse(Long.MAX_VALUE));
    }

    boolean isChosen() {
        return !chosen.isEmpty();
    }

    /** Where the next letter of a partition may be that is meant, from an offset on; no offset at all when there is none. */
    long nextIn(int partition, long from) {
        if (!isChosen()) {
            return from;
        }
        Long next = chosen.getOrDefault(partition, new TreeSet<>()).ceiling(from);
        return next == null ? Long.MAX_VALUE : next;
    }

    /** Compiles the filter, which takes a moment; wrong ones are refused with the place of the fault. */
    RecordFilter compiled() {
        if (filter.isEmpty()) {
            return RecordFilter.allOf(List.of());
        }
        FilterCompilation compilation = CelFilters.compile(filter);
        if (compilation instanceof FilterCompilation.Faulty faulty) {
            throw new RequestRefused(
                    ProblemCode.BAD_FILTER,
                    "Invalid filter at line " + faulty.line() + ", column " + faulty.column() + ": "
                            + faulty.message());
        }
        return ((FilterCompilation.Compiled) compilation).filter();
    }

    /** Whether a letter is meant that is open. The filter sees it as people do. */
    boolean wants(Letter letter, DecodedRecord shown, RecordFilter compiled) {
        if (isChosen()) {
            TreeSet<Long> offsets = chosen.get(letter.partition());
            return offsets != null && offsets.contains(letter.offset());
        }
        return (again || letter.says().redrives() < TOO_OFTEN) && compiled.test(shown) == Verdict.ACCEPTED;
    }
}
