package io.millrace.feature.mirror.source;

import io.millrace.common.TopicPartition;
import io.millrace.feature.mirror.compare.OffsetRange;
import io.millrace.feature.mirror.compare.RecordChecksum;
import io.millrace.feature.mirror.controller.SourceLeaderEpoch;
import io.millrace.feature.mirror.runtime.LogEndAndEpoch;
import io.millrace.feature.mirror.runtime.MirrorSource;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteGroup;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteOffset;
import io.millrace.feature.mirror.runtime.MirrorSource.RemoteTopic;
import io.millrace.feature.mirror.runtime.MirroredPartition;
import io.millrace.security.access.AclEntry;
import io.millrace.security.quota.QuotaChange;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.errors.SecurityDisabledException;

/**
 * A source cluster that speaks the Kafka protocol. Thread-safe because its components are. The fetch thread starts with
 * the first partition.
 */
final class KafkaSource implements MirrorSource {
    private final SourceAdmin admin;
    private final SourceGroups groups;
    private final SourceShareStates shares;
    private final SourceStream stream;
    private final String name;
    private final AtomicBoolean started = new AtomicBoolean();

    KafkaSource(Vertx vertx, SourceSettings settings, Consumer<SourceLeaderEpoch> terms) {
        SourceLogin login = new SourceLogin(vertx, settings);
        this.admin = new SourceAdmin(vertx, settings, login);
        this.groups = new SourceGroups(admin, settings.link().address());
        this.shares = new SourceShareStates(vertx, settings, admin);
        this.stream = new SourceStream(settings, login, terms);
        this.name = settings.link().name();
    }

    @Override
    public Future<List<RemoteTopic>> topics(Predicate<String> names) {
        return admin.topics(names);
    }

    @Override
    public Future<Set<String>> absent(List<String> topics) {
        return admin.absent(topics);
    }

    @Override
    public Future<Map<String, Long>> sizes(List<String> topics) {
        return admin.sizes(topics);
    }

    @Override
    public Future<List<RemoteGroup>> groups() {
        return groups.list();
    }

    @Override
    public Future<PerGroup<Map<TopicPartition, RemoteOffset>>> offsets(List<RemoteGroup> wanted) {
        return groups.offsets(wanted);
    }

    @Override
    public Future<Map<TopicPartition, ByteBuffer>> sharePages(String group, Map<TopicPartition, Long> fromOffsets) {
        return shares.pages(group, fromOffsets);
    }

    @Override
    public Future<PerGroup<Boolean>> active(List<RemoteGroup> wanted) {
        return groups.active(wanted);
    }

    @Override
    public Future<PerGroup<Map<String, String>>> groupConfigs(Predicate<String> names) {
        return groups.configs(names);
    }

    @Override
    public Future<List<String>> users() {
        return admin.users();
    }

    @Override
    public Future<List<AclEntry>> acls() {
        return admin.acls();
    }

    @Override
    public boolean hasNoAuthorizer(Throwable failure) {
        return failure.getCause() != null
                && SourceErrors.cause(failure.getCause()) instanceof SecurityDisabledException;
    }

    @Override
    public Future<List<QuotaChange>> quotas() {
        return admin.quotas();
    }

    @Override
    public Future<Map<TopicPartition, Long>> endOffsets(List<TopicPartition> partitions) {
        return admin.offsets(partitions, OffsetSpec.latest());
    }

    @Override
    public Future<Map<TopicPartition, Long>> lastStableOffsets(List<TopicPartition> partitions) {
        return admin.offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
    }

    @Override
    public Future<Map<TopicPartition, Long>> firstCommitted(Map<TopicPartition, OffsetRange> ranges) {
        return admin.firstCommitted(ranges);
    }

    @Override
    public Future<Map<TopicPartition, RemoteOffset>> failbackProgress() {
        return groups.failbackProgress();
    }

    @Override
    public Future<Map<TopicPartition, Long>> logStartOffsets(List<TopicPartition> partitions) {
        return admin.offsets(partitions, OffsetSpec.earliest());
    }

    @Override
    public Future<Map<TopicPartition, Integer>> leaderEpochs(List<TopicPartition> partitions) {
        return admin.leaderEpochs(partitions);
    }

    @Override
    public Future<Map<TopicPartition, List<RecordChecksum>>> checksums(Map<TopicPartition, OffsetRange> ranges) {
        return admin.checksums(ranges);
    }

    @Override
    public void setThrottle(boolean paused, long maxBytesPerSecond) {
        stream.setThrottle(paused, maxBytesPerSecond);
    }

    @Override
    public Future<Map<TopicPartition, Long>> divergenceOffsets(Map<TopicPartition, LogEndAndEpoch> here) {
        return admin.divergenceOffsets(here);
    }

    @Override
    public void startFetching(MirroredPartition partition) {
        stream.startFetching(partition);
        if (started.compareAndSet(false, true)) {
            Thread thread = new Thread(stream, "millrace-mirror-" + name);
            thread.setDaemon(true);
            thread.start();
        }
    }

    @Override
    public void stopFetching(MirroredPartition partition) {
        stream.stopFetching(partition);
    }

    @Override
    public boolean isClosed() {
        return admin.isClosed();
    }

    @Override
    public void close() {
        stream.close();
        admin.close();
        shares.close();
    }
}
