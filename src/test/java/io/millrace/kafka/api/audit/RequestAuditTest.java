package io.millrace.kafka.api.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.millrace.common.config.BrokerConfig;
import io.millrace.security.audit.AuditLog;
import io.millrace.testkit.FakeMetadata;
import io.millrace.testkit.FakeRequestContext;
import io.millrace.testkit.KafkaApis;
import io.millrace.testkit.ManualClock;
import io.millrace.testkit.SampleRequests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class RequestAuditTest {
    /** What says nothing of what somebody does. */
    private static final Set<ApiKeys> OF_CONNECTIONS = EnumSet.of(
            ApiKeys.API_VERSIONS,
            ApiKeys.SASL_HANDSHAKE,
            ApiKeys.SASL_AUTHENTICATE,
            ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
            ApiKeys.PUSH_TELEMETRY);

    private final AuditLog trail =
            new AuditLog(BrokerConfig.defaults().with("audit.to", "file").audit(), 1, "1", new ManualClock(1_000));
    private final RequestAudit audit = new RequestAudit(trail, new FakeMetadata(BrokerConfig.defaults()), true);

    private List<JsonNode> events() throws IOException {
        List<JsonNode> events = new ArrayList<>();
        for (byte[] line : trail.fileQueue().orElseThrow().peekBatch().lines()) {
            assertThat(new String(line, UTF_8)).doesNotContain("marked");
            events.add(new JsonMapper().readTree(line));
        }
        return events;
    }

    @Test
    void knowsWhatEveryApiIsAbout() {
        Set<ApiKeys> served = EnumSet.copyOf(KafkaApis.servedByNodes().keySet());
        served.removeAll(OF_CONNECTIONS);

        assertThat(served).isNotEmpty().allMatch(audit::hasExtractor);
        for (ApiKeys key : served) {
            for (short version = key.oldestVersion(); version <= key.latestVersion(); version++) {
                ApiMessage request = SampleRequests.of(key, version);
                audit.extractEvents(new FakeRequestContext(version), key, request, key.messageType.newResponse());
            }
        }
    }

    @Test
    void tellsWhichSettingsWereChangedAndNoSecret() throws IOException {
        var request = new IncrementalAlterConfigsRequestData();
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id())
                .setResourceName("1");
        for (String key : List.of("ssl.keystore.password", "no.such.key", "listener.name.x.ssl.key.password")) {
            resource.configs()
                    .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                            .setName(key)
                            .setConfigOperation(AlterConfigOp.OpType.SET.id())
                            .setValue("marked"));
        }
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName("log.retention.ms")
                        .setConfigOperation(AlterConfigOp.OpType.SET.id())
                        .setValue("1000"));
        request.resources().add(resource);
        var answer = new IncrementalAlterConfigsResponseData()
                .setResponses(List.of(new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                        .setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName("1")
                        .setErrorCode(Errors.INVALID_CONFIG.code())
                        .setErrorMessage("Invalid value marked")));

        audit.onResponse(new FakeRequestContext(0), ApiKeys.INCREMENTAL_ALTER_CONFIGS, request, answer);

        assertThat(events()).singleElement().satisfies(event -> {
            assertThat(event.at("/unmapped/detail").asText())
                    .isEqualTo("ssl.keystore.password set, no.such.key set, listener.name.x.ssl.key.password set,"
                            + " log.retention.ms=1000");
            assertThat(event.get("status_code").asText()).isEqualTo("INVALID_CONFIG");
        });
    }

    @Test
    void tellsWhosePasswordWasChanged() throws IOException {
        var request = new AlterUserScramCredentialsRequestData()
                .setUpsertions(List.of(new AlterUserScramCredentialsRequestData.ScramCredentialUpsertion()
                        .setName("ann")
                        .setSalt("marked".getBytes(UTF_8))
                        .setSaltedPassword("marked".getBytes(UTF_8))))
                .setDeletions(
                        List.of(new AlterUserScramCredentialsRequestData.ScramCredentialDeletion().setName("bob")));
        var answer = new AlterUserScramCredentialsResponseData()
                .setResults(List.of(
                        new AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult().setUser("ann"),
                        new AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult().setUser("bob")));

        audit.onResponse(new FakeRequestContext(0), ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, request, answer);

        assertThat(events())
                .extracting(event -> event.get("activity_name").asText() + " "
                        + event.at("/user/name").asText())
                .containsExactly("Password Change ann", "Delete bob");
    }

    /** Members commit all the time; whoever does it from outside moves a group. */
    @Test
    void positionsThatAreSetFromOutsideAreAChange() throws IOException {
        OffsetCommitResponseData answer = new OffsetCommitResponseData();
        audit.onResponse(
                new FakeRequestContext(0),
                ApiKeys.OFFSET_COMMIT,
                new OffsetCommitRequestData().setGroupId("g").setMemberId("m").setGenerationIdOrMemberEpoch(3),
                answer);
        audit.onResponse(
                new FakeRequestContext(0),
                ApiKeys.OFFSET_COMMIT,
                new OffsetCommitRequestData()
                        .setGroupId("g")
                        .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic().setName("orders"))),
                answer);

        assertThat(events())
                .singleElement()
                .satisfies(event ->
                        assertThat(event.at("/unmapped/detail").asText()).isEqualTo("orders"));
    }

    @Test
    void refusalsAreKeptWhateverIsChosen() throws IOException {
        ProduceResponseData answer = new ProduceResponseData();
        for (Errors error : List.of(Errors.NONE, Errors.NOT_LEADER_OR_FOLLOWER, Errors.TOPIC_AUTHORIZATION_FAILED)) {
            answer.responses()
                    .add(new ProduceResponseData.TopicProduceResponse()
                            .setName(error.name())
                            .setPartitionResponses(List.of(
                                    new ProduceResponseData.PartitionProduceResponse().setErrorCode(error.code()))));
        }

        audit.onResponse(new FakeRequestContext(0), ApiKeys.PRODUCE, new ProduceRequestData(), answer);

        assertThat(events())
                .extracting(event -> event.at("/resources/0/name").asText())
                .containsExactly("TOPIC_AUTHORIZATION_FAILED");
    }
}
