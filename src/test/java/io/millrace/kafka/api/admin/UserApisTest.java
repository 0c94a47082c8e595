package io.millrace.kafka.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.common.config.BrokerConfig;
import io.millrace.metadata.service.UserService;
import io.millrace.security.audit.Activity;
import io.millrace.security.login.ScramMechanism;
import io.millrace.testkit.FakeMetadata;
import io.millrace.testkit.FakeRequestContext;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class UserApisTest {
    private static final byte SHA_256 = 1;
    private static final byte SHA_512 = 2;

    private final FakeMetadata metadata = new FakeMetadata(BrokerConfig.defaults());
    private final UserService users = new UserService(metadata, metadata);

    private static ScramCredentialUpsertion set(String name, byte mechanism, int rounds) {
        return new ScramCredentialUpsertion()
                .setName(name)
                .setMechanism(mechanism)
                .setIterations(rounds)
                .setSalt(new byte[8])
                .setSaltedPassword(new byte[32]);
    }

    private static ScramCredentialDeletion delete(String name, byte mechanism) {
        return new ScramCredentialDeletion().setName(name).setMechanism(mechanism);
    }

    private List<String> alter(
            boolean confidential, List<ScramCredentialDeletion> deletions, List<ScramCredentialUpsertion> upsertions) {
        AlterUserScramCredentialsRequestData request = new AlterUserScramCredentialsRequestData()
                .setDeletions(deletions)
                .setUpsertions(upsertions);
        return new AlterUserScramCredentialsHandler(users)
                .handle(new FakeRequestContext(0, confidential), request).result().results().stream()
                        .map(result -> result.user() + " " + Errors.forCode(result.errorCode()))
                        .toList();
    }

    @Test
    void changesWhatItCanAndSaysWhatItCannotAsKafkaDoes() {
        assertThat(alter(true, List.of(), List.of(set("ann", SHA_256, 4096), set("bob", SHA_512, 16384))))
                .containsExactly("ann NONE", "bob NONE");

        List<String> results = alter(
                true,
                List.of(delete("ann", SHA_256), delete("ann", SHA_256), delete("bob", SHA_256), delete("", SHA_256)),
                List.of(
                        set("few", SHA_256, 4095),
                        set("many", SHA_256, 16385),
                        set("odd", (byte) 9, 4096),
                        set("twice", SHA_256, 4096),
                        set("twice", SHA_512, 4096),
                        set("new", SHA_256, 4096)));

        assertThat(results)
                .containsExactlyInAnyOrder(
                        "ann DUPLICATE_RESOURCE",
                        "bob RESOURCE_NOT_FOUND",
                        " UNACCEPTABLE_CREDENTIAL",
                        "few UNACCEPTABLE_CREDENTIAL",
                        "many UNACCEPTABLE_CREDENTIAL",
                        "odd UNSUPPORTED_SASL_MECHANISM",
                        "twice DUPLICATE_RESOURCE",
                        "new NONE");
        assertThat(users.users().credentials()).containsOnlyKeys("ann", "bob", "new");
        assertThat(users.users().credential("bob", ScramMechanism.SHA_512)).isPresent();
    }

    @Test
    void auditsTheFirstCredentialAsCreationAndTheLastAsDeletion() {
        List<Activity> activities = Stream.of(
                        new AlterUserScramCredentialsRequestData().setUpsertions(List.of(set("ann", SHA_512, 4096))),
                        new AlterUserScramCredentialsRequestData().setUpsertions(List.of(set("ann", SHA_256, 4096))),
                        new AlterUserScramCredentialsRequestData().setDeletions(List.of(delete("ann", SHA_512))),
                        new AlterUserScramCredentialsRequestData().setDeletions(List.of(delete("ann", SHA_256))))
                .map(request -> {
                    FakeRequestContext context = new FakeRequestContext(0);
                    assertThat(new AlterUserScramCredentialsHandler(users)
                                    .handle(context, request)
                                    .succeeded())
                            .isTrue();
                    return context.auditActivity("ann").orElseThrow();
                })
                .toList();

        assertThat(activities)
                .containsExactly(
                        Activity.USER_CREATED,
                        Activity.PASSWORD_CHANGED,
                        Activity.PASSWORD_CHANGED,
                        Activity.USER_DELETED);
    }

    @Test
    void takesNoPasswordWhereOthersMayReadAlong() {
        alter(true, List.of(), List.of(set("ann", SHA_256, 4096)));

        assertThat(alter(false, List.of(delete("ann", SHA_256)), List.of(set("bob", SHA_256, 4096))))
                .containsExactlyInAnyOrder("ann NONE", "bob UNACCEPTABLE_CREDENTIAL");
    }

    @Test
    void tellsMechanismsAndRoundsOnly() {
        alter(true, List.of(), List.of(set("ann", SHA_256, 5000)));

        var answer = new DescribeUserScramCredentialsHandler(users)
                .handle(new FakeRequestContext(0), new DescribeUserScramCredentialsRequestData())
                .result();

        assertThat(answer.results()).singleElement().satisfies(result -> {
            assertThat(result.user()).isEqualTo("ann");
            assertThat(result.credentialInfos()).singleElement().satisfies(info -> {
                assertThat(info.mechanism()).isEqualTo(SHA_256);
                assertThat(info.iterations()).isEqualTo(5000);
            });
        });
    }
}
