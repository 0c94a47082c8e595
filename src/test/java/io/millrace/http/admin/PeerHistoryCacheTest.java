package io.millrace.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeerHistoryCacheTest {
    @Test
    void thePastOfEachNodeIsKeptByTwoOthers() {
        List<Integer> nodes = List.of(1, 2, 3, 4, 5);

        assertThat(PeerHistoryCache.neighbours(nodes, 3)).containsExactly(2, 1);
        assertThat(PeerHistoryCache.neighbours(nodes, 1)).containsExactly(5, 4);
        for (int kept : nodes) {
            assertThat(IntStream.rangeClosed(1, 5)
                            .filter(node ->
                                    PeerHistoryCache.neighbours(nodes, node).contains(kept))
                            .count())
                    .isEqualTo(2);
        }
    }
}
