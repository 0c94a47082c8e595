package io.millrace.security.access;

import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.Monitorable;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.apache.kafka.server.authorizer.Authorizer;

/** The authorizer of Kafka with the same rules, loaded by name as Kafka loads it. */
final class KafkasAuthorizer {
    private static final String NAME = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private final Authorizer authorizer;

    KafkasAuthorizer(AccessPolicy policy, List<AclEntry> rules) throws ReflectiveOperationException {
        authorizer = Class.forName(NAME)
                .asSubclass(Authorizer.class)
                .getConstructor()
                .newInstance();
        authorizer.configure(Map.of(
                "node.id", "1",
                "super.users", String.join(";", policy.superUsers()),
                "allow.everyone.if.no.acl.found", Boolean.toString(policy.allowIfNoAclFound())));
        ((Monitorable) authorizer).withPluginMetrics(new PluginMetricsImpl(new Metrics(), Map.of()));
        Method fromBinding = Class.forName("org.apache.kafka.metadata.authorizer.StandardAcl")
                .getMethod("fromAclBinding", AclBinding.class);
        Map<Uuid, Object> acls = new HashMap<>();
        for (AclEntry rule : rules) {
            acls.put(new Uuid(1, acls.size()), fromBinding.invoke(null, binding(rule)));
        }
        authorizer.getClass().getMethod("loadSnapshot", Map.class).invoke(authorizer, acls);
        authorizer.getClass().getMethod("completeInitialLoad").invoke(authorizer);
    }

    boolean allows(Caller caller, Operation operation, ResourceKind kind, String name) {
        Action action = new Action(
                AclOperation.fromCode((byte) operation.code()),
                new org.apache.kafka.common.resource.ResourcePattern(
                        ResourceType.fromCode((byte) kind.code()), name, PatternType.LITERAL),
                1,
                false,
                false);
        return authorizer.authorize(new Context(caller), List.of(action)).equals(List.of(AuthorizationResult.ALLOWED));
    }

    boolean allowsSomewhere(Caller caller, Operation operation, ResourceKind kind) {
        return authorizer.authorizeByResourceType(
                        new Context(caller),
                        AclOperation.fromCode((byte) operation.code()),
                        ResourceType.fromCode((byte) kind.code()))
                == AuthorizationResult.ALLOWED;
    }

    private static AclBinding binding(AclEntry rule) {
        ResourcePattern pattern = rule.pattern();
        return new AclBinding(
                new org.apache.kafka.common.resource.ResourcePattern(
                        ResourceType.fromCode((byte) pattern.kind().code()),
                        pattern.name(),
                        pattern.prefixed() ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(
                        rule.principal(),
                        rule.host(),
                        AclOperation.fromCode((byte) rule.operation().code()),
                        rule.allows() ? AclPermissionType.ALLOW : AclPermissionType.DENY));
    }

    /** What Kafka's authorizer looks at of a request. */
    private record Context(Caller caller) implements AuthorizableRequestContext {
        @Override
        public String listenerName() {
            return "PLAINTEXT";
        }

        @Override
        public SecurityProtocol securityProtocol() {
            return SecurityProtocol.PLAINTEXT;
        }

        @Override
        public KafkaPrincipal principal() {
            String[] principal = caller.principal().split(":", 2);
            return new KafkaPrincipal(principal[0], principal[1]);
        }

        @Override
        public InetAddress clientAddress() {
            try {
                return InetAddress.getByName(caller.host());
            } catch (UnknownHostException impossible) {
                throw new AssertionError(caller.host(), impossible);
            }
        }

        @Override
        public int requestType() {
            return 3;
        }

        @Override
        public int requestVersion() {
            return 1;
        }

        @Override
        public String clientId() {
            return "";
        }

        @Override
        public int correlationId() {
            return 1;
        }
    }
}
