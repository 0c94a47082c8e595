package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.BOOLEAN;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.any;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Defines the access control configs, with Kafka's names and semantics. */
public final class AccessKeys {
    public static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    /** The value of {@code authorizer.class.name} that disables ACLs even where they are enforced by default. */
    public static final String NO_AUTHORIZER = "none";

    /** The class names of Kafka's built-in authorizers, current and former. */
    private static final Set<String> KAFKA_AUTHORIZERS = Set.of(
            STANDARD_AUTHORIZER, "kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer");

    static final ValueRule PRINCIPALS = new ValueRule(
            "a semicolon-separated list of principals such as User:ann",
            value -> principals((String) value).stream().allMatch(name -> name.indexOf(':') > 0));

    private AccessKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                        "authorizer.class.name",
                        STRING,
                        "",
                        new ValueRule(
                                "org.apache.kafka.metadata.authorizer.StandardAuthorizer, none or empty (custom authorizers are not"
                                        + " supported)",
                                value -> ((String) value).isBlank()
                                        || NO_AUTHORIZER.equals(((String) value).trim())
                                        || KAFKA_AUTHORIZERS.contains(((String) value).trim())),
                        "The authorizer. Set it to org.apache.kafka.metadata.authorizer.StandardAuthorizer to enforce"
                                + " ACLs, which you manage with kafka-acls.sh or 'millrace acl'. If empty, all operations are"
                                + " allowed, but --listen enforces ACLs, and a broker whose metadata has ACLs does not start."
                                + " If none, all operations are allowed in these cases too."),
                broker(
                        "super.users",
                        STRING,
                        "",
                        PRINCIPALS,
                        "The users, groups and roles that are allowed all operations regardless of ACLs, for example"
                                + " User:ann;Group:admins;Role:operator."),
                broker(
                        "anonymous.principal",
                        STRING,
                        "User:ANONYMOUS",
                        new ValueRule(
                                "a principal such as User:guest",
                                value -> ((String) value).trim().indexOf(':') > 0),
                        "The principal of unauthenticated Kafka clients. With a listener prefix, it applies to the clients"
                                + " of that listener."),
                broker(
                        "allow.everyone.if.no.acl.found",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether all principals are allowed all operations on a topic, group or other resource that"
                                + " has no ACLs."));
    }

    /** Returns whether a value of {@code authorizer.class.name} enforces ACLs. */
    public static boolean namesAuthorizer(String value) {
        return KAFKA_AUTHORIZERS.contains(value.trim());
    }

    /** Parses a list of principals, accepting several spellings of the user principal type. */
    public static List<String> principals(String list) {
        return Arrays.stream(list.split(";", -1))
                .map(String::trim)
                .filter(name -> !name.isEmpty())
                .map(name -> name.regionMatches(true, 0, "User:", 0, 5) ? "User:" + name.substring(5) : name)
                .toList();
    }
}
