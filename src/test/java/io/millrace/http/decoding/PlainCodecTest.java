package io.millrace.http.decoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.http.RequestRejectedException;
import io.millrace.http.records.EmbeddedFormat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PlainCodecTest {
    private final PayloadCodec codec = PayloadCodec.plain();

    @Test
    void leavesAPayloadWithASchemaIdUnchanged() {
        ByteBuffer payload = ByteBuffer.wrap(new byte[] {0, 0, 0, 0, 1, 2});
        PayloadDecoder decoder = codec.displayDecoder();

        assertThat(decoder.missingFor(payload, payload, List.of())).isEmpty();
        assertThat(decoder.decode(payload, List.of(), PayloadRole.VALUE))
                .isEqualTo(new DecodedPayload(payload, Optional.empty()));
    }

    @ParameterizedTest
    @EnumSource(names = {"AVRO", "PROTOBUF", "JSONSCHEMA"})
    void rejectsFormatsThatNeedASchema(EmbeddedFormat format) {
        assertThatThrownBy(() -> codec.formatDecoder(format))
                .isInstanceOf(RequestRejectedException.class)
                .hasMessageContaining("needs the schema registry");
        assertThat(codec.encode("orders", Map.of(), format, SchemaFields.NONE, List.of())
                        .cause())
                .isInstanceOf(RequestRejectedException.class)
                .hasMessageContaining("needs the schema registry");
    }
}
