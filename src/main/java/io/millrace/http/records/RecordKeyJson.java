package io.millrace.http.records;

import io.millrace.log.record.RecordKey;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** The JSON representation of a hot key. Stateless. */
public final class RecordKeyJson {
    private RecordKeyJson() {}

    /** Renders the key as base64, and also as text if it is valid UTF-8. */
    public static JsonObject of(RecordKey key) {
        ByteBuffer prefix = key.prefix();
        byte[] bytes = new byte[prefix.remaining()];
        prefix.get(bytes);
        String text = null;
        try {
            text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException binary) {
            // Not UTF-8, so only base64 is returned.
        }
        return new JsonObject()
                .put("key", text)
                .put("key_base64", Base64.getEncoder().encodeToString(bytes))
                .put("key_cut", key.truncated());
    }
}
