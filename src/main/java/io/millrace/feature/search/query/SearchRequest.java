package io.millrace.feature.search.query;

import io.millrace.feature.search.output.FieldPath;
import io.millrace.filter.RecordFilter;
import io.millrace.filter.TextFilter;
import io.millrace.http.ProblemCode;
import io.millrace.http.QueryParameters;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.cluster.OffsetSelector;
import io.millrace.http.proxy.ReadOptionsParser;
import io.millrace.http.spec.Param;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.internaltopic.InternalTopics;
import io.millrace.partition.service.FetchIsolation;
import io.vertx.core.MultiMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a search. Immutable.
 *
 * @param skippedPartitions partitions skipped because they have no leader; exports and explicitly named partitions are never
 *     partial
 * @param allPartitions whether the request names no partitions, so that it also follows those that are added
 * @param to the end of the search; {@link OffsetSelector.Latest} means the end offset when the search starts
 * @param limit the maximum number of matches
 * @param expressions the CEL filters, all of which must match
 * @param fields the fields to extract for each match
 * @param decode whether to decode keys and values that have a schema to JSON
 * @param resumed the position that an earlier connection of this search reached
 */
record SearchRequest(
        TopicRegistration topic,
        List<Integer> partitions,
        List<Integer> skippedPartitions,
        boolean allPartitions,
        SearchOrder order,
        OffsetSelector from,
        OffsetSelector to,
        long limit,
        boolean follow,
        FetchIsolation isolation,
        List<TextFilter> texts,
        List<String> expressions,
        Export export,
        int maxPayloadBytes,
        List<FieldPath> fields,
        boolean decode,
        Optional<SearchPosition> resumed) {
    static final Param DECODE = Param.flag(
            "decode",
            "Whether to decode keys and values to JSON with their registered schemas. Filters then apply to the decoded fields");
    static final Param MAX_BYTES = Param.number(
            "max_bytes", "Size at which values are truncated. Keys and headers are truncated at a quarter of it");

    /** The parameters that select records. */
    static final List<Param> SELECTION = List.of(
            Param.text("from", "Start of the range: earliest, latest, offset:N or timestamp:MS"),
            Param.text("to", "End of the range, exclusive: latest, offset:N or timestamp:MS"),
            Param.text("partitions", "Comma-separated partitions to search. Defaults to all partitions"),
            Param.oneOf("order", "Which records come first", "newest", "oldest"),
            Param.text("key", "Substring to match in the key"),
            Param.text("value", "Substring to match in the value"),
            Param.text("header", "Substring to match in any header, or NAME=SUBSTRING"),
            Param.text("text", "Substring to match in the key, the value or a header"),
            Param.repeated(
                    "filter",
                    "CEL expression over key, value, key_text, value_text, headers, partition, offset, timestamp and size."
                            + " If it is repeated, all must match"),
            ReadOptionsParser.ISOLATION,
            DECODE);

    /** The parameters that determine how matches are returned. */
    static final List<Param> OUTPUT = List.of(
            Param.number("limit", "Maximum number of matches"),
            Param.flag("follow", "Whether to continue with new records as they arrive"),
            Param.flag("transaction_state", "Makes read_uncommitted the default of isolation"),
            Param.flag("export", "Whether to return all matches as a download"),
            Param.oneOf("format", "File format of an export", "ndjson", "csv"),
            Param.text("fields", "Comma-separated fields of the key or value to return"),
            MAX_BYTES);

    private static final int DEFAULT_PAYLOAD_BYTES = 4_096;
    private static final int MAX_PAYLOAD_BYTES = 64 << 10;

    /** The file format of an export. */
    enum Export {
        NONE,
        LINES,
        CSV
    }

    SearchRequest {
        partitions = List.copyOf(partitions);
        skippedPartitions = List.copyOf(skippedPartitions);
        texts = List.copyOf(texts);
        expressions = List.copyOf(expressions);
        fields = List.copyOf(fields);
    }

    static SearchRequest of(MultiMap query, Optional<SearchPosition> resumed, TopicRegistration topic) {
        QueryParameters parameters = new QueryParameters(query::get);
        boolean follow = parameters.flag("follow");
        boolean export = parameters.flag("export");
        String format = query.contains("format") ? query.get("format") : "ndjson";
        if (!format.equals("ndjson") && !format.equals("csv")) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, "format=" + format + " must be ndjson or csv.");
        }
        SearchOrder order = order(query, follow ? SearchOrder.OLDEST : SearchOrder.NEWEST, export);
        if (follow && (order == SearchOrder.NEWEST || export || query.contains("to"))) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER,
                    "follow=true requires order=oldest and cannot be combined with export or to.");
        }
        OffsetSelector from = query.contains("from")
                ? OffsetSelector.parse("from", query.get("from"))
                : follow ? new OffsetSelector.Latest() : new OffsetSelector.Earliest();
        if (order == SearchOrder.NEWEST && from instanceof OffsetSelector.Latest) {
            from = new OffsetSelector.Earliest(); // A newest-first search from the end can only end at the beginning.
        }

        if (resumed.isPresent() && resumed.get().order() != order) {
            throw new RequestRejectedException(
                    ProblemCode.BAD_PARAMETER, "Last-Event-ID belongs to a search in the opposite order.");
        }
        List<Integer> chosen = partitions(query.get("partitions"), topic);
        boolean whole = export || chosen.size() < topic.partitions().size();
        List<Integer> leftOut = whole ? List.of() : leaderless(topic, resumed);
        return new SearchRequest(
                topic,
                chosen.stream()
                        .filter(partition -> !leftOut.contains(partition))
                        .toList(),
                leftOut,
                !query.contains("partitions") || query.get("partitions").isEmpty(),
                order,
                from,
                query.contains("to") ? OffsetSelector.parse("to", query.get("to")) : new OffsetSelector.Latest(),
                number(query, "limit", Long.MAX_VALUE, 1, Long.MAX_VALUE),
                follow,
                parameters.flag("transaction_state") && !query.contains("isolation")
                        ? FetchIsolation.HIGH_WATERMARK
                        : ReadOptionsParser.isolation(query),
                texts(query),
                query.getAll("filter").stream()
                        .map(String::strip)
                        .filter(filter -> !filter.isEmpty())
                        .toList(),
                !export ? Export.NONE : format.equals("csv") ? Export.CSV : Export.LINES,
                (int) number(query, "max_bytes", DEFAULT_PAYLOAD_BYTES, 16, MAX_PAYLOAD_BYTES),
                FieldPath.parseAll(query.contains("fields") ? query.get("fields") : ""),
                parameters.flag("decode") && !InternalTopics.contains(topic.name()),
                resumed);
    }

    /** Returns whether records of open and aborted transactions are returned, and must therefore be marked. */
    boolean isUncommitted() {
        return isolation != FetchIsolation.LAST_STABLE_OFFSET;
    }

    /** Returns a filter that passes the records in the time range on to another one. */
    RecordFilter inTimeRange(RecordFilter filter) {
        if (!(from instanceof OffsetSelector.AtTime || to instanceof OffsetSelector.AtTime)) {
            return filter;
        }
        RecordFilter range = record -> !from.isAfter(record.timestampMs())
                        && (!(to instanceof OffsetSelector.AtTime) || to.isAfter(record.timestampMs()))
                ? RecordFilter.Verdict.ACCEPTED
                : RecordFilter.Verdict.REJECTED;
        return RecordFilter.allOf(List.of(range, filter));
    }

    /** Returns whether a partition was added to the topic while a following search was disconnected. */
    boolean wasAddedSinceLastEvent(int partition) {
        return follow
                && allPartitions
                && resumed.filter(last -> last.offsets().keySet().stream().allMatch(known -> known < partition))
                        .isPresent();
    }

    boolean isExport() {
        return export != Export.NONE;
    }

    private static SearchOrder order(MultiMap query, SearchOrder otherwise, boolean export) {
        String text = query.get("order");
        if (text == null) {
            return export ? SearchOrder.OLDEST : otherwise;
        }
        for (SearchOrder order : SearchOrder.values()) {
            if (order.lowerName().equals(text)) {
                return order;
            }
        }
        throw new RequestRejectedException(ProblemCode.BAD_PARAMETER, "order=" + text + " must be oldest or newest.");
    }

    /** Parses a numeric form field. An empty value counts as missing, and surrounding whitespace is ignored. */
    private static long number(MultiMap query, String name, long otherwise, long least, long most) {
        String text = query.contains(name) ? query.get(name).strip() : "";
        return text.isEmpty() ? otherwise : QueryParameters.number(name, text, least, most);
    }

    private static List<Integer> partitions(@Nullable String text, TopicRegistration topic) {
        TreeSet<Integer> partitions = new TreeSet<>();
        if (text == null || text.isEmpty()) {
            topic.partitions().forEach(partition -> partitions.add(partition.partition()));
        } else {
            for (String each : text.split(",", -1)) {
                long most = topic.partitions().size() - 1L;
                partitions.add((int) QueryParameters.number("partitions", each.strip(), 0, most));
            }
        }
        return List.copyOf(partitions);
    }

    /**
     * Returns the leaderless partitions that the search has not started on, or none if that would leave nothing to
     * search.
     */
    private static List<Integer> leaderless(TopicRegistration topic, Optional<SearchPosition> resumed) {
        List<Integer> leaderless = topic.partitions().stream()
                .filter(partition -> !partition.hasLeader())
                .map(PartitionRegistration::partition)
                .filter(partition -> resumed.map(SearchPosition::offsets)
                        .filter(begun -> begun.containsKey(partition))
                        .isEmpty())
                .toList();
        return leaderless.size() < topic.partitions().size() ? leaderless : List.of();
    }

    private static List<TextFilter> texts(MultiMap query) {
        List<TextFilter> texts = new ArrayList<>();
        for (TextFilter.Part place : TextFilter.Part.values()) {
            String text = query.get(place.lowerName());
            if (text != null && !text.isEmpty()) {
                texts.add(new TextFilter(place, text));
            }
        }
        return texts;
    }
}
