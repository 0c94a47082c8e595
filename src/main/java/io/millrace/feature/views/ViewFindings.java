package io.millrace.feature.views;

import io.millrace.common.text.Amounts;
import io.millrace.common.text.FieldNames;
import io.millrace.filter.CandidateRecord;
import io.millrace.filter.RecordFilter;
import io.millrace.http.alert.LocalAlert;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.masking.HiddenFields;
import io.millrace.http.masking.MaskedFieldCheck;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.service.ViewWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Raises alerts for what one definition of a view does to actual records. They quote nothing from a record, which the reader
 * of an alert may not be allowed to see. Confined like its {@link ViewProgram}, but any thread may call {@link #alerts}.
 */
final class ViewFindings {
    private static final long FAILURE_ALERT_NANOS = TimeUnit.HOURS.toNanos(24);

    /** A masked field is reported after this many records without it. From then on, one in this many is checked. */
    private static final int RECORDS_PER_MASK_CHECK = 100;

    private final ViewDefinition definition;
    private final List<MaskedFieldCheck> unconfirmed;
    private final boolean expectsJson;
    private long maskedRecords;
    private volatile @Nullable Failures failures;
    private volatile @Nullable String unmatchedField;
    private volatile boolean hasUnmatchedTombstone;
    private volatile boolean hasChangedFormat;

    /** The number of failed evaluations, and the last of them. */
    private record Failures(long count, int partition, long offset, long atNanos, String hint) {}

    ViewFindings(ViewDefinition definition) {
        this.definition = definition;
        this.unconfirmed = Stream.of(definition.view().mask(), definition.inheritedMask())
                .flatMap(mask -> FieldNames.required(mask).stream())
                .map(MaskedFieldCheck::new)
                .collect(Collectors.toCollection(ArrayList::new));
        HiddenFields own = HiddenFields.parse(definition.view().mask());
        HiddenFields inherited = HiddenFields.parse(definition.inheritedMask());
        this.expectsJson = definition.view().overrides().containsKey(ViewRegistration.INHERIT_MASK)
                || ((own.masksKey() || !inherited.masksKey()) && (own.masksValue() || !inherited.masksValue()));
    }

    void onFailure(RecordFilter filter, CandidateRecord record, long nowNanos) {
        Failures before = failures;
        String hint = before != null
                ? before.hint()
                : filter.fields().stream()
                        .filter(field -> filter.missingField(field).isPresent())
                        .findFirst()
                        .map(field -> "A record lacked the field " + String.join(".", field) + ".")
                        .orElse("Search the topic with the same filter to see the error.");
        failures = new Failures(
                before == null ? 1 : before.count() + 1, record.partition(), record.offset(), nowNanos, hint);
    }

    void onUnmatchedTombstone() {
        hasUnmatchedTombstone = true;
    }

    /** @param record has only the payloads that are masked */
    void onMasked(DecodedRecord record) {
        if (!expectsJson
                && (record.decodedKey().isDecoded() || record.decodedValue().isDecoded())) {
            hasChangedFormat = true;
        }
        boolean hasSeenEnough = ++maskedRecords >= RECORDS_PER_MASK_CHECK;
        if (unconfirmed.isEmpty() || (hasSeenEnough && maskedRecords % RECORDS_PER_MASK_CHECK != 0)) {
            return;
        }
        unconfirmed.forEach(check -> check.observe(record));
        unconfirmed.removeIf(MaskedFieldCheck::isFound);
        unmatchedField = unconfirmed.stream()
                .filter(check -> check.isMissing()
                        && (hasSeenEnough || check.similarName().isPresent()))
                .map(check -> check.field().text())
                .findFirst()
                .orElse(null);
    }

    List<LocalAlert> alerts(long nowNanos) {
        String view = definition.view().name();
        List<LocalAlert> alerts = new ArrayList<>();
        Failures failed = failures;
        if (failed != null && nowNanos - failed.atNanos() < FAILURE_ALERT_NANOS) {
            alerts.add(LocalAlert.warning(
                    "view_filter_failing",
                    "View %s left out %s that its filter could not evaluate, most recently offset %d of partition %d. %s Correct view.filter, or test optional fields with has()."
                            .formatted(
                                    view,
                                    Amounts.count(failed.count(), "record"),
                                    failed.offset(),
                                    failed.partition(),
                                    failed.hint()),
                    "topic",
                    view));
        }
        String field = unmatchedField;
        if (field != null) {
            alerts.add(LocalAlert.warning(
                    "view_mask_unmatched",
                    "The mask of view %s names %s, which no checked record had. If the name is misspelled, the intended field may be visible. Correct view.mask or the topic's masked.fields, or write %s? if the field is rare."
                            .formatted(view, field, field),
                    "topic",
                    view));
        }
        if (hasUnmatchedTombstone && ViewWarnings.mayLeaveStaleKeys(definition.view(), definition.topicConfigs())) {
            alerts.add(LocalAlert.warning("view_drops_tombstones", ViewWarnings.staleKeys(view), "topic", view));
        }
        if (hasChangedFormat) {
            alerts.add(LocalAlert.warning(
                    "view_format_changed",
                    "View %s returns JSON in place of records with a schema, because it inherits the masked.fields of its topic. Once its consumers read JSON, set view.mask.inherit=true on the view. Set it to false to return those fields unmasked."
                            .formatted(view),
                    "topic",
                    view));
        }
        return alerts;
    }
}
