package io.millrace.feature.schemas.json;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The meta-schemas of the drafts, which any schema may reference. They are bundled with the validator library.
 * Thread-safe because the map is.
 */
final class DraftSchemas {
    static final String SITE = "://json-schema.org/";

    /** The meta-schemas by URI. There are about twenty. */
    private static final Map<String, Optional<Resource>> CACHE = new ConcurrentHashMap<>();

    private static final int MAX_CACHED = 100;

    private DraftSchemas() {}

    static Optional<Resource> find(String address) {
        if (!address.contains(SITE)) {
            return Optional.empty();
        }
        Optional<Resource> known = CACHE.get(address);
        if (known == null) {
            known = load(address);
            if (CACHE.size() < MAX_CACHED) {
                CACHE.put(address, known);
            }
        }
        return known;
    }

    private static Optional<Resource> load(String address) {
        try {
            Schema schema =
                    SchemaRegistry.withDefaultDialect(Dialect.DRAFT_7.version()).getSchema(SchemaLocation.of(address));
            return Optional.of(new Resources(schema.getSchemaNode(), Map.of()).mainResource());
        } catch (SchemaException absent) {
            return Optional.empty();
        }
    }
}
