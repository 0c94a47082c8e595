package io.millrace.coordinator.group.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.PartitionChanged;
import io.millrace.metadata.MetadataChange.PartitionsAdded;
import io.millrace.metadata.MetadataChange.TopicCreated;
import io.millrace.metadata.MetadataChange.TopicDeleted;
import io.millrace.metadata.PartitionRegistration;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ImageTopicCatalogTest {
    private static final TopicId ID = new TopicId(1, 1);

    private final ImageTopicCatalog catalog = new ImageTopicCatalog();
    private ClusterState state = ClusterState.empty(1);

    @Test
    void theVersionAdvancesOnlyForChangesThatAffectSubscriptions() {
        TopicDeleted deleted = new TopicDeleted(ID, List.of());

        assertThat(advances(created("a"))).as("created").isTrue();
        assertThat(advances(new PartitionChanged(ID, partition(0).withIsr(List.of(1)))))
                .as("ISR changed")
                .isFalse();
        assertThat(advances(deleted, created("b")))
                .as("restored under another name")
                .isTrue();
        assertThat(advances(new PartitionsAdded(ID, List.of(partition(1)))))
                .as("expanded")
                .isTrue();
        assertThat(advances(deleted)).as("deleted").isTrue();
    }

    private boolean advances(MetadataChange... changes) {
        long version = catalog.version();
        ClusterState before = state;
        state = state.apply(List.of(changes));
        catalog.onImage(MetadataDelta.between(before.image(), state.image())).await();
        return catalog.version() > version;
    }

    private static MetadataChange created(String name) {
        return new TopicCreated(new TopicRegistration(ID, name, Map.of(), List.of(partition(0))));
    }

    private static PartitionRegistration partition(int index) {
        return new PartitionRegistration(index, 1, 0, 0, List.of(1, 2), List.of(1, 2));
    }
}
