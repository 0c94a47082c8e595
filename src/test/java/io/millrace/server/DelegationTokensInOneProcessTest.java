package io.millrace.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.testkit.Await;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.DescribeDelegationTokenOptions;
import org.apache.kafka.clients.admin.ExpireDelegationTokenOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.DelegationTokenAuthorizationException;
import org.apache.kafka.common.errors.DelegationTokenNotFoundException;
import org.apache.kafka.common.errors.DelegationTokenOwnerMismatchException;
import org.apache.kafka.common.errors.InvalidPrincipalTypeException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedByAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/** Delegation tokens as Kafka's clients make and use them, on a node with access control. */
@TestInstance(Lifecycle.PER_CLASS)
class DelegationTokensInOneProcessTest {
    private final String open = "127.0.0.1:" + FreePorts.next();
    private final String guarded = "127.0.0.1:" + FreePorts.next();
    private final List<Admin> clients = new ArrayList<>();
    private final HttpNode broker;
    private final Admin root;
    private final Admin ann;
    private final Admin bob;
    private final Admin eve;

    DelegationTokensInOneProcessTest(@TempDir Path home) throws Exception {
        broker = HttpNode.start(
                home,
                "listeners",
                "SASL_PLAINTEXT://" + guarded + ",PLAINTEXT://" + open,
                "delegation.token.secret.key",
                "key of the cluster",
                "authorizer.class.name",
                "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users",
                "User:root",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_root=\"pw\" user_ann=\"pw\""
                        + " user_bob=\"pw\" user_eve=\"pw\";");
        root = user("root");
        ann = user("ann");
        bob = user("bob");
        eve = user("eve");
        root.createAcls(List.of(
                        allow("User:ann", ResourceType.TOPIC, "of-ann", AclOperation.CREATE),
                        allow("User:ann", ResourceType.USER, "User:bob", AclOperation.CREATE_TOKENS)))
                .all()
                .get();
    }

    @AfterAll
    void stop() {
        clients.forEach(Admin::close);
        broker.close();
    }

    private static AclBinding allow(String principal, ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    private Admin client(String mechanism, String login) {
        Admin client = Admin.create(Map.of(
                "bootstrap.servers", guarded,
                "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", mechanism,
                "sasl.jaas.config", login));
        clients.add(client);
        return client;
    }

    private Admin user(String name) {
        return client(
                "PLAIN",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + name
                        + "\" password=\"pw\";");
    }

    private Admin holder(DelegationToken token, String mechanism) {
        return client(
                mechanism,
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\""
                        + token.tokenInfo().tokenId() + "\" password=\"" + token.hmacAsBase64String()
                        + "\" tokenauth=\"true\";");
    }

    private static DelegationToken make(Admin client, CreateDelegationTokenOptions options) throws Exception {
        return client.createDelegationToken(options).delegationToken().get();
    }

    private static CreateDelegationTokenOptions renewedBy(String name) {
        return new CreateDelegationTokenOptions().renewers(List.of(principal(name)));
    }

    private static KafkaPrincipal principal(String name) {
        return new KafkaPrincipal(KafkaPrincipal.USER_TYPE, name);
    }

    private static void assertRefused(KafkaFuture<?> answer, Class<? extends Exception> error) {
        assertThatThrownBy(answer::get).hasCauseInstanceOf(error);
    }

    private static List<String> seenBy(Admin client) throws Exception {
        return client.describeDelegationToken().delegationTokens().get().stream()
                .map(token -> token.tokenInfo().tokenId())
                .toList();
    }

    @Test
    void whoHasATokenIsItsOwnerAndCannotMakeAnother() throws Exception {
        DelegationToken token = make(ann, new CreateDelegationTokenOptions());

        for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
            Admin holder = holder(token, mechanism);
            holder.createTopics(List.of(new NewTopic("of-ann", 1, (short) 1)))
                    .all()
                    .get();
            root.deleteTopics(List.of("of-ann")).all().get();
            assertRefused(
                    holder.createTopics(List.of(new NewTopic("other", 1, (short) 1)))
                            .all(),
                    TopicAuthorizationException.class);
            assertRefused(holder.createDelegationToken().delegationToken(), UnsupportedByAuthenticationException.class);
        }
    }

    @Test
    void ownersAndRenewersSeeAndRenewATokenAndNobodyElse() throws Exception {
        DelegationToken token = make(ann, renewedBy("bob"));
        String id = token.tokenInfo().tokenId();

        assertThat(seenBy(ann)).contains(id);
        assertThat(seenBy(bob)).contains(id);
        assertThat(seenBy(root)).contains(id);
        assertThat(seenBy(eve)).doesNotContain(id);
        assertThat(root.describeDelegationToken(new DescribeDelegationTokenOptions().owners(List.of(principal("eve"))))
                        .delegationTokens()
                        .get())
                .isEmpty();
        assertThat(bob.renewDelegationToken(token.hmac()).expiryTimestamp().get())
                .isGreaterThanOrEqualTo(token.tokenInfo().expiryTimestamp());
        assertRefused(
                eve.renewDelegationToken(token.hmac()).expiryTimestamp(), DelegationTokenOwnerMismatchException.class);
        assertRefused(ann.renewDelegationToken(new byte[64]).expiryTimestamp(), DelegationTokenNotFoundException.class);
    }

    @Test
    void tokensForOthersNeedARight() throws Exception {
        DelegationToken token = make(ann, new CreateDelegationTokenOptions().owner(principal("bob")));

        assertThat(token.tokenInfo().owner()).isEqualTo(principal("bob"));
        assertThat(token.tokenInfo().tokenRequester()).isEqualTo(principal("ann"));
        assertThat(seenBy(bob)).contains(token.tokenInfo().tokenId());
        assertRefused(
                eve.createDelegationToken(new CreateDelegationTokenOptions().owner(principal("bob")))
                        .delegationToken(),
                DelegationTokenAuthorizationException.class);
        assertRefused(
                ann.createDelegationToken(new CreateDelegationTokenOptions()
                                .renewers(List.of(new KafkaPrincipal("Group", "ops"))))
                        .delegationToken(),
                InvalidPrincipalTypeException.class);
    }

    @Test
    void aTokenThatEndsTakesItsConnectionsWithIt() throws Exception {
        DelegationToken token = make(ann, new CreateDelegationTokenOptions());
        Admin holder = holder(token, "SCRAM-SHA-256");
        holder.listTopics().names().get();

        ann.expireDelegationToken(token.hmac(), new ExpireDelegationTokenOptions().expiryTimePeriodMs(-1))
                .expiryTimestamp()
                .get();

        Await.untilAsserted(
                "nobody gets in with it any more",
                () -> assertRefused(holder.listTopics().names(), SaslAuthenticationException.class));
        assertThat(seenBy(ann)).doesNotContain(token.tokenInfo().tokenId());
    }

    @Test
    void whoHasNotLoggedInHasNothingToDoWithTokens() {
        Admin anonymous = Admin.create(Map.of("bootstrap.servers", open));
        clients.add(anonymous);

        assertRefused(anonymous.createDelegationToken().delegationToken(), UnsupportedByAuthenticationException.class);
        assertRefused(
                anonymous.describeDelegationToken().delegationTokens(), UnsupportedByAuthenticationException.class);
    }
}
