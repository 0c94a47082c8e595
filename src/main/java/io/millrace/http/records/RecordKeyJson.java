package io.millrace.http.records;

import io.millrace.log.record.RecordKey;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** The JSON representation of a hot key. Immutable. */
public record RecordKeyJson(@Nullable String key, String keyBase64, boolean keyTruncated) {

    /** Renders the key as base64, and also as text if it is valid UTF-8. */
    public static RecordKeyJson of(RecordKey key) {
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
        return new RecordKeyJson(text, Base64.getEncoder().encodeToString(bytes), key.truncated());
    }
}
