package io.millrace.security.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.millrace.common.config.BrokerConfig;
import io.millrace.common.metrics.Exposition;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class AuditLogTest {
    private static final BrokerConfig CONFIG =
            BrokerConfig.defaults().with("audit.to", "File").with("audit.events", "Management, produce,authenticate");
    private static final AuditedApi CREATE = new AuditedApi(
            AuditKind.MANAGEMENT, Activity.CREATED, "CreateTopics", Operation.CREATE, ResourceKind.TOPIC);
    private static final AuditedApi PRODUCE =
            new AuditedApi(AuditKind.PRODUCE, Activity.UPDATED, "Produce", Operation.WRITE, ResourceKind.TOPIC);
    private static final AuditedApi FETCH =
            new AuditedApi(AuditKind.CONSUME, Activity.READ, "Fetch", Operation.READ, ResourceKind.TOPIC);

    private final ManualClock clock = new ManualClock(1_000_000);

    private AuditLog trail(BrokerConfig config) {
        return new AuditLog(config.audit(), 7, "1", clock);
    }

    private static AuditedCaller who(String user, String address) {
        return new AuditedCaller(new Caller("User:" + user, address), "PLAINTEXT", false, "client");
    }

    private static List<JsonNode> events(AuditLog trail) throws IOException {
        AuditEventQueue auditEventQueue = trail.fileQueue().orElseThrow();
        List<JsonNode> events = new ArrayList<>();
        for (AuditEventQueue.Batch batch = auditEventQueue.peekBatch();
                !batch.isEmpty();
                batch = auditEventQueue.peekBatch()) {
            for (byte[] line : batch.lines()) {
                events.add(new JsonMapper().readTree(line));
            }
            auditEventQueue.written(batch.lines().size());
        }
        return events;
    }

    /** Every deed is counted in exactly one event, and nobody makes more than the first event and one a minute. */
    @RepeatedTest(20)
    void countsEveryDeedOnce(RepetitionInfo repetition) throws IOException {
        Random random = Seeds.random("AuditTrailTest", repetition.getCurrentRepetition());
        AuditLog trail = trail(CONFIG);
        Map<String, Long> done = new HashMap<>();
        Map<String, Long> told = new HashMap<>();
        Map<String, Integer> lines = new HashMap<>();
        long beganMs = clock.nowMs();
        for (int step = 0; step < 2_000; step++) {
            String user = "u" + random.nextInt(3);
            String topic = "t" + random.nextInt(3);
            trail.record(who(user, "10.0.0.1"), new AuditAction(PRODUCE, topic, AuditOutcome.SUCCESS), "");
            done.merge(user + topic, 1L, Long::sum);
            clock.advanceMs(random.nextInt(10) == 0 ? random.nextInt(20_000) : random.nextInt(50));
            if (random.nextInt(5) == 0) {
                trail.tick();
            }
        }
        trail.flushAggregates();

        for (JsonNode event : events(trail)) {
            String key = event.at("/actor/user/name").asText()
                    + event.at("/resources/0/name").asText();
            told.merge(key, event.get("count").asLong(), Long::sum);
            lines.merge(key, 1, Integer::sum);
            assertThat(event.get("start_time").asLong())
                    .isLessThanOrEqualTo(event.get("end_time").asLong());
        }
        long minutes = (clock.nowMs() - beganMs) / AuditAggregator.WINDOW_MS;
        assertThat(told).isEqualTo(done);
        assertThat(lines.values()).allMatch(count -> count <= minutes + 3);
    }

    @Test
    void tellsTheFirstAtOnceAndTheRestAfterAMinute() throws IOException {
        AuditLog trail = trail(CONFIG);
        AuditedCaller ann = who("ann", "10.0.0.1");

        for (int i = 0; i < 5; i++) {
            trail.record(ann, new AuditAction(CREATE, "orders", AuditOutcome.failed("TOPIC_ALREADY_EXISTS")), "12");
            clock.advanceMs(1_000);
        }
        trail.tick();
        List<JsonNode> first = events(trail);
        clock.advanceMs(AuditAggregator.WINDOW_MS);
        trail.tick();
        List<JsonNode> rest = events(trail);
        clock.advanceMs(AuditAggregator.WINDOW_MS);
        trail.tick();

        assertThat(first).singleElement().satisfies(event -> {
            assertThat(event.get("count").asInt()).isEqualTo(1);
            assertThat(event.get("status_code").asText()).isEqualTo("TOPIC_ALREADY_EXISTS");
            assertThat(event.at("/api/request/uid").asText()).isEqualTo("12");
        });
        assertThat(rest).singleElement().satisfies(event -> {
            assertThat(event.get("count").asInt()).isEqualTo(4);
            assertThat(event.get("start_time").asLong()).isEqualTo(1_001_000);
            assertThat(event.get("end_time").asLong()).isEqualTo(1_004_000);
        });
        assertThat(events(trail)).isEmpty();
    }

    @Test
    void keepsAHundredRefusalsOfAnAddressASecondAndCountsTheOthers() throws IOException {
        AuditLog trail = trail(CONFIG);
        for (int i = 0; i < 5_000; i++) {
            AuditAction refused =
                    new AuditAction(FETCH, "guess-" + i, AuditOutcome.denied("TOPIC_AUTHORIZATION_FAILED"));
            trail.record(who("eve", "10.0.0.66"), refused, "");
        }
        trail.record(
                who("bob", "10.0.0.2"),
                new AuditAction(FETCH, "x", AuditOutcome.denied("TOPIC_AUTHORIZATION_FAILED")),
                "");
        trail.tick();

        Map<String, Long> counts = new HashMap<>();
        events(trail)
                .forEach(event -> counts.merge(
                        event.at("/api/operation").asText() + " "
                                + event.at("/src_endpoint/ip").asText(),
                        event.get("count").asLong(),
                        Long::sum));
        assertThat(counts)
                .isEqualTo(Map.of("Fetch 10.0.0.66", 100L, "more refusals 10.0.0.66", 4_900L, "Fetch 10.0.0.2", 1L));
    }

    @Test
    void keepsWhatIsChosenAndEveryRefusal() throws IOException {
        AuditLog trail = trail(CONFIG.with("audit.exclude.principals", "user:robot"));
        trail.record(who("ann", "10.0.0.1"), new AuditAction(FETCH, "read", AuditOutcome.SUCCESS), "");
        trail.record(who("robot", "10.0.0.1"), new AuditAction(CREATE, "made", AuditOutcome.SUCCESS), "");
        trail.record(who("robot", "10.0.0.1"), new AuditAction(CREATE, "refused", AuditOutcome.denied("X")), "");
        trail.record(who("ann", "10.0.0.1"), new AuditAction(CREATE, "made", AuditOutcome.SUCCESS), "");

        assertThat(events(trail))
                .extracting(event -> event.get("message").asText())
                .containsExactly(
                        "User:robot: CreateTopics topic refused was denied", "User:ann: CreateTopics topic made");
    }

    @Test
    void whatIsBeyondItsBoundsIsCounted() {
        AuditLog trail = trail(CONFIG);
        int more = 10;
        for (int i = 0; i < AuditEventQueue.MAX_EVENTS + more; i++) {
            trail.record(who("ann", "10.0.0.1"), new AuditAction(CREATE, "t" + i, AuditOutcome.SUCCESS), "");
        }
        trail.record(who("ann", "10.0.0.1"), new AuditAction(PRODUCE, "t", AuditOutcome.SUCCESS), "");

        Exposition figures = new Exposition();
        trail.addTo(figures);
        assertThat(trail.fileQueue().orElseThrow().pendingCount()).isEqualTo(AuditEventQueue.MAX_EVENTS);
        assertThat(figures.families())
                .filteredOn(family -> family.name().equals("millrace_audit_lost_total"))
                .singleElement()
                .satisfies(family -> assertThat(family.samples().get(0).value()).isEqualTo(more + 1.0));
    }

    @Test
    void whoeverIsRefusedLeavesRoomForTheOthers() {
        AuditLog trail = trail(CONFIG);
        for (int i = 0; i < AuditEventQueue.MAX_EVENTS; i++) {
            AuditAction refused =
                    new AuditAction(FETCH, "guess-" + i, AuditOutcome.denied("TOPIC_AUTHORIZATION_FAILED"));
            trail.record(who("eve", "10.0.0.66"), refused, "");
            clock.advanceMs(10);
        }
        trail.record(who("ann", "10.0.0.1"), new AuditAction(CREATE, "orders", AuditOutcome.SUCCESS), "");

        assertThat(trail.fileQueue().orElseThrow().pendingCount()).isEqualTo(AuditEventQueue.MAX_EVENTS / 2 + 1);
    }

    @Test
    void longNamesOfStrangersAreCut() {
        AuditLog trail = trail(CONFIG);
        String name = "n".repeat(500_000);
        AuditedCaller stranger = new AuditedCaller(new Caller("User:" + name, "10.0.0.1"), "PLAINTEXT", false, name);

        trail.record(stranger, new AuditAction(CREATE, name, name, AuditOutcome.SUCCESS), name);

        assertThat(trail.fileQueue().orElseThrow().peekBatch().lines())
                .singleElement()
                .satisfies(line -> assertThat(line).hasSizeLessThan(5_000));
    }

    @Test
    void namesOfStrangersStayText() throws IOException {
        AuditLog trail = trail(CONFIG);
        String name = "a\"}\n\u001b[31m\u2028\u202e\u0085\ud83d\ude00\ud800";
        trail.record(who(name, "10.0.0.1"), new AuditAction(CREATE, name, name, AuditOutcome.SUCCESS), "");

        byte[] line = trail.fileQueue().orElseThrow().peekBatch().lines().get(0);

        assertThat(new String(line, UTF_8)).matches("[ -~]+");
        assertThat(new JsonMapper().readTree(line).at("/resources/0/name").asText())
                .isEqualTo(name);
    }
}
