package io.millrace.monitoring.clients;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.ManualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ClientTableTest {
    private static final long MAX_BYTES = 20_000;

    private final ManualClock clock = new ManualClock(1_000);
    private final ClientTable table = new ClientTable(MAX_BYTES, clock);

    private static ClientKey key(String id) {
        return new ClientKey(id, "User:ann", "10.0.0.1", "PLAINTEXT", "librdkafka", "2.0.2");
    }

    private ClientRegistry.Listing list() {
        return table.list(topic -> Optional.of(topic.toString()));
    }

    @Test
    void shortLivedClientsEvictOnlyDisconnectedOnes() {
        table.connect(key("steady"));

        for (int i = 0; i < 100_000; i++) {
            table.disconnect(requireNonNull(table.connect(key("job-" + i))));
        }

        assertThat(list().clients())
                .extracting(client -> client.key().clientId())
                .contains("steady", "job-99999")
                .hasSizeLessThan(30);
        assertThat(list().truncated()).isFalse();
    }

    @Test
    void expiredClientsAreEvictedWithoutAListing() {
        table.disconnect(requireNonNull(table.connect(key("job-1"))));
        long oneClientBytes = table.usedBytes();
        clock.advanceMs(ClientTable.RETENTION_MS + 1);

        table.connect(key("job-2"));

        assertThat(table.usedBytes()).isEqualTo(oneClientBytes);
    }

    @Test
    void aClientWithManyTopicsLeavesSpaceForOthers() {
        ClientActivity greedy = requireNonNull(table.connect(key("greedy")));

        for (int i = 0; i < 10_000; i++) {
            greedy.onProduce("topic-" + i, 1);
        }

        assertThat(table.connect(key("other"))).isNotNull();
        assertThat(list().truncated()).isTrue();
    }

    @Test
    void staysWithinItsLimitAndReleasesEverything() {
        Random random = new Random(1);
        List<ClientActivity> open = new ArrayList<>();
        List<ClientActivity> all = new ArrayList<>();

        for (int i = 0; i < 20_000; i++) {
            ClientActivity client = table.connect(key("c" + random.nextInt(100)));
            if (client != null) {
                open.add(client);
                all.add(client);
            }
            // Includes requests that complete after their client was disconnected or evicted.
            all.get(Math.max(0, all.size() - 1 - random.nextInt(40))).onFetch("t" + random.nextInt(50), 1);
            while (!open.isEmpty() && random.nextBoolean()) {
                table.disconnect(open.remove(random.nextInt(open.size())));
            }
            assertThat(table.usedBytes()).isLessThanOrEqualTo(MAX_BYTES);
        }

        assertThat(list().clients().stream()
                        .mapToInt(ClientSnapshot::connections)
                        .sum())
                .isEqualTo(open.size());
        open.forEach(table::disconnect);
        clock.advanceMs(ClientTable.RETENTION_MS + 1);
        assertThat(list().clients()).isEmpty();
        assertThat(table.usedBytes()).isZero();
    }
}
