package io.millrace.http.checklist;

import io.millrace.common.config.key.AccessKeys;
import io.millrace.common.text.Amounts;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of the brokers' configs and versions. Stateless. */
final class ConfigChecks {
    static final String SECURITY = "security";
    static final String CONFIGS = "configs";
    static final String UPGRADE = "upgrade";

    /** The configs that may differ: identity, addresses, local paths, sizes that follow the machine, and throttles. */
    private static final Pattern OF_ONE_BROKER = Pattern.compile("node\\..*|broker\\.rack|(advertised\\.)?listeners"
            + "|cluster\\.(listen|ca|config|initial\\..*)|apply|http\\.host|oauth\\.console\\.url|(heap|queued)\\..*"
            + "|.*\\.(port|location|dirs?|file|threads|instances|throttled\\.rate)|.*threads\\.per\\.data\\.dir"
            + "|.*(keystore|truststore)\\..*|.*key\\.password|replica\\.alter\\.log\\.dirs\\..*");

    private static final List<String> UNORDERED_LISTS = List.of("cluster", "super.users");
    private static final String ANONYMOUS = "User:ANONYMOUS";
    private static final Set<Operation> ADMINISTRATIVE =
            Set.of(Operation.ALL, Operation.ALTER, Operation.ALTER_CONFIGS, Operation.DELETE);

    private ConfigChecks() {}

    static Section security(List<BrokerFacts> brokers, AclSet acls) {
        Section section = new Section(SECURITY, "TLS, authentication, ACLs, the audit log and certificates.");
        brokers.stream()
                .flatMap(broker -> broker.unencryptedPorts().stream())
                .distinct()
                .forEach(port -> section.add(
                        brokers,
                        broker -> broker.unencryptedPorts().contains(port),
                        "no_tls",
                        port + " has no TLS, so records and passwords can be read on the network.",
                        Section.setAndRestart("ssl.keystore.location or security.secrets.dir, and "
                                + (port.equals("HTTP") ? "http.tls=true" : "the listener's protocol to SASL_SSL"))));
        section.add(
                brokers,
                broker -> !AccessKeys.namesAuthorizer(broker.config("authorizer.class.name")),
                "no_acls",
                "ACLs are not enforced, so every client can read, change and delete everything.",
                Section.setAndRestart(
                        "super.users=User:admin and authorizer.class.name=" + AccessKeys.STANDARD_AUTHORIZER));
        section.add(
                brokers,
                broker -> broker.is("allow.everyone.if.no.acl.found", "true"),
                "allowed_without_acl",
                "every user has full access to the resources that have no ACL.",
                "Give applications their permissions with 'millrace acl grant'. "
                        + Section.setAndRestart("allow.everyone.if.no.acl.found=false"));
        acls.allWithRoles().stream()
                .filter(ConfigChecks::letsEveryoneAdminister)
                .forEach(
                        acl -> section.add(
                                "everyone_is_admin",
                                "An ACL lets every user administer "
                                        + (acl.pattern().kind() == ResourceKind.CLUSTER ? "the cluster" : "all topics")
                                        + ": " + acl + ".",
                                "Give applications only the permissions that they need. Then find the ACL with 'millrace acl list', and remove it with 'millrace acl revoke'."));
        section.add(
                brokers,
                broker -> Stream.of(broker.config("super.users").split(";", -1))
                        .map(String::strip)
                        .anyMatch(ANONYMOUS::equals),
                "everyone_is_admin",
                "clients that do not authenticate are super users.",
                Section.setAndRestart("super.users without " + ANONYMOUS));
        section.add(
                brokers,
                broker -> broker.config("audit.to").isEmpty()
                        && broker.config("audit.file").isEmpty(),
                "no_audit_log",
                "there is no audit log, so logins and administrative changes are not recorded.",
                Section.setAndRestart("audit.to=topic,file"));
        section.add(
                brokers,
                BrokerFacts::testBroker,
                "development_mode",
                "the testing API is enabled, which can delete all data.",
                "Run 'millrace start' without --dev.");
        return section;
    }

    private static boolean letsEveryoneAdminister(AclEntry acl) {
        ResourcePattern pattern = acl.pattern();
        return acl.allows()
                && Set.of(AclEntry.WILDCARD_PRINCIPAL, ANONYMOUS).contains(acl.principal())
                && ADMINISTRATIVE.contains(acl.operation())
                && (pattern.kind() == ResourceKind.CLUSTER
                        || pattern.equals(new ResourcePattern(ResourceKind.TOPIC, ResourcePattern.WILDCARD, false)));
    }

    /** @param showValues whether the caller may describe configs */
    static Section configs(List<BrokerFacts> brokers, boolean showValues) {
        Section section =
                new Section(CONFIGS, "Compared the configs of " + Amounts.count(brokers.size(), "broker") + ".");
        TreeSet<String> keys = new TreeSet<>();
        brokers.forEach(broker -> keys.addAll(broker.configs().keySet()));
        keys.removeIf(OF_ONE_BROKER.asMatchPredicate());
        for (String key : keys) {
            Map<String, List<BrokerFacts>> byValue = group(brokers, broker -> comparable(key, broker.config(key)));
            if (byValue.size() > 1) {
                section.add(
                        "configs_differ",
                        key + " differs, so the result can depend on the broker: "
                                + describe(
                                        byValue,
                                        value -> showValues ? (value.isEmpty() ? "not set" : value) : "one value"),
                        "Run 'millrace config get --broker ID " + key
                                + "' to see where it is set. Remove a dynamic value with"
                                + " 'millrace config set --broker ID --delete " + key + "'. Otherwise, correct"
                                + " millrace.properties and " + Section.RESTART);
            }
        }
        section.add(
                brokers,
                broker -> broker.isClustered()
                        && (broker.is("replication.port", "0") || broker.is("cluster.messages.port", "0")),
                "random_ports",
                "an inter-broker port is chosen at random, so a firewall cannot allow it.",
                Section.setAndRestart("replication.port=5702 and cluster.messages.port=5703"));
        return section;
    }

    private static String comparable(String key, String value) {
        return UNORDERED_LISTS.contains(key)
                ? Stream.of(value.split("[,;]", -1)).map(String::strip).sorted().collect(Collectors.joining(","))
                : value;
    }

    static Section upgrade(List<BrokerFacts> brokers) {
        Map<String, List<BrokerFacts>> byVersion = group(brokers, BrokerFacts::version);
        Section section = new Section(UPGRADE, "Version " + describe(byVersion, version -> version));
        if (byVersion.size() > 1) {
            section.add(
                    "versions_differ",
                    "The brokers run different versions, so a rolling upgrade is unfinished.",
                    "Install the same version everywhere, and " + Section.RESTART);
        }
        return section;
    }

    private static Map<String, List<BrokerFacts>> group(
            Collection<BrokerFacts> brokers, Function<BrokerFacts, String> value) {
        return brokers.stream().collect(Collectors.groupingBy(value, LinkedHashMap::new, Collectors.toList()));
    }

    private static String describe(Map<String, List<BrokerFacts>> byValue, Function<String, String> shown) {
        List<String> parts = new ArrayList<>();
        byValue.forEach((value, brokers) -> parts.add(shown.apply(value) + " on " + Section.names(brokers)));
        return String.join("; ", parts) + ".";
    }
}
