package io.millrace.ageing;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.testkit.Await;
import io.millrace.testkit.WireClient;
import io.millrace.testkit.WireLogin;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Users with ACLs and quotas, and delegation and API tokens that are left to expire. Each is used once. Owned by one activity. */
final class PassingUsers {
    private static final String PREFIX = "user-";
    private static final String QUOTA = "producer_byte_rate";

    private final AgeingCluster cluster;
    private final Admin admin;

    PassingUsers(AgeingCluster cluster) {
        this.cluster = cluster;
        this.admin = cluster.admin();
    }

    static void create(Admin admin, String user) throws Exception {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096), AgeingCluster.PASSWORD)))
                .all()
                .get();
    }

    void round(long number, Random random) throws Exception {
        String user = PREFIX + number;
        int broker = cluster.anyLastingId(random);
        create(admin, user);
        admin.createAcls(List.of(acl(user))).all().get();
        setQuota(user, 1e6);
        useDelegationToken(broker, user);
        Await.untilAsserted(user + " may produce", () -> produce(broker, AgeingCluster.basic(user)));
        useApiToken(broker, "token-" + number);
        for (String passed : admin.describeUserScramCredentials().users().get()) {
            if (passed.startsWith(PREFIX)) {
                admin.deleteAcls(List.of(acl(passed).toFilter())).all().get();
                setQuota(passed, null);
                admin.alterUserScramCredentials(
                                List.of(new UserScramCredentialDeletion(passed, ScramMechanism.SCRAM_SHA_256)))
                        .all()
                        .get();
            }
        }
    }

    /** The operator owns the token, so that it outlives the user. */
    private void useDelegationToken(int broker, String user) {
        Await.until(user + " can authenticate", () -> {
            try (WireClient wire = new WireClient(cluster.saslPort(broker))) {
                return WireLogin.plain(wire, user, AgeingCluster.PASSWORD);
            }
        });
        try (WireClient wire = new WireClient(cluster.saslPort(broker))) {
            assertThat(WireLogin.plain(wire, AgeingCluster.OPERATOR, AgeingCluster.PASSWORD))
                    .isTrue();
            var token = (CreateDelegationTokenResponseData) wire.ask(
                    ApiKeys.CREATE_DELEGATION_TOKEN, 2, new CreateDelegationTokenRequestData().setMaxLifetimeMs(-1));
            assertThat(Errors.forCode(token.errorCode())).isEqualTo(Errors.NONE);
            try (WireClient delegated = new WireClient(cluster.saslPort(broker))) {
                assertThat(WireLogin.delegated(delegated, token))
                        .as("the delegation token is accepted")
                        .isTrue();
            } catch (GeneralSecurityException | IOException failed) {
                throw new AssertionError(failed);
            }
        }
    }

    private void useApiToken(int broker, String name) {
        JsonObject request = JsonObject.of(
                "name",
                name,
                "operations",
                List.of("write"),
                "topics",
                List.of(HttpClients.TOPIC),
                "expires_in",
                "72h");
        produce(
                broker,
                "Bearer "
                        + cluster.http(broker, "POST", "/admin/tokens", request.encode())
                                .json()
                                .getString("token"));
    }

    private void produce(int broker, String authorization) {
        cluster.http(broker, authorization, "POST", "/api/v1/topics/" + HttpClients.TOPIC + "/records", "1");
    }

    private static AclBinding acl(String user) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, HttpClients.TOPIC, PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.WRITE, AclPermissionType.ALLOW));
    }

    private void setQuota(String user, @Nullable Double bytesPerSecond) throws Exception {
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                        new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, user)),
                        List.of(new ClientQuotaAlteration.Op(QUOTA, bytesPerSecond)))))
                .all()
                .get();
    }
}
