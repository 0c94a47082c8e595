package io.millrace.http.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.TopicId;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.partition.service.OffsetService.OffsetQuery;
import io.millrace.partition.service.PartitionRef;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OffsetLookupRpcTest {
    private static final PartitionRef PARTITION = new PartitionRef(new TopicId(1, 2), "orders", 3, -1);

    static List<OffsetQuery> routedQueries() {
        return List.of(
                new OffsetQuery.Earliest(),
                new OffsetQuery.EarliestLocal(),
                new OffsetQuery.EarliestReadable(7),
                new OffsetQuery.Latest(FetchIsolation.HIGH_WATERMARK),
                new OffsetQuery.Latest(FetchIsolation.LAST_STABLE_OFFSET),
                new OffsetQuery.MaxTimestamp(FetchIsolation.LAST_STABLE_OFFSET),
                new OffsetQuery.AtTimestamp(9, FetchIsolation.LAST_STABLE_OFFSET));
    }

    @ParameterizedTest
    @MethodSource("routedQueries")
    void theLeaderReceivesTheSameQuery(OffsetQuery query) throws IOException {
        assertThat(send(query)).isEqualTo(new OffsetLookupRpc(PARTITION, query));
    }

    @Test
    void aQueryWithoutAnEncodingIsRejected() {
        assertThatThrownBy(() -> send(new OffsetQuery.LatestTiered())).hasMessageContaining("cannot be sent");
    }

    private static OffsetLookupRpc send(OffsetQuery query) throws IOException {
        return OffsetLookupRpc.KIND.decodeRequest(
                OffsetLookupRpc.KIND.encodeRequest(new OffsetLookupRpc(PARTITION, query)));
    }
}
