package io.millrace.coordinator.group;

import io.millrace.coordinator.CoordinatorDriver;
import io.millrace.coordinator.CoordinatorHeap;
import io.millrace.coordinator.EncodedEvent;
import io.millrace.coordinator.Framing;
import io.millrace.coordinator.TestHeap;
import io.millrace.coordinator.group.command.VerifyTransaction;
import io.millrace.coordinator.group.common.ConsumerTimings;
import io.millrace.coordinator.group.common.GroupSettings;
import io.millrace.coordinator.group.common.ShareTimings;
import io.millrace.coordinator.group.common.StreamsGroupConfig;
import io.millrace.coordinator.group.common.StreamsSettings;
import io.millrace.coordinator.group.common.TopicCatalog;
import io.millrace.coordinator.group.event.GroupEvent;
import io.millrace.coordinator.group.event.GroupEventCodec;
import java.util.Random;

/** A coordinator of groups that is run by hand. Owned by one test. */
final class GroupDriver extends CoordinatorDriver<GroupEvent, GroupCoordinator> {
    static final int SESSION_TIMEOUT_MS = 45_000;

    private static final int HEARTBEAT_INTERVAL_MS = 5_000;
    private static final GroupEventCodec CODEC = new GroupEventCodec();

    GroupDriver(GroupSettings settings, TopicCatalog topics, Random random) {
        this(settings, ConsumerTimings.fixed(SESSION_TIMEOUT_MS, HEARTBEAT_INTERVAL_MS), topics, random);
    }

    GroupDriver(GroupSettings settings, ConsumerTimings timings, TopicCatalog topics, Random random) {
        this(settings, timings, group -> StreamsGroupConfig.DEFAULTS, topics, random);
    }

    GroupDriver(
            GroupSettings settings,
            ConsumerTimings timings,
            StreamsSettings streams,
            TopicCatalog topics,
            Random random) {
        this(settings, timings, streams, topics, random, TestHeap.unlimited());
    }

    GroupDriver(TopicCatalog topics, CoordinatorHeap heap) {
        this(
                GroupSettings.DEFAULTS,
                ConsumerTimings.fixed(SESSION_TIMEOUT_MS, HEARTBEAT_INTERVAL_MS, 1_000),
                group -> StreamsGroupConfig.DEFAULTS,
                topics,
                new Random(1),
                heap);
    }

    private GroupDriver(
            GroupSettings settings,
            ConsumerTimings timings,
            StreamsSettings streams,
            TopicCatalog topics,
            Random random,
            CoordinatorHeap heap) {
        super(
                () -> new GroupCoordinator(
                        settings,
                        timings,
                        ShareTimings.fixed(SESSION_TIMEOUT_MS, HEARTBEAT_INTERVAL_MS, 1_000),
                        streams,
                        topics,
                        random,
                        heap),
                GroupDriver::throughTheLog);
    }

    private static GroupEvent throughTheLog(GroupEvent event) {
        Framing framing = CODEC.framing(event);
        if (framing instanceof Framing.EndOfTransaction end) {
            return CODEC.decode(end).orElseThrow();
        }
        EncodedEvent encoded = CODEC.encode(event);
        return framing instanceof Framing.InTransaction transaction
                ? CODEC.decode(transaction, encoded.key(), encoded.value()).orElseThrow()
                : CODEC.decode(encoded.key(), encoded.value()).orElseThrow();
    }

    /** Takes the oldest thing that the machine wants to know of a coordinator of transactions. */
    VerifyTransaction nextQuestion() {
        return (VerifyTransaction) effects().remove();
    }
}
