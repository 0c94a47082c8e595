package io.millrace.coordinator.group.service;

import io.millrace.common.Outcome;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.DeletePartitionOffsets;
import io.millrace.coordinator.group.command.DeletePartitionOffsets.Deleted;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.offset.ParkedOffsets;
import io.millrace.coordinator.runtime.CoordinatorDirectory;
import io.millrace.coordinator.runtime.CoordinatorShard;
import io.millrace.metadata.DeletionImage;
import io.millrace.metadata.TopicRegistration;
import io.millrace.metadata.delta.MetadataDelta;
import io.millrace.metadata.runtime.ImageListener;
import io.vertx.core.Future;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the coordinators delete or {@link ParkedOffsets park} the committed offsets of deleted topics, and move those of restored
 * topics back. Offsets that remain because a coordinator is
 * unavailable are never returned for a new topic of the same name, and eventually expire. Owned by the image publisher,
 * which does not wait for it.
 */
public final class DeletedTopicOffsets implements ImageListener {
    private static final Logger log = LoggerFactory.getLogger(DeletedTopicOffsets.class);

    private final CoordinatorDirectory<GroupEvent> shards;

    public DeletedTopicOffsets(CoordinatorDirectory<GroupEvent> shards) {
        this.shards = shards;
    }

    @Override
    public Future<Void> onImage(MetadataDelta delta) {
        submit(Stream.concat(delta.deletedTopicsAndViews().stream(), delta.renamedTopics().stream())
                .flatMap(topic -> partitions(topic, topic.name())));
        DeletionImage before = delta.previous().deletions();
        DeletionImage now = delta.current().deletions();
        submit(now.restorableChangedSince(before).stream()
                .filter(id -> !now.restorable().containsKey(id))
                .flatMap(before::restorableWithViews)
                .flatMap(ended -> partitions(ended, ParkedOffsets.nameOf(ended.id()))));
        return Future.succeededFuture();
    }

    private void submit(Stream<Deleted> partitions) {
        List<Deleted> deleted = partitions.toList();
        if (!deleted.isEmpty()) {
            shards.all().forEach(shard -> deleteOffsets(shard, deleted));
        }
    }

    private static Stream<Deleted> partitions(TopicRegistration topic, String name) {
        return topic.partitions().stream()
                .map(partition -> new Deleted(topic.id(), new TopicPartition(name, partition.partition())));
    }

    private static void deleteOffsets(CoordinatorShard<GroupEvent> shard, List<Deleted> deleted) {
        shard.submitInternal(new DeletePartitionOffsets(deleted)).onSuccess(outcome -> {
            if (outcome instanceof Outcome.Refused<DeletePartitionOffsets.Reply> refused) {
                log.debug(
                        "{}: failed to remove the offsets of deleted topics. They stay hidden until they expire: {}",
                        shard.topicPartition(),
                        refused.error().message());
            }
        });
    }
}
