package io.millrace.service.hosted;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.cluster.rpc.EventBusPeerCalls;
import io.millrace.common.Outcome;
import io.millrace.common.TopicId;
import io.millrace.common.TopicPartition;
import io.millrace.coordinator.group.command.GroupCommand;
import io.millrace.coordinator.group.command.ListGroups;
import io.millrace.coordinator.group.command.OffsetFetch;
import io.millrace.coordinator.group.service.GroupService;
import io.millrace.http.cluster.RoutedOffsets;
import io.millrace.metadata.ClusterState;
import io.millrace.partition.service.FetchIsolation;
import io.millrace.testkit.FakeDataServices;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class InitialOffsetsTest {
    /** Where every partition ends for {@link FakeDataServices}. */
    private static final long END = 7;

    private static final TopicIdPartition PLACE = new TopicIdPartition(new TopicId(1, 2), "orders", 0);

    private final Vertx vertx = Vertx.vertx();
    private final FakeDataServices data = new FakeDataServices();

    /** A group that has committed nothing. */
    private static final class NewGroup implements GroupService {
        @Override
        @SuppressWarnings("unchecked") // The one command that is sent here has this reply.
        public <R> Future<Outcome<R>> submit(String groupId, GroupCommand<R> command) {
            OffsetFetch.FetchedOffset none = new OffsetFetch.FetchedOffset(
                    new TopicPartition("orders", 0), OffsetFetch.NO_OFFSET, -1, "", Optional.empty());
            return Future.succeededFuture(Outcome.done((R) new OffsetFetch.Reply(List.of(none))));
        }

        @Override
        public Future<Outcome<ListGroups.Reply>> list(ListGroups command) {
            throw new UnsupportedOperationException("not asked here");
        }
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private InitialOffsets latest() {
        ConsumerSettings settings = new ConsumerSettings(
                new HostedConsumer.PollSettings("binary", 1),
                ConsumerSettings.OffsetReset.LATEST,
                true,
                1,
                FetchIsolation.HIGH_WATERMARK);
        RoutedOffsets offsets =
                new RoutedOffsets(data, () -> ClusterState.empty(1).image(), new EventBusPeerCalls(vertx, 1), 1);
        return new InitialOffsets("g", settings, new NewGroup(), offsets::find);
    }

    @Test
    void theNextCoordinatorBeginsAtTheEndsThatTheFormerOneFound() {
        InitialOffsets former = latest();
        boolean found = former.resolveEndOffsets(List.of(PLACE)).await();
        JsonArray note = former.snapshot();
        data.queries.clear();

        InitialOffsets next = latest();
        next.restore(note);

        assertThat(found).isTrue();
        assertThat(next.find(List.of(PLACE)).await()).isEqualTo(Map.of(PLACE, END));
        assertThat(data.queries).as("the end is not looked for again").isEmpty();
    }

    @Test
    void whatIsAstrayIsLookedForAnew() {
        InitialOffsets initialOffsets = latest();
        initialOffsets.resolveEndOffsets(List.of(PLACE)).await();

        initialOffsets.markOutOfRange(PLACE);

        assertThat(initialOffsets.endOffsets()).isEmpty();
        assertThat(initialOffsets.find(List.of(PLACE)).await()).isEqualTo(Map.of(PLACE, END));
        assertThat(data.queries).hasSize(2);
    }
}
