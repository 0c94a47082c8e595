package io.millrace.common.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.MemberLeftException;
import com.hazelcast.core.OperationTimeoutException;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.spi.exception.ResponseAlreadySentException;
import com.hazelcast.spi.exception.TargetDisconnectedException;
import com.hazelcast.spi.exception.TargetNotMemberException;
import java.io.IOException;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransientErrorFilterTest {
    private static final String CONNECTION = "io.vertx.core.net.impl.ConnectionBase";
    private static final String CLUSTER_MANAGER = "io.vertx.spi.cluster.hazelcast.HazelcastClusterManager";
    private static final String MIGRATIONS = "com.hazelcast.internal.partition.InternalPartitionService";
    private static final String HAZELCAST = "com.hazelcast.internal.cluster.ClusterService";

    @Test
    void logsLostConnectionsAndDepartedMembersAsWarnings() {
        assertThat(levelsOfError(CONNECTION, Level.INFO, new IOException("Broken pipe")))
                .containsExactly(Level.WARN);
        assertThat(levelsOfError(HAZELCAST, Level.ERROR, new MemberLeftException("member left")))
                .containsExactly(Level.WARN);
    }

    @Test
    void logsCallsThatAKilledPeerOrAStopEndsAsWarnings() {
        assertThat(List.of(
                        new CompletionException(new TargetNotMemberException("left")),
                        new HazelcastException(new SocketException("Connection reset")),
                        new HazelcastInstanceNotActiveException(),
                        new OperationTimeoutException("no heartbeat"),
                        new TargetDisconnectedException("closed"),
                        new ResponseAlreadySentException("already received"),
                        new RejectedExecutionException()))
                .allSatisfy(thrown -> assertThat(levelsOfError(CLUSTER_MANAGER, Level.ERROR, thrown))
                        .containsExactly(Level.WARN));
        assertThat(levelsOfError(MIGRATIONS, Level.ERROR, new IllegalStateException("Caller is not master node!")))
                .containsExactly(Level.WARN);
        assertThat(TransientErrorFilter.isTransient(
                        HAZELCAST, "[127.0.0.1]:5701 [dev] [5.7.0] Could not join cluster. Shutting down now!", null))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {HAZELCAST, CLUSTER_MANAGER, MIGRATIONS})
    void keepsHazelcastsOtherErrors(String logger) {
        assertThat(List.of(
                        new OutOfMemoryError(),
                        new NullPointerException(),
                        new HazelcastSerializationException(new ClassNotFoundException())))
                .allSatisfy(thrown ->
                        assertThat(levelsOfError(logger, Level.ERROR, thrown)).containsExactly(Level.ERROR));
        assertThat(TransientErrorFilter.isTransient(HAZELCAST, "Terminating socket acceptor thread...", null))
                .isFalse();
    }

    @Test
    void logsAScanOfQueryCachesThatDoNotExistYetAsAWarning() {
        NullPointerException early = new NullPointerException();
        early.setStackTrace(new StackTraceElement[] {
            new StackTraceElement(
                    "com.hazelcast.map.impl.querycache.accumulator.AccumulatorScannerTask", "run", null, 1)
        });

        assertThat(levelsOfError(HAZELCAST, Level.ERROR, early)).containsExactly(Level.WARN);
    }

    @Test
    void logsTheClaimOfARemovedMemberAsAWarning() {
        assertThat(levelsOfError(
                        "com.hazelcast.internal.cluster.impl.operations.FetchMembersViewOp",
                        Level.ERROR,
                        new IllegalArgumentException("claims mastership but it is not a member!")))
                .containsExactly(Level.WARN);
    }

    @Test
    void keepsOtherErrors() {
        assertThat(levelsOfError(CONNECTION, Level.INFO, new IllegalStateException("bug")))
                .containsExactly(Level.ERROR);
        assertThat(levelsOfError("io.millrace.log.LogManager", Level.INFO, new IOException("disk failed")))
                .containsExactly(Level.ERROR);
    }

    @Test
    void logsNothingForALoggerThatIsOff() {
        assertThat(levelsOfError(HAZELCAST, Level.OFF, new IOException("Broken pipe")))
                .isEmpty();
    }

    private static List<Level> levelsOfError(String name, Level enabled, Throwable thrown) {
        LoggerContext context = new LoggerContext();
        context.addTurboFilter(new TransientErrorFilter());
        ListAppender<ILoggingEvent> events = new ListAppender<>();
        events.start();
        Logger logger = context.getLogger(name);
        logger.setLevel(enabled);
        logger.addAppender(events);

        logger.error("failed", thrown);

        return events.list.stream().map(ILoggingEvent::getLevel).toList();
    }
}
