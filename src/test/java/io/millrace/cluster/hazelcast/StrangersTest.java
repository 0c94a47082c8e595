package io.millrace.cluster.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StrangersTest {
    private static final UUID OTHER = new UUID(2, 2);

    private final Strangers strangers = new Strangers();

    @Test
    void aWaitNamesTheOtherClusterAsLongAsItsNodeIsHere() {
        boolean counts = strangers.isOfThisCluster(2, OTHER, "theirs", "ours");

        assertThat(counts).isFalse();
        assertThat(strangers.obstacle("journals are needed", List.of(OTHER)))
                .contains("broker 2 has the data of cluster theirs", "cluster ours");
        assertThat(strangers.obstacle("", List.of(OTHER))).isEmpty();
        assertThat(strangers.obstacle("journals are needed", List.of())).isEqualTo("journals are needed");
    }

    @Test
    void aNodeWithoutDataIsNoStranger() {
        assertThat(strangers.isOfThisCluster(2, OTHER, "", "ours")).isTrue();
        assertThat(strangers.isOfThisCluster(2, OTHER, "theirs", "")).isTrue();
        assertThat(strangers.obstacle("journals are needed", List.of(OTHER))).isEqualTo("journals are needed");
    }
}
