package io.millrace.http.user;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.common.text.Whitespace;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AddressRange;
import io.millrace.security.access.Operation;
import io.millrace.security.access.PrincipalParser;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.RoleMember;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts ACLs to and from JSON, using Kafka's names. Lowercase and dashed spellings are also accepted. Stateless. */
final class AclJson {
    static final String LITERAL = "LITERAL";
    static final String PREFIXED = "PREFIXED";
    static final String ALLOW = "ALLOW";
    static final String DENY = "DENY";
    static final String RESOURCE_TYPES = "TOPIC, GROUP, CLUSTER, TRANSACTIONAL_ID, DELEGATION_TOKEN or USER";

    record NewAcl(
            String principal,
            @Doc("Kafka ACL operation, such as READ or ALL") String operation,
            @Doc(RESOURCE_TYPES) String resourceType,

            @Doc("Required except for the cluster") @Nullable
            String resourceName,

            @OneOf({LITERAL, PREFIXED}) @Nullable String patternType,
            @Nullable String host,
            @OneOf({ALLOW, DENY}) @Nullable String permission) {}

    record Resource(
            ResourceKind resourceType,
            String resourceName,
            @OneOf({LITERAL, PREFIXED}) String patternType) {
        static Resource of(ResourcePattern pattern) {
            return new Resource(pattern.kind(), pattern.name(), pattern.prefixed() ? PREFIXED : LITERAL);
        }
    }

    record Acl(
            @JsonUnwrapped Resource resource,
            String principal,
            String host,
            Operation operation,
            @OneOf({ALLOW, DENY}) String permission) {
        static Acl of(AclEntry acl) {
            return new Acl(
                    Resource.of(acl.pattern()),
                    acl.principal(),
                    acl.host(),
                    acl.operation(),
                    acl.allows() ? ALLOW : DENY);
        }

        static List<Acl> ofAll(Collection<AclEntry> acls) {
            return acls.stream().map(Acl::of).toList();
        }
    }

    private AclJson() {}

    /** Parses one ACL of a request. */
    static AclEntry parseAcl(NewAcl acl) {
        String who = principal(acl.principal());
        Operation operation = parseEnum(Operation.values(), "operation", acl.operation());
        ResourceKind kind = parseEnum(ResourceKind.values(), "resource_type", acl.resourceType());
        String name = Objects.requireNonNullElse(
                acl.resourceName(), kind == ResourceKind.CLUSTER ? ResourcePattern.CLUSTER_NAME : "");
        String pattern =
                parseChoice("pattern_type", Objects.requireNonNullElse(acl.patternType(), LITERAL), LITERAL, PREFIXED);
        String host = Objects.requireNonNullElse(acl.host(), AclEntry.ANY_HOST);
        String permission = parseChoice("permission", Objects.requireNonNullElse(acl.permission(), ALLOW), ALLOW, DENY);
        check(kind, name, operation, host);
        PrincipalParser.validate(who).or(() -> Whitespace.validationError(name)).ifPresent(why -> {
            throw invalid(why);
        });
        AclEntry rule = new AclEntry(
                new ResourcePattern(kind, name, pattern.equals(PREFIXED)),
                who,
                host,
                operation,
                permission.equals(ALLOW));
        RoleMember.validate(rule).ifPresent(why -> {
            throw invalid(why);
        });
        return rule;
    }

    private static void check(ResourceKind kind, String name, Operation operation, String host) {
        if (name.isEmpty()) {
            throw invalid("The field 'resource_name' is missing or empty. Use * to match all names.");
        }
        if (kind == ResourceKind.CLUSTER && !name.equals(ResourcePattern.CLUSTER_NAME)) {
            throw invalid(
                    "The cluster resource name must be " + ResourcePattern.CLUSTER_NAME + ", not '" + name + "'.");
        }
        if (operation != Operation.ALL && (kind.operations() & operation.bit()) == 0) {
            throw invalid("Operation " + operation + " does not apply to resource type " + kind + ". Valid operations: "
                    + operationsOf(kind) + ", ALL.");
        }
        if (host.isBlank() || (host.contains("/") && !AddressRange.isValid(host))) {
            throw invalid("Invalid host '" + host
                    + "'. Use an IP address, a CIDR range such as 10.0.0.0/8, or * for all hosts.");
        }
    }

    private static String operationsOf(ResourceKind kind) {
        return operations(kind).stream().map(Operation::name).collect(Collectors.joining(", "));
    }

    /** Returns the operations that apply to a resource type. */
    static List<Operation> operations(ResourceKind kind) {
        return Arrays.stream(Operation.values())
                .filter(operation -> (kind.operations() & operation.bit()) != 0)
                .toList();
    }

    /** Parses a bare user name, or a principal with type and name. */
    static String principal(String who) {
        int colon = who.indexOf(':');
        if (who.isBlank() || colon == 0) {
            throw invalid(
                    "Invalid principal '" + who + "'. Use a name such as ann, or a type and a name such as User:ann.");
        }
        return PrincipalParser.parse(who);
    }

    /** Parses an enum constant. */
    static <E extends Enum<E>> E parseEnum(E[] values, String field, String given) {
        String name = parseChoice(field, given, names(values));
        return Arrays.stream(values)
                .filter(value -> value.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Matches one of the known values, ignoring case. */
    static String parseChoice(String field, String given, String... known) {
        String name = given.strip().replace('-', '_').toUpperCase(Locale.ROOT);
        if (!List.of(known).contains(name)) {
            throw invalid("Unknown " + field + " '" + given + "'. Valid values: " + String.join(", ", known) + ".");
        }
        return name;
    }

    private static String[] names(Enum<?>[] values) {
        return Arrays.stream(values).map(Enum::name).toArray(String[]::new);
    }

    static RequestRejectedException invalid(String sentence) {
        return new RequestRejectedException(ProblemCode.UNPROCESSABLE, sentence);
    }

    /** Returns what identifies these ACLs in a plan. */
    static List<String> identities(List<AclEntry> acls) {
        return acls.stream().map(AclEntry::toString).sorted().toList();
    }
}
