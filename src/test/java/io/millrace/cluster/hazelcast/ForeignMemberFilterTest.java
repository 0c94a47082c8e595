package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ForeignMemberFilterTest {
    private static final UUID OTHER = new UUID(2, 2);

    private final ForeignMemberFilter foreignMemberFilter = new ForeignMemberFilter();

    @Test
    void aWaitNamesTheOtherClusterAsLongAsItsNodeIsHere() {
        boolean counts = foreignMemberFilter.isSameCluster(2, OTHER, "theirs", "ours");

        assertThat(counts).isFalse();
        assertThat(foreignMemberFilter.waitReason("journals are needed", List.of(OTHER)))
                .contains("broker 2 has the data of cluster theirs", "cluster ours");
        assertThat(foreignMemberFilter.waitReason("", List.of(OTHER))).isEmpty();
        assertThat(foreignMemberFilter.waitReason("journals are needed", List.of()))
                .isEqualTo("journals are needed");
    }

    @Test
    void aNodeWithoutDataIsNoStranger() {
        assertThat(foreignMemberFilter.isSameCluster(2, OTHER, "", "ours")).isTrue();
        assertThat(foreignMemberFilter.isSameCluster(2, OTHER, "theirs", "")).isTrue();
        assertThat(foreignMemberFilter.waitReason("journals are needed", List.of(OTHER)))
                .isEqualTo("journals are needed");
    }
}
