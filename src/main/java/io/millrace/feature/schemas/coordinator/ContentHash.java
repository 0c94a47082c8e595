package io.millrace.feature.schemas.coordinator;

import io.millrace.feature.schemas.type.SchemaReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The MD5 hash of a schema's content, with the fields in the same order as in Confluent's registry, whose clients put
 * the hash in record headers. Security does not depend on MD5: registering a colliding schema cannot overwrite
 * anything.
 */
final class ContentHash {
    private static final List<String> RULE_SETS = List.of("migrationRules", "domainRules", "encodingRules");

    private final MessageDigest digest;

    private ContentHash(MessageDigest digest) {
        this.digest = digest;
    }

    static UUID of(SchemaContent content) {
        ContentHash hash = new ContentHash(md5());
        hash.text(content.text());
        for (SchemaReference reference : content.references()) {
            hash.text(reference.name());
            hash.text(reference.subject());
            hash.digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, reference.version()));
        }
        if (content.metadata() != null) {
            hash.mark();
            hash.metadata(content.metadata());
        }
        if (content.ruleSet() != null) {
            hash.mark();
            hash.ruleSet(content.ruleSet());
        }
        ByteBuffer bytes = ByteBuffer.wrap(hash.digest.digest());
        return new UUID(bytes.getLong(), bytes.getLong());
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException absent) {
            throw new IllegalStateException("MD5 is not available", absent);
        }
    }

    private void metadata(Map<String, @Nullable Object> metadata) {
        sorted(metadata.get("tags")).forEach((tag, values) -> {
            text(tag);
            new TreeSet<>(texts(values)).forEach(this::text);
        });
        texts(sorted(metadata.get("properties")));
        new TreeSet<>(texts(metadata.get("sensitive"))).forEach(this::text);
    }

    private void ruleSet(Map<String, @Nullable Object> ruleSet) {
        for (String kind : RULE_SETS) {
            if (ruleSet.get(kind) instanceof List<?> rules) {
                rules.forEach(rule -> rule(sorted(rule)));
            }
        }
        text(ruleSet.get("enableAt"));
    }

    private void rule(Map<String, @Nullable Object> rule) {
        List.of("name", "doc", "kind", "mode", "type").forEach(field -> text(rule.get(field)));
        new TreeSet<>(texts(rule.get("tags"))).forEach(this::text);
        texts(sorted(rule.get("params")));
        List.of("expr", "onSuccess", "onFailure").forEach(field -> text(rule.get(field)));
        if (Boolean.TRUE.equals(rule.get("disabled"))) {
            mark();
        }
    }

    private void texts(Map<String, @Nullable Object> fields) {
        fields.forEach((name, value) -> {
            text(name);
            text(value);
        });
    }

    /** Distinguishes an empty part from a missing one. */
    private void mark() {
        digest.update((byte) 1);
    }

    private void text(@Nullable Object value) {
        if (value != null) {
            digest.update(value.toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    private static List<String> texts(@Nullable Object value) {
        return value instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    private static Map<String, @Nullable Object> sorted(@Nullable Object value) {
        Map<String, @Nullable Object> sorted = new TreeMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, element) -> sorted.put(String.valueOf(name), element));
        }
        return sorted;
    }
}
