package io.millrace.kafka.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.kafka.protocol.DecodedRequest.TooLarge;
import io.millrace.testkit.KafkaApis;
import io.millrace.testkit.SampleRequests;
import io.millrace.testkit.SchemaRequests;
import io.millrace.testkit.WireClient;
import io.netty.buffer.Unpooled;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class RequestLimitsTest {
    private final RequestDecoder decoder = new RequestDecoder((key, version) -> true);

    @Test
    void requestWithTooManyFieldsKeepsItsFirstEntry() {
        var request = new DescribeProducersRequestData();
        request.topics()
                .add(new TopicRequest()
                        .setName("a")
                        .setPartitionIndexes(Collections.nCopies(RequestReadable.MAX_FIELDS, 7)));
        request.topics().add(new TopicRequest().setName("b"));
        byte[] frame = WireClient.frame(ApiKeys.DESCRIBE_PRODUCERS, 0, 42, request);

        var tooLarge = (TooLarge) decode(frame, frame.length, Optional.empty());

        assertThat(tooLarge.reason()).contains("1000000 fields");
        assertThat(tooLarge.excerpt().header().correlationId()).isEqualTo(42);
        assertThat(((DescribeProducersRequestData) tooLarge.excerpt().body().data()).topics())
                .containsExactly(new TopicRequest().setName("a").setPartitionIndexes(List.of(7)));
    }

    @Test
    void firstBytesOfAnyRequestAreEnoughForAnErrorResponse() {
        KafkaApis.servedByUs().forEach((key, versions) -> {
            for (int version = Math.max(versions.min(), key.oldestVersion()); version <= versions.max(); version++) {
                byte[] frame = WireClient.frame(key, version, 42, SampleRequests.of(key, version));

                DecodedRequest decoded = decode(frame, frame.length, Optional.of("too long"));

                assertThat(decoded).as("%s v%s", key, version).isInstanceOf(TooLarge.class);
                var excerpt = ((TooLarge) decoded).excerpt();
                assertThat(excerpt.header().correlationId()).isEqualTo(42);
                assertThat(excerpt.body().getErrorResponse(0, Errors.INVALID_REQUEST.exception()))
                        .as("%s v%s", key, version)
                        .isNotNull();
            }
        });
    }

    @Test
    void excerptMayEndAtAnyByte() {
        for (ApiKeys key : List.of(ApiKeys.FETCH, ApiKeys.JOIN_GROUP, ApiKeys.STREAMS_GROUP_HEARTBEAT)) {
            for (int version : new int[] {key.oldestVersion(), key.latestVersion()}) {
                byte[] frame = WireClient.frame(key, version, 42, SchemaRequests.colliding(key, version, 0, 2));
                for (int length = 12; length <= frame.length; length++) {
                    assertThat(decode(frame, length, Optional.of("too long")))
                            .as("%s bytes of %s v%s", length, key, version)
                            .isInstanceOf(TooLarge.class);
                }
            }
        }
    }

    private DecodedRequest decode(byte[] frame, int length, Optional<String> lengthViolation) {
        return decoder.decode(Unpooled.wrappedBuffer(frame, Integer.BYTES, length - Integer.BYTES), lengthViolation);
    }
}
