package io.millrace.cli.acl;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.JsonOption;
import io.millrace.common.config.topic.ScheduleSettings;
import io.millrace.metadata.topic.DlqSources;
import io.millrace.security.access.AccessPolicy;
import io.millrace.security.access.AclAccess;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.AuthorizationDecision;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.PrincipalParser;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.Roles;
import io.millrace.security.access.TopicLinks;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Reports whether a principal may perform an operation, and which ACL decides it. The ACLs are evaluated on the client,
 * so this also works against Kafka.
 */
@Command(
        name = "explain",
        description = {
            "Check whether a principal is authorized for an operation, and show why.",
            "  millrace acl explain ann write topic orders"
        })
final class AclExplainCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClientOptions client = new ClientOptions();

    @Mixin
    private AclArguments subject = new AclArguments();

    @Option(
            names = "--host",
            paramLabel = "address",
            defaultValue = "127.0.0.1",
            description = "IP address that the client connects from. Default: ${DEFAULT-VALUE}.")
    private String host = "127.0.0.1";

    @Option(
            names = "--group",
            paramLabel = "name",
            description = "Group that the user belongs to when authenticated, for example through an OAuth token."
                    + " Repeatable.")
    private Set<String> groups = Set.of();

    @Mixin
    private JsonOption json = new JsonOption();

    private record Explanation(boolean allowed, String reason, List<ListedAcl> acls) {
        static Explanation of(AuthorizationDecision decision) {
            return new Explanation(
                    decision.allowed(),
                    decision.reason().name(),
                    decision.acls().stream()
                            .map(acl -> ListedAcl.of(AclConversions.of(acl)))
                            .toList());
        }
    }

    AclExplainCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        ResourcePattern asked = subject.pattern();
        if (asked.patternType() == PatternType.PREFIXED) {
            throw CommandFailure.usage("Specify a single resource name, not the prefix " + asked.name() + "*.");
        }
        try (Admin admin = client.admin()) {
            List<AclEntry> rules = admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                    .map(AclConversions::of)
                    .toList();
            AclSet index = AclSet.NONE.with(rules).with(Roles.of(rules));
            Caller caller = new Caller(subject.principal(), host, groups);
            AuthorizationDecision authorizationDecision = new AclAccess(
                            policy(admin), index, caller, links(admin, asked))
                    .explain(
                            Operation.of(subject.operation().code()).orElseThrow(),
                            ResourceKind.of(asked.resourceType().code()).orElseThrow(),
                            asked.name());
            json.print(
                    console,
                    Explanation.of(authorizationDecision),
                    explanation -> printDecision(authorizationDecision, asked, caller, index.roles()));
        }
        return ExitCode.OK;
    }

    private void printDecision(
            AuthorizationDecision authorizationDecision, ResourcePattern asked, Caller caller, Roles roles) {
        console.println((authorizationDecision.allowed() ? "Allowed: " : "Denied: ") + subject.principal()
                + " " + AclSyntax.predicate(authorizationDecision.allowed(), subject.operation()) + " "
                + AclSyntax.displayName(asked.resourceType()) + " " + asked.name() + " from " + host + ".");
        console.println(reason(authorizationDecision));
        authorizationDecision
                .acls()
                .forEach(rule -> console.println("  " + AclSyntax.describe(AclConversions.of(rule))
                        + roles.grantedVia(rule.principal(), caller)
                                .map(member -> ", and " + member + " has this role")
                                .orElse("")));
    }

    private String reason(AuthorizationDecision authorizationDecision) {
        return switch (authorizationDecision.reason()) {
            case SUPER_USER -> "The principal is listed in super.users, so ACLs do not apply.";
            case RULE -> authorizationDecision.allowed() ? "Allowed by:" : "Denied by:";
            case NO_RULES ->
                "The resource has no ACLs, so allow.everyone.if.no.acl.found=" + authorizationDecision.allowed()
                        + " applies.";
            case NO_MATCH -> "None of the ACLs on the resource allows this operation:";
            case DLQ_SOURCE ->
                "This is an automatic DLQ, and the principal may not describe its group, or describe or read all topics in its "
                        + DlqSources.KEY + ".";
            case SCHEDULE_TARGET -> "This is a schedule topic, and the principal may not write to its schedule.target.";
        };
    }

    /** Looks up the target and the sources of the topic in question. */
    private TopicLinks links(Admin admin, ResourcePattern asked) throws InterruptedException, ExecutionException {
        if (asked.resourceType() != ResourceType.TOPIC) {
            return TopicLinks.NONE;
        }
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, asked.name());
        try {
            Config config = admin.describeConfigs(List.of(topic))
                    .values()
                    .values()
                    .iterator()
                    .next()
                    .get();
            return new DescribedLinks(asked.name(), config);
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof TopicAuthorizationException) {
                console.printErr("You may not describe the configs of " + asked.name()
                        + ", so it is assumed not to be a schedule topic or an automatic DLQ.");
            } else if (!(failure.getCause() instanceof UnknownTopicOrPartitionException
                    || failure.getCause() instanceof InvalidTopicException)) {
                throw failure;
            }
            return TopicLinks.NONE;
        }
    }

    private record DescribedLinks(String name, Config config) implements TopicLinks {
        @Override
        public String targetOf(String topic) {
            return value(topic, ScheduleSettings.TARGET_KEY);
        }

        @Override
        public List<String> sourcesOf(String topic) {
            return DlqSources.namesIn(value(topic, DlqSources.KEY));
        }

        @Override
        public List<String> groupsOf(String topic) {
            return sourcesOf(topic).isEmpty()
                    ? List.of()
                    : DlqSources.groupIn(topic).stream().toList();
        }

        private String value(String topic, String key) {
            ConfigEntry entry = config.get(key);
            return entry != null && topic.equals(name) ? entry.value().trim() : "";
        }
    }

    private static AccessPolicy policy(Admin admin) throws InterruptedException, ExecutionException {
        String node = admin.describeCluster().nodes().get().iterator().next().idString();
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, node);
        Config config = admin.describeConfigs(List.of(broker))
                .values()
                .values()
                .iterator()
                .next()
                .get();
        Set<String> superUsers = Arrays.stream(value(config, "super.users").split(";", -1))
                .map(String::trim)
                .filter(name -> !name.isEmpty())
                .map(PrincipalParser::parse)
                .collect(Collectors.toSet());
        return new AccessPolicy(
                superUsers, value(config, "allow.everyone.if.no.acl.found").equals("true"));
    }

    private static String value(Config config, String name) {
        ConfigEntry entry = config.get(name);
        return entry == null || entry.value() == null ? "" : entry.value();
    }
}
