package io.millrace.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.KafkaApis;
import io.millrace.testkit.Seeds;
import io.millrace.testkit.WireClient;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.ConsumerGroupHeartbeatRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Whatever somebody asks over Kafka's protocol, the answer does not tell what is hidden, and nothing hidden changes. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class KafkaWorldsTest {
    private static final int SPITEFUL = Integer.getInteger("spite", 5);

    /** The order in which a client would use them; all others may come at any time. */
    private static final List<ApiKeys> IN_ORDER = List.of(
            ApiKeys.CREATE_TOPICS,
            ApiKeys.INIT_PRODUCER_ID,
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.ADD_OFFSETS_TO_TXN,
            ApiKeys.TXN_OFFSET_COMMIT,
            ApiKeys.END_TXN,
            ApiKeys.JOIN_GROUP,
            ApiKeys.JOIN_GROUP,
            ApiKeys.SYNC_GROUP,
            ApiKeys.HEARTBEAT,
            ApiKeys.LEAVE_GROUP,
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            ApiKeys.PRODUCE, // So that there is something to share.
            ApiKeys.SHARE_GROUP_HEARTBEAT,
            ApiKeys.SHARE_FETCH,
            ApiKeys.SHARE_ACKNOWLEDGE,
            ApiKeys.STREAMS_GROUP_HEARTBEAT,
            ApiKeys.CREATE_DELEGATION_TOKEN,
            ApiKeys.RENEW_DELEGATION_TOKEN,
            ApiKeys.DESCRIBE_DELEGATION_TOKEN,
            ApiKeys.EXPIRE_DELEGATION_TOKEN,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.DELETE_RECORDS,
            ApiKeys.DELETE_TOPICS);

    /** They are about the cluster as a whole, to which the caller has no right. */
    private static final Set<ApiKeys> FOR_OPERATORS = EnumSet.of(
            ApiKeys.WRITE_TXN_MARKERS,
            ApiKeys.DESCRIBE_ACLS,
            ApiKeys.CREATE_ACLS,
            ApiKeys.DELETE_ACLS,
            ApiKeys.ALTER_REPLICA_LOG_DIRS,
            ApiKeys.ELECT_LEADERS,
            ApiKeys.ALTER_PARTITION_REASSIGNMENTS,
            ApiKeys.LIST_PARTITION_REASSIGNMENTS,
            ApiKeys.DESCRIBE_CLIENT_QUOTAS,
            ApiKeys.ALTER_CLIENT_QUOTAS,
            ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
            ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
            ApiKeys.DESCRIBE_QUORUM,
            ApiKeys.UPDATE_FEATURES,
            ApiKeys.UNREGISTER_BROKER,
            ApiKeys.LIST_CONFIG_RESOURCES,
            ApiKeys.PUSH_TELEMETRY); // Nobody wants figures of clients here.

    private final Furnishing furnishing = new Furnishing();
    private final World full;
    private final World bare;
    private final Answers answers = new Answers();
    private final Map<ApiKeys, KafkaApis.Versions> served = KafkaApis.servedByNodes();
    private final Set<ApiKeys> successes = EnumSet.noneOf(ApiKeys.class);
    private final List<String> findings = new ArrayList<>();

    KafkaWorldsTest(@TempDir Path home) throws Exception {
        full = new World(home.resolve("full"));
        bare = new World(home.resolve("bare"));
        furnishing.apart(full, bare);
        // Somebody may know these ids from a time when the topics could be seen.
        for (String topic : Hidden.TOPICS) {
            bare.knows(topic, full.idOf(topic));
            answers.sameInBoth("topic_id", full.idOf(topic));
        }
        // Kafka lists versions that it only tells to be too old.
        served.replaceAll((key, versions) -> new KafkaApis.Versions(
                Math.max(versions.min(), key.messageType.lowestSupportedVersion()), versions.max()));
        served.keySet().removeAll(Set.of(ApiKeys.SASL_HANDSHAKE, ApiKeys.SASL_AUTHENTICATE)); // The callers logged in.
    }

    @AfterAll
    void stop() {
        furnishing.close();
        full.close();
        bare.close();
    }

    @Test
    void answersDoNotTellWhatIsHidden() throws Exception {
        Random random = Seeds.random("KafkaWorldsTest", 0);
        List<ApiKeys> keys = new ArrayList<>(IN_ORDER);
        keys.retainAll(served.keySet());
        served.keySet().stream().filter(key -> !IN_ORDER.contains(key)).forEach(keys::add);
        int versions =
                served.values().stream().mapToInt(KafkaApis.Versions::max).max().orElseThrow();

        Map<String, String> before = Untouched.in(full);
        Map<String, String> beforeInBare = Untouched.in(bare);
        for (int round = 0; round <= versions; round++) {
            furnishing.restore(full, true);
            furnishing.restore(bare, false);
            for (String topic : Furnishing.OWN) {
                answers.areOne("topic_id", full.idOf(topic), bare.idOf(topic));
            }
            full.heard().clear();
            bare.heard().clear();
            for (ApiKeys key : keys) {
                KafkaApis.Versions its = served.get(key);
                if (round <= its.max() || IN_ORDER.contains(key)) { // Later ones need what these make.
                    ask(key, Math.max(its.min(), Math.min(round, its.max())), Optional.empty());
                }
            }
            for (ApiKeys key : keys) {
                if (round >= served.get(key).min() && round <= served.get(key).max()) {
                    for (int i = 0; i < SPITEFUL; i++) {
                        ask(key, round, Optional.of(random.nextLong()));
                    }
                }
            }
        }

        assertThat(Untouched.in(full)).isEqualTo(before);
        assertThat(Untouched.in(bare)).isEqualTo(beforeInBare);
        Set<ApiKeys> never = EnumSet.copyOf(served.keySet());
        never.removeAll(successes);
        assertThat(never).as("what the caller never got done").isEqualTo(FOR_OPERATORS);
        assertThat(findings).isEmpty();
    }

    /** Sends the same request to both, with the ids of each. */
    private void ask(ApiKeys key, int version, Optional<Long> seed) {
        Struct inFull = request(full, key, version, seed);
        Struct inBare = request(bare, key, version, seed);
        Supplier<List<Optional<Struct>>> send =
                () -> List.of(answer(full, key, version, inFull), answer(bare, key, version, inBare));
        List<Optional<Struct>> both = key == ApiKeys.SHARE_GROUP_HEARTBEAT
                ? Await.until(
                        "the member has one epoch", Await.PATIENCE, send::get, KafkaWorldsTest::haveOneMemberEpoch)
                : send.get();
        Optional<Struct> one = both.getFirst();
        Optional<Struct> other = both.getLast();

        List<String> differences = one.isPresent() && other.isPresent()
                ? answers.differences(key, one.get(), other.get())
                : one.isPresent() == other.isPresent() ? List.of() : List.of("only one hung up");
        differences = differences.stream()
                .filter(difference -> !isAsInKafka(key, version, difference))
                .toList();
        if (!differences.isEmpty()) {
            findings.add("%s v%s %s%n   asked %s%n   heard %s%n   and   %s"
                    .formatted(key, version, differences, inFull, one, other));
        }
        if (one.isPresent() && ErrorNumbers.in(one.get()).contains(Errors.UNKNOWN_SERVER_ERROR.code())) {
            findings.add("%s v%s is answered with an error of the node%n   asked %s".formatted(key, version, inFull));
        }
        if (key == ApiKeys.JOIN_GROUP && seed.isPresent()) {
            leave(inFull.getString("group_id"));
        }
        if (key == ApiKeys.CONSUMER_GROUP_HEARTBEAT && seed.isPresent()) {
            leave(full, version, inFull);
            leave(bare, version, inBare);
        }
        if (seed.isEmpty() && one.isPresent() && ErrorNumbers.in(one.get()).equals(Set.of((short) 0))) {
            successes.add(key);
        }
    }

    /** A coordinator initializes partitions in the background and then raises the epoch, which one world may do first. */
    private static boolean haveOneMemberEpoch(List<Optional<Struct>> heartbeats) {
        return heartbeats.stream()
                        .flatMap(Optional::stream)
                        .map(heartbeat -> heartbeat.getInt("member_epoch"))
                        .distinct()
                        .count()
                <= 1;
    }

    /**
     * Where Kafka tells more, and clients rely on it. A producer whose right was taken away is told so although it may not see the topic any
     * more: on hearing that the id is unknown it would try again for two minutes (delivery.timeout.ms).
     */
    private static boolean isAsInKafka(ApiKeys key, int version, String difference) {
        return key == ApiKeys.PRODUCE
                && version >= 13
                && (difference.endsWith(".error_code: 29 and 100") || difference.contains(".error_message: "));
    }

    /** The next one that joins would wait for this one. */
    private void leave(String group) {
        for (World world : List.of(full, bare)) {
            Object member = world.heard().get(ApiKeys.JOIN_GROUP + ".member_id");
            Struct request = new Struct(ApiKeys.LEAVE_GROUP.messageType.requestSchemas()[0])
                    .set("group_id", group)
                    .set("member_id", member);
            answer(world, ApiKeys.LEAVE_GROUP, 0, request);
        }
    }

    /** A group with members would not take the positions that the next round begins with. */
    private static void leave(World world, int version, Struct joined) {
        Object member = world.heard().get(ApiKeys.CONSUMER_GROUP_HEARTBEAT + ".member_id");
        if (member != null) {
            joined.set("member_id", member).set("member_epoch", ConsumerGroupHeartbeatRequest.LEAVE_GROUP_MEMBER_EPOCH);
            answer(world, ApiKeys.CONSUMER_GROUP_HEARTBEAT, version, joined);
        }
    }

    private static Struct request(World world, ApiKeys key, int version, Optional<Long> seed) {
        Struct request = CallerRequests.of(world, key, version);
        seed.ifPresent(number -> Spite.change(world, key, request, new Random(number)));
        return request;
    }

    /** Empty when the node closed the connection instead. */
    private static Optional<Struct> answer(World world, ApiKeys key, int version, Struct request) {
        ByteBuffer body = ByteBuffer.allocate(request.sizeOf());
        request.writeTo(body);
        WireClient caller = world.caller();
        try {
            ByteBuffer frame = ByteBuffer.wrap(
                    caller.send(WireClient.frame(key, version, 1, body.array())).receiveFrame());
            frame.position(key.responseHeaderVersion((short) version) == 0 ? 4 : 5);
            Struct answer = key.messageType.responseSchemas()[version].read(frame);
            for (BoundField field : answer.schema().fields()) {
                world.heard().put(key + "." + field.def.name, answer.get(field));
            }
            return Optional.of(answer);
        } catch (UncheckedIOException closed) {
            if (closed.getCause() instanceof SocketTimeoutException) {
                throw new AssertionError(key + " v" + version + " was never answered: " + request, closed);
            }
            world.hungUp();
            return Optional.empty();
        }
    }
}
