package io.millrace.metadata.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.TopicId;
import io.millrace.metadata.ClusterState;
import io.millrace.metadata.MetadataChange;
import io.millrace.metadata.MetadataChange.MirrorLinked;
import io.millrace.metadata.MetadataChange.MirrorTopicChanged;
import io.millrace.metadata.MetadataChange.MirrorUnlinked;
import io.millrace.metadata.MirrorTopic;
import io.millrace.metadata.mirror.MirrorLink;
import io.millrace.metadata.mirror.MirrorOptions;
import io.millrace.metadata.mirror.NameFilter;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MirrorJournalTest {
    private static MetadataChange copy(MetadataChange change) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            MetadataChangeCodec.write(new DataOutputStream(bytes), change);
            return MetadataChangeCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    @Test
    void linksAndWhatCameByThemComeBackFromTheJournal() {
        MirrorLink link = new MirrorLink(
                "west",
                Map.of("bootstrap.servers", "west:9092"),
                new NameFilter(List.of("orders*"), List.of("*.old")),
                NameFilter.ALL,
                3 * MirrorLink.PRODUCER_ID_RANGE_SIZE);
        MirrorLink other = new MirrorLink("east", Map.of(), NameFilter.ALL, NameFilter.ALL, 0);
        List<MetadataChange> changes = List.of(
                new MirrorLinked(link),
                new MirrorLinked(other),
                new MirrorLinked(new MirrorLink(
                        "north",
                        Map.of(),
                        NameFilter.ALL,
                        NameFilter.ALL,
                        0,
                        new MirrorOptions(
                                true,
                                1_000,
                                true,
                                Set.of(new AclEntry(
                                        new ResourcePattern(ResourceKind.TOPIC, "pay", true),
                                        "User:ann",
                                        "*",
                                        Operation.READ,
                                        true))))),
                new MirrorTopicChanged(new TopicId(1, 1), new MirrorTopic("west", true)),
                new MirrorTopicChanged(new TopicId(2, 2), new MirrorTopic("west", false)),
                new MirrorUnlinked("east"));
        ClusterState state = ClusterState.empty(1).apply(changes);

        ClusterState read = ClusterState.empty(1)
                .apply(changes.stream().map(MirrorJournalTest::copy).toList());
        ClusterState fromSnapshot = ClusterState.empty(1)
                .apply(state.toChanges().stream().map(MirrorJournalTest::copy).toList());

        assertThat(read).isEqualTo(state);
        assertThat(fromSnapshot.image().mirrors()).isEqualTo(state.image().mirrors());
        assertThat(fromSnapshot.nextProducerId()).isEqualTo(3 * MirrorLink.PRODUCER_ID_RANGE_SIZE);
    }
}
