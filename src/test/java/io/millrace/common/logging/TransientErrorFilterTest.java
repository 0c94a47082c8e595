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
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransientErrorFilterTest {
    private static final String CONNECTION = "io.vertx.core.net.impl.ConnectionBase";
    private static final String CLUSTER_MANAGER = "io.vertx.spi.cluster.hazelcast.HazelcastClusterManager";
    private static final String MIGRATIONS = "com.hazelcast.internal.partition.InternalPartitionService";
    private static final String OPERATION = "com.hazelcast.internal.cluster.impl.operations.FetchMembersViewOp";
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
        assertThat(TransientErrorFilter.isTransient(
                        MIGRATIONS, "Received partition table from an unknown member!", null))
                .isTrue();
        assertThat(TransientErrorFilter.isTransient(
                        HAZELCAST, "[127.0.0.1]:5701 [dev] [5.7.0] Could not join cluster. Shutting down now!", null))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {HAZELCAST, CLUSTER_MANAGER, MIGRATIONS, OPERATION})
    void keepsHazelcastsOtherErrors(String logger) {
        assertThat(List.of(
                        inHazelcast(new OutOfMemoryError()),
                        inHazelcast(new NullPointerException()),
                        inHazelcast(new ConcurrentModificationException()),
                        inHazelcast(new IllegalStateException("Partition updates are diverged!")),
                        inHazelcast(new IllegalArgumentException("Invalid null cluster state")),
                        inHazelcast(new HazelcastException(inHazelcast(new OutOfMemoryError()))),
                        thrownIn(new NullPointerException(), "io.millrace.cluster.Listener", OPERATION),
                        thrownIn(new IllegalArgumentException(), OPERATION, "io.millrace.cluster.Caller"),
                        inHazelcast(new HazelcastException(new NullPointerException("of the broker"))),
                        inHazelcast(new HazelcastSerializationException("unknown class"))))
                .allSatisfy(thrown ->
                        assertThat(levelsOfError(logger, Level.ERROR, thrown)).containsExactly(Level.ERROR));
        assertThat(TransientErrorFilter.isTransient(logger, "Terminating socket acceptor thread...", null))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Caller is not master node!",
                "[127.0.0.1]:5701 requested our partition table but it's not the master known by migration system.",
                "This member is migration commit destination but most probably it's restarted and not the expected target.",
                "Migration operation is received before startup is completed."
            })
    void logsTheRejectedMigrationOfADepartedMemberAsAWarning(String message) {
        assertThat(levelsOfError(MIGRATIONS, Level.ERROR, new CompletionException(new IllegalStateException(message))))
                .containsExactly(Level.WARN);
        assertThat(levelsOfError(CLUSTER_MANAGER, Level.ERROR, new IllegalStateException(message)))
                .containsExactly(Level.ERROR);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[127.0.0.1]:5701 claims mastership but it is not a member!",
                "Cannot accept mastership claim of [127.0.0.1]:5701. [127.0.0.1]:5711 is already master.",
                "Not applying member update because member list doesn't contain us!"
            })
    void logsTheRejectedClaimOfARemovedMemberAsAWarning(String message) {
        assertThat(levelsOfError(OPERATION, Level.ERROR, new IllegalArgumentException(message)))
                .containsExactly(Level.WARN);
    }

    @Test
    void logsAScanOfQueryCachesThatDoNotExistYetAsAWarning() {
        Throwable early = thrownIn(
                new NullPointerException(), "com.hazelcast.map.impl.querycache.accumulator.AccumulatorScannerTask");

        assertThat(levelsOfError(HAZELCAST, Level.ERROR, early)).containsExactly(Level.WARN);
    }

    private static Throwable inHazelcast(Throwable thrown) {
        return thrownIn(thrown, OPERATION, "java.lang.Thread");
    }

    private static Throwable thrownIn(Throwable thrown, String... classes) {
        thrown.setStackTrace(Stream.of(classes)
                .map(name -> new StackTraceElement(name, "run", null, 1))
                .toArray(StackTraceElement[]::new));
        return thrown;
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
