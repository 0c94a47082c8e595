package io.millrace.fault;

import static io.millrace.fault.history.RegisterHistory.NOTHING;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** What an admin client changes. Stateless. */
final class AdminRegisters {
    private static final String PREFIX = "kept-";
    private static final int ITERATIONS = 4_096;
    private static final int ITERATIONS_MORE = 5_000;

    private AdminRegisters() {}

    /** All of them, over a client that somebody else closes. */
    static Map<String, Register> of(Admin admin) {
        Map<String, Register> registers = new TreeMap<>();
        registers.put("topics", new Topics(admin));
        registers.put("settings", new Settings(admin));
        registers.put("users", new Users(admin));
        registers.put("quotas", new Quotas(admin));
        registers.put("rules", new Rules(admin));
        registers.put("positions", new Positions(admin));
        return registers;
    }

    private record Topics(Admin admin) implements Register.OfNames {
        @Override
        public void put(String key, String value) throws Exception {
            if (value.equals(NOTHING)) {
                admin.deleteTopics(List.of(PREFIX + key)).all().get();
            } else {
                admin.createTopics(List.of(new NewTopic(PREFIX + key, 2, (short) -1)))
                        .all()
                        .get();
            }
        }

        @Override
        public Map<String, String> read() throws Exception {
            Map<String, String> found = new HashMap<>();
            admin.listTopics().names().get().stream()
                    .filter(name -> name.startsWith(PREFIX))
                    .forEach(name -> found.put(name.substring(PREFIX.length()), THERE));
            return found;
        }
    }

    /** Settings of clients' figures, which are there without a topic of their name. */
    private record Settings(Admin admin) implements Register {
        private static final String SETTING = "interval.ms";
        private static final int LEAST_MS = 100;

        @Override
        public void put(String key, String value) throws Exception {
            ConfigEntry entry = new ConfigEntry(SETTING, Integer.toString(LEAST_MS + Integer.parseInt(value)));
            admin.incrementalAlterConfigs(
                            Map.of(resource(key), List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }

        private static ConfigResource resource(String key) {
            return new ConfigResource(ConfigResource.Type.CLIENT_METRICS, PREFIX + key);
        }

        @Override
        public Map<String, String> read() throws Exception {
            Map<String, String> found = new HashMap<>();
            var all = admin.listConfigResources(
                            Set.of(ConfigResource.Type.CLIENT_METRICS), new ListConfigResourcesOptions())
                    .all()
                    .get();
            admin.describeConfigs(all).all().get().forEach((resource, config) -> {
                int ms = Integer.parseInt(config.get(SETTING).value());
                found.put(resource.name().substring(PREFIX.length()), Integer.toString(ms - LEAST_MS));
            });
            return found;
        }
    }

    private record Users(Admin admin) implements Register {
        @Override
        public String next(String value, int number) {
            return number % 4 == 0 ? NOTHING : Integer.toString(number % ITERATIONS_MORE);
        }

        @Override
        public void put(String key, String value) throws Exception {
            if (value.equals(NOTHING)) {
                if (read().containsKey(key)) {
                    admin.alterUserScramCredentials(
                                    List.of(new UserScramCredentialDeletion(key, ScramMechanism.SCRAM_SHA_256)))
                            .all()
                            .get();
                }
                return;
            }
            var info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, ITERATIONS + Integer.parseInt(value));
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(key, info, "secret")))
                    .all()
                    .get();
        }

        @Override
        public Map<String, String> read() throws Exception {
            Map<String, String> found = new HashMap<>();
            admin.describeUserScramCredentials()
                    .all()
                    .get()
                    .forEach((user, described) -> found.put(
                            user,
                            Integer.toString(described.credentialInfos().get(0).iterations() - ITERATIONS)));
            return found;
        }
    }

    private record Quotas(Admin admin) implements Register {
        private static final String QUOTA = "consumer_byte_rate";
        private static final double LEAST = 1e9;

        @Override
        public void put(String key, String value) throws Exception {
            var entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, PREFIX + key));
            var change = new ClientQuotaAlteration.Op(QUOTA, LEAST + Integer.parseInt(value));
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, List.of(change))))
                    .all()
                    .get();
        }

        @Override
        public Map<String, String> read() throws Exception {
            Map<String, String> found = new HashMap<>();
            admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().forEach((entity, quotas) -> {
                String client = entity.entries().get(ClientQuotaEntity.CLIENT_ID);
                if (client != null && client.startsWith(PREFIX)) { // Others set quotas too.
                    found.put(client.substring(PREFIX.length()), Long.toString((long) (quotas.get(QUOTA) - LEAST)));
                }
            });
            return found;
        }
    }

    private record Rules(Admin admin) implements Register.OfNames {
        private static final String USER = "User:" + PREFIX;

        @Override
        public void put(String key, String value) throws Exception {
            var rule = new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, PREFIX, PatternType.LITERAL),
                    new AccessControlEntry(USER + key, "*", AclOperation.READ, AclPermissionType.ALLOW));
            if (value.equals(NOTHING)) {
                admin.deleteAcls(List.of(rule.toFilter())).all().get();
            } else {
                admin.createAcls(List.of(rule)).all().get();
            }
        }

        @Override
        public Map<String, String> read() throws Exception {
            Map<String, String> found = new HashMap<>();
            admin.describeAcls(AclBindingFilter.ANY)
                    .values()
                    .get()
                    .forEach(rule -> found.put(rule.entry().principal().substring(USER.length()), THERE));
            return found;
        }
    }

    /** Positions of groups, committed without members. */
    private record Positions(Admin admin) implements Register {
        private static final TopicPartition PARTITION = new TopicPartition(FaultCluster.TOPIC, 0);

        @Override
        public void put(String key, String value) throws Exception {
            admin.alterConsumerGroupOffsets(
                            PREFIX + key, Map.of(PARTITION, new OffsetAndMetadata(Long.parseLong(value))))
                    .all()
                    .get();
        }

        @Override
        public Map<String, String> read() throws Exception {
            Map<String, String> found = new HashMap<>();
            for (var group : admin.listGroups().all().get()) {
                if (group.groupId().startsWith(PREFIX)) {
                    var positions = admin.listConsumerGroupOffsets(group.groupId())
                            .partitionsToOffsetAndMetadata()
                            .get();
                    OffsetAndMetadata position = positions.get(PARTITION);
                    if (position != null) {
                        found.put(group.groupId().substring(PREFIX.length()), Long.toString(position.offset()));
                    }
                }
            }
            return found;
        }
    }
}
