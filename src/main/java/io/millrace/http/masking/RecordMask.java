package io.millrace.http.masking;

import io.millrace.filter.CandidateRecord;
import io.millrace.filter.RecordFilter;
import io.millrace.http.CallerPermissions;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.log.record.RecordKey;
import io.millrace.metadata.ClusterView;
import io.millrace.metadata.TopicRegistration;
import io.millrace.security.access.Operation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Determines what a caller sees of a topic's records: everything, or the records with the topic's currently hidden
 * fields masked. The mask is applied before filters, so that no query can probe hidden data. Confined to one worker at
 * a time.
 */
public final class RecordMask {
    private static final RecordMask NONE = new RecordMask(() -> "");

    private final Supplier<String> setting;
    private String read = "";
    private HiddenFields fields = HiddenFields.ALL;

    private RecordMask(Supplier<String> setting) {
        this.setting = setting;
    }

    /**
     * Returns the mask for a {@link io.millrace.http.RequiredPermissions#toViewTopic} request. Rejects a caller with only masked
     * access if the topic hides nothing.
     */
    public static RecordMask of(CallerPermissions callerPermissions, ClusterView cluster, TopicRegistration topic) {
        RoutePermission whole = RoutePermission.onTopic(Operation.READ, topic.name());
        if (callerPermissions.has(whole) || setting(topic).isEmpty()) {
            callerPermissions.require(whole); // Also ends a running stream if the permission is revoked.
            return NONE;
        }
        return new RecordMask(() ->
                cluster.image().topic(topic.name()).map(RecordMask::setting).orElse(""));
    }

    /** Like {@link #of}, but empty for a caller that may not view the topic's records. */
    public static Optional<RecordMask> find(
            CallerPermissions permissions, ClusterView cluster, TopicRegistration topic) {
        RoutePermission needed = setting(topic).isEmpty()
                ? RoutePermission.onTopic(Operation.READ, topic.name())
                : RoutePermission.toView(topic.name());
        return permissions.has(needed) ? Optional.of(of(permissions, cluster, topic)) : Optional.empty();
    }

    private static String setting(TopicRegistration topic) {
        return topic.overrides().getOrDefault("masked.fields", "");
    }

    @SuppressWarnings("ReferenceEquality")
    public boolean hidesFields() {
        return this != NONE;
    }

    /** Returns the record as the caller may see it. */
    public CandidateRecord apply(DecodedRecord record) {
        return hidesFields() ? new MaskedRecord(record, currentFields()) : record;
    }

    /** Returns an undecoded key as the caller may see it. It is masked entirely if any of its fields is. */
    public RecordKey applyToKey(RecordKey key) {
        return hidesFields() && currentFields().masksKey()
                ? RecordKey.of(StandardCharsets.UTF_8.encode(HiddenFields.MASK))
                : key;
    }

    /** The config can change during a search. If it is removed, a caller without read permission sees nothing. */
    private HiddenFields currentFields() {
        String text = setting.get();
        if (!text.equals(read)) {
            read = text;
            fields = HiddenFields.parse(text);
        }
        return text.isEmpty() ? HiddenFields.ALL : fields;
    }

    /** Rejects a filter on a hidden field, which would silently match nothing. */
    public void check(RecordFilter filter) {
        if (!hidesFields()) {
            return;
        }
        for (List<String> field : filter.fields()) {
            if (currentFields().isHidden(field)) {
                throw new RequestRejectedException(
                        ProblemCode.BAD_FILTER,
                        "The field " + String.join(".", field)
                                + " is masked for this user and cannot be searched. Remove it from the filter.");
            }
        }
    }
}
