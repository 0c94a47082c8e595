package io.millrace.metadata.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange.ClusterIdSet;
import io.millrace.metadata.MetadataChange.TierChanged;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.RemoteLogRange;
import io.millrace.metadata.TopicRegistration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataBackupCodecTest {
    private static final TopicId ID = TopicId.random(new Random(1));
    private static final ClusterState STATE = ClusterState.empty(1)
            .apply(List.of(
                    new ClusterIdSet("cluster"),
                    new TopicCreated(new TopicRegistration(
                            ID,
                            "orders",
                            Map.of("remote.storage.enable", "true"),
                            List.of(new PartitionRegistration(0, 1, 4, 0, List.of(1), List.of(1))))),
                    new TierChanged(ID, 0, Optional.of(new RemoteLogRange(4, 1, 2, 0, 10, 4, 100, 1)))))
            .withVersion(77);

    @Test
    void aNodeGoesOnFromTheCopy(@TempDir Path directory) throws IOException {
        ClusterState copy = MetadataBackupCodec.of(MetadataBackupCodec.toBytes(STATE));

        MetadataBackupCodec.initializeLog(directory, copy);

        try (StandaloneClusterStore store = StandaloneClusterStore.open(directory, 1)) {
            assertThat(store.state()).isEqualTo(STATE);
        }
    }

    @Test
    void refusesACopyThatIsCut() throws IOException {
        byte[] whole = MetadataBackupCodec.toBytes(STATE);

        for (int length = 1; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> MetadataBackupCodec.of(cut)).hasMessageContaining("corrupt at byte 0");
        }
    }
}
