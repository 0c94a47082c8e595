package io.millrace.feature.schemas.type;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.log.record.SchemaTag;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class WireFormatTest {
    private static final UUID GUID = UUID.fromString("6ba7b810-9dad-11d1-80b4-00c04fd430c8");

    @Test
    void idStandsInFrontOfThePayload() {
        ByteBuffer value = ByteBuffer.wrap(WireFormat.withId(258, new byte[] {7, 8}));

        FramedPayload framed = WireFormat.read(value, null).orElseThrow();

        assertThat(framed.tag()).isEqualTo(new SchemaTag.Id(258));
        assertThat(framed.payload()).isEqualTo(ByteBuffer.wrap(new byte[] {7, 8}));
        assertThat(value.position()).isZero();
    }

    @Test
    void guidInAHeaderGoesBeforeWhatLooksLikeAnId() {
        ByteBuffer header = ByteBuffer.allocate(18)
                .put((byte) 1)
                .putLong(GUID.getMostSignificantBits())
                .putLong(GUID.getLeastSignificantBits())
                .put((byte) 2)
                .flip();
        ByteBuffer value = ByteBuffer.wrap(WireFormat.withId(258, new byte[] {7, 8}));

        FramedPayload framed = WireFormat.read(value, header).orElseThrow();

        assertThat(framed.tag()).isEqualTo(new SchemaTag.Guid(GUID));
        assertThat(framed.headerIndexes()).isEqualTo(ByteBuffer.wrap(new byte[] {2}));
        assertThat(framed.payload()).isEqualTo(value);
    }

    @Test
    void otherBytesNameNoSchema() {
        assertThat(WireFormat.read(null, null)).isEmpty();
        assertThat(WireFormat.read(ByteBuffer.wrap(new byte[] {0, 0, 0, 1}), null))
                .isEmpty();
        assertThat(WireFormat.read(ByteBuffer.wrap("{\"a\": 1}".getBytes(StandardCharsets.UTF_8)), null))
                .isEmpty();
        assertThat(WireFormat.read(ByteBuffer.wrap(new byte[] {1, 2, 3, 4, 5, 6}), ByteBuffer.wrap(new byte[] {9})))
                .isEmpty();
    }
}
