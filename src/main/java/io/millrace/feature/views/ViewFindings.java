package io.millrace.feature.views;

import io.millrace.common.text.FieldNames;
import io.millrace.http.alert.LocalAlert;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.http.masking.HiddenFields;
import io.millrace.http.masking.MaskedFieldCheck;
import io.millrace.metadata.ViewRegistration;
import io.millrace.metadata.service.ViewWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Raises alerts for what one definition of a view does to actual records. They quote nothing from a record, which the reader
 * of an alert may not be allowed to see. Confined like its {@link ViewProgram}, but any thread may call {@link #alerts} and {@link #onUnmatchedTombstone}.
 */
final class ViewFindings {

    /** A masked field is reported after this many records without it. From then on, one in this many is checked. */
    private static final int RECORDS_PER_MASK_CHECK = 100;

    private final ViewDefinition definition;
    private final List<MaskedFieldCheck> unconfirmed;
    private final boolean expectsJson;
    private long maskedRecords;

    private volatile @Nullable String unmatchedField;
    private volatile boolean hasUnmatchedTombstone;
    private volatile boolean hasChangedFormat;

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

    List<LocalAlert> alerts() {
        String view = definition.view().name();
        List<LocalAlert> alerts = new ArrayList<>();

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
