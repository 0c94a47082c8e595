package io.millrace.http.masking;

import io.millrace.cluster.ClusterView;
import io.millrace.cluster.TopicRegistration;
import io.millrace.common.text.FieldNames;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.RecordFilter;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRefused;
import io.millrace.http.Right;
import io.millrace.http.Rights;
import io.millrace.security.access.Operation;
import java.util.List;
import java.util.function.Supplier;

/**
 * What one caller sees of the records of a topic: all of them, or what is left without the fields that the topic hides at that moment. It
 * stands before filters, so that no question finds what is hidden. Confined to one worker at a time.
 */
public final class RecordMask {
    private static final RecordMask NONE = new RecordMask(() -> "");

    private final Supplier<String> setting;
    private String read = "";
    private HiddenFields fields = HiddenFields.ALL;

    private RecordMask(Supplier<String> setting) {
        this.setting = setting;
    }

    /** For a request of {@link io.millrace.http.Needs#toLookAtTopic}; refuses one who may only look, where the topic hides nothing. */
    public static RecordMask of(Rights rights, ClusterView cluster, TopicRegistration topic) {
        Right whole = Right.onTopic(Operation.READ, topic.name());
        if (rights.have(whole) || setting(topic).isEmpty()) {
            rights.require(whole); // And when it is taken away, what goes on ends.
            return NONE;
        }
        return new RecordMask(() ->
                cluster.image().topic(topic.name()).map(RecordMask::setting).orElse(""));
    }

    private static String setting(TopicRegistration topic) {
        return topic.overrides().getOrDefault("masked.fields", "");
    }

    @SuppressWarnings("ReferenceEquality")
    public boolean hidesFields() {
        return this != NONE;
    }

    /** The record as its reader may see it. */
    public CandidateRecord over(CandidateRecord record) {
        return hidesFields() ? new MaskedRecord(record, now()) : record;
    }

    /** The setting may change while a search goes on; without any, nothing is shown to who may not read. */
    private HiddenFields now() {
        String text = setting.get();
        if (!text.equals(read)) {
            read = text;
            fields = FieldNames.read(text).map(HiddenFields::of).orElse(HiddenFields.ALL);
        }
        return text.isEmpty() ? HiddenFields.ALL : fields;
    }

    /** Refuses a filter for a hidden field, which would find nothing and not say why. */
    public void check(RecordFilter filter) {
        if (!hidesFields()) {
            return;
        }
        for (List<String> field : filter.fields()) {
            if (now().hide(field)) {
                throw new RequestRefused(
                        ProblemCode.BAD_FILTER,
                        "The field " + String.join(".", field)
                                + " is masked for this user and cannot be searched. Remove it from the filter.");
            }
        }
    }
}
