package io.millrace.http.masking;

import io.millrace.common.text.FieldNames;
import io.millrace.common.text.NameSuggestions;
import io.millrace.filter.DeclaredType;
import io.millrace.filter.FieldHistory;
import io.millrace.http.decoding.DecodedPayload;
import io.millrace.http.decoding.DecodedRecord;
import io.millrace.log.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Looks for one field of a mask in schemas and records. A field that none of them has is probably misspelled, and protects nothing. Not thread-safe. */
public final class MaskedFieldCheck {
    private static final int MAX_NAMES = 100;
    private static final int MAX_NAME_CHARS = 64;

    /** Shorter names are too often two edits apart by chance. */
    private static final int MIN_MISSPELLED_CHARS = 4;

    private final FieldNames.Field field;
    private final List<MaskRule> rule;
    private final Set<String> otherNames = new LinkedHashSet<>();
    private boolean found;
    private boolean missed;

    public MaskedFieldCheck(FieldNames.Field field) {
        this.field = field;
        this.rule = List.of(MaskRule.of(field, List.of()));
    }

    public FieldNames.Field field() {
        return field;
    }

    /** Looks in the schemas of a topic's keys and values. */
    public void observe(FieldHistory key, FieldHistory value) {
        if (!isHeader()) {
            search(rule, field.root().equals("key") ? key : value, new HashSet<>());
        }
    }

    /** Looks in a record and in its schema. A payload that is masked entirely proves nothing. */
    public void observe(DecodedRecord record) {
        if (found) {
            return;
        }
        if (isHeader()) {
            for (RecordHeader header : record.headers()) {
                found |= !MaskRule.inside(rule, header.key(), FieldHistory.NONE).isEmpty();
                remember(header.key());
            }
            return;
        }
        DecodedPayload payload = field.root().equals("key") ? record.decodedKey() : record.decodedValue();
        ByteBuffer shown = payload.shown();
        if (shown != null && !payload.isUndecodable()) {
            search(rule, payload.history(), new HashSet<>());
            JsonMasker.mask(shown, rule, payload.history(), this::remember).ifPresent(result -> {
                found |= result.hasMasked();
                missed |= !result.hasMasked();
            });
        }
    }

    private record Visit(List<MaskRule> rules, FieldHistory object) {}

    private void search(List<MaskRule> rules, FieldHistory object, Set<Visit> visited) {
        if (!visited.add(new Visit(rules, object))) {
            return;
        }
        // A schema neither confirms nor rules out the keys of a map, or content that it does not declare.
        boolean isPossible = object.names().isEmpty() || object.names().contains(DeclaredType.ANY_KEY);
        for (String name : object.names()) {
            remember(name);
            List<MaskRule> inner = MaskRule.inside(rules, name, FieldHistory.NONE);
            found |= inner.contains(MaskRule.EVERYTHING);
            if (!found && !inner.isEmpty()) {
                isPossible = true;
                search(inner, object.inside(name), visited);
            }
        }
        missed |= !isPossible;
    }

    private void remember(String name) {
        if (otherNames.size() < MAX_NAMES && name.length() <= MAX_NAME_CHARS) {
            otherNames.add(name);
        }
    }

    private boolean isHeader() {
        return field.root().equals("headers");
    }

    public boolean isFound() {
        return found;
    }

    /** Returns whether the field was not where it should be. Headers are often rare, so one is missing only if a similar one was seen. */
    public boolean isMissing() {
        return !found && (isHeader() ? similarName().isPresent() : missed);
    }

    /** Returns an observed name that is close to one in the field's path. It may come from a record. */
    public Optional<String> similarName() {
        return field.steps().stream()
                .filter(step -> step.length() >= MIN_MISSPELLED_CHARS && !otherNames.contains(step))
                .flatMap(step -> NameSuggestions.nearest(step, otherNames, 2).stream())
                .findFirst();
    }
}
