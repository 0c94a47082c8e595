package io.millrace.fault;

import io.millrace.kafka.api.Features;
import io.millrace.metadata.ChangeKind;
import io.millrace.testkit.Await;
import io.millrace.testkit.Clients;
import io.millrace.testkit.FatJarNode;
import io.millrace.testkit.FreePorts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * What the metadata of this version can hold and that of older ones perhaps not, used through nodes of this version while others are
 * older. Owned by the suite's thread.
 */
final class UpgradeDeeds {
    private static final String USER = "user";
    private static final String LOGIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"root\" password=\"pw\"";

    /** Of each kind of deed how many were done; those must be there at the end. */
    private final Map<String, Integer> done = new LinkedHashMap<>();

    /** Ports with a login, by node: who has not logged in gets no tokens. */
    private final Map<Integer, Integer> guarded = new LinkedHashMap<>();

    private boolean usersAreKnown;

    private interface Deed {
        void doIt(Admin admin, String name) throws Exception;
    }

    private static final Map<String, Deed> DEEDS = deeds();

    private static Map<String, Deed> deeds() {
        Map<String, Deed> deeds = new LinkedHashMap<>();
        deeds.put(
                USER,
                (admin, name) -> admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                                name, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096), "secret")))
                        .all()
                        .get());
        deeds.put(
                "rule",
                (admin, name) -> admin.createAcls(List.of(rule("User:" + name, AclOperation.READ)))
                        .all()
                        .get());
        deeds.put(
                "role",
                (admin, name) -> admin.createAcls(List.of(new AclBinding(
                                new ResourcePattern(ResourceType.USER, "Role:" + name, PatternType.LITERAL),
                                new AccessControlEntry("User:ann", "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                        .all()
                        .get());
        deeds.put(
                "quota",
                (admin, name) -> admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                                new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, name)),
                                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1e9)))))
                        .all()
                        .get());
        deeds.put(
                "client figures",
                (admin, name) -> admin.incrementalAlterConfigs(Map.of(
                                new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name),
                                List.of(new AlterConfigOp(
                                        new ConfigEntry("interval.ms", "60000"), AlterConfigOp.OpType.SET))))
                        .all()
                        .get());
        deeds.put(
                "delegation token",
                (admin, name) -> admin.createDelegationToken().delegationToken().get());
        return deeds;
    }

    private static AclBinding rule(String principal, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "of-" + principal.substring(5), PatternType.LITERAL),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    /** Settings that a node of this version gets with its first start: with them all of this is possible. */
    void allow(int id, FatJarNode node) {
        int port = FreePorts.next();
        guarded.put(id, port);
        node.set("listeners", "PLAINTEXT://" + node.bootstrap() + ",SASL_PLAINTEXT://127.0.0.1:" + port);
        node.set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        node.set("super.users", "User:root;User:ANONYMOUS");
        node.set("sasl.jaas.config", LOGIN + " user_root=\"pw\";");
        node.set("delegation.token.secret.key", "key of the cluster");
    }

    /** Makes a user while all nodes are older: where they know users, there can be more of them all the time. */
    void begin(String bootstrap) throws Exception {
        try (Admin admin = Clients.admin(bootstrap)) {
            DEEDS.get(USER).doIt(admin, "first");
            done.put(USER, 1);
            usersAreKnown = true;
        } catch (ExecutionException refused) {
            if (!(refused.getCause() instanceof UnsupportedVersionException)) {
                throw refused;
            }
        }
        System.out.println("the older version knows users: " + usersAreKnown);
    }

    private Admin admin(int id) {
        return Admin.create(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + guarded.get(id),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                LOGIN + ";"));
    }

    /**
     * Tries all of it through one node.
     *
     * @param all whether each must be done, since no node is older any more
     */
    void tryAll(int id, boolean all) throws Exception {
        try (Admin admin = admin(id)) {
            for (Map.Entry<String, Deed> deed : DEEDS.entrySet()) {
                String name = deed.getKey().replace(' ', '-') + "-" + id + (all ? "-last" : "");
                try {
                    deed.getValue().doIt(admin, name);
                    done.merge(deed.getKey(), 1, Integer::sum);
                    System.out.println("  " + name + ": done");
                } catch (ExecutionException refused) {
                    System.out.println("  " + name + ": " + refused.getCause());
                    boolean allowed = all || (usersAreKnown && deed.getKey().equals(USER));
                    if (allowed || !(refused.getCause() instanceof UnsupportedVersionException)) {
                        throw new AssertionError(name + " was to be done, or held back", refused.getCause());
                    }
                }
            }
        }
    }

    /** Looks through each node for everything that was done, and for the level that all follow by now. */
    void expectAll() {
        for (int id : guarded.keySet()) {
            try (Admin admin = admin(id)) {
                Await.until("node " + id + " knows " + done, () -> found(admin).equals(done));
                Await.until(
                        "node " + id + " tells the level",
                        () -> levelIn(admin.describeFeatures().featureMetadata().get()) == ChangeKind.LAST_AUTOMATIC);
            }
        }
    }

    private static int levelIn(FeatureMetadata features) {
        FinalizedVersionRange level = features.finalizedFeatures().get(Features.METADATA_LEVEL);
        return level == null ? 0 : level.maxVersionLevel();
    }

    private static Map<String, Integer> found(Admin admin) throws Exception {
        Map<String, Integer> found = new LinkedHashMap<>();
        Set<String> users =
                new TreeSet<>(admin.describeUserScramCredentials().users().get());
        List<AclBinding> rules = new ArrayList<>(
                admin.describeAcls(AclBindingFilter.ANY).values().get());
        found.put("user", users.size());
        found.put("rule", (int) rules.stream()
                .filter(rule -> rule.pattern().resourceType() == ResourceType.TOPIC)
                .count());
        found.put("role", (int) rules.stream()
                .filter(rule -> rule.pattern().resourceType() == ResourceType.USER)
                .count());
        found.put(
                "quota",
                admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get()
                        .size());
        found.put(
                "client figures",
                admin.listConfigResources(Set.of(ConfigResource.Type.CLIENT_METRICS), new ListConfigResourcesOptions())
                        .all()
                        .get()
                        .size());
        found.put(
                "delegation token",
                admin.describeDelegationToken().delegationTokens().get().size());
        return found;
    }
}
