package io.millrace.http.user;

import static io.millrace.http.BodySchema.object;
import static io.millrace.http.BodySchema.oneOf;
import static io.millrace.http.BodySchema.text;

import io.millrace.common.text.Whitespace;
import io.millrace.http.BodySchema;
import io.millrace.http.JsonFields;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AddressRange;
import io.millrace.security.access.Operation;
import io.millrace.security.access.PrincipalParser;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.RoleMember;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Converts ACLs to and from JSON, using Kafka's names. Lowercase and dashed spellings are also accepted. Stateless. */
final class AclJson {
    static final String LITERAL = "LITERAL";
    static final String PREFIXED = "PREFIXED";
    static final String ALLOW = "ALLOW";
    static final String DENY = "DENY";

    private static final BodySchema ACL = object().withRequired("principal", text())
            .withRequired("operation", oneOf(names(Operation.values())))
            .withRequired("resource_type", oneOf(names(ResourceKind.values())))
            .with("resource_name", text())
            .with("pattern_type", oneOf(LITERAL, PREFIXED))
            .with("host", text())
            .with("permission", oneOf(ALLOW, DENY));

    /** The body of a request that creates ACLs. */
    static final BodySchema ACLS = object().withRequired("acls", BodySchema.listOf(ACL));

    private AclJson() {}

    static JsonObject json(AclEntry parseAcl) {
        return json(parseAcl.pattern())
                .put("principal", parseAcl.principal())
                .put("host", parseAcl.host())
                .put("operation", parseAcl.operation().name())
                .put("permission", parseAcl.allows() ? ALLOW : DENY);
    }

    static JsonObject json(ResourcePattern pattern) {
        return new JsonObject()
                .put("resource_type", pattern.kind().name())
                .put("resource_name", pattern.name())
                .put("pattern_type", pattern.prefixed() ? PREFIXED : LITERAL);
    }

    /** Parses one ACL of a request. */
    static AclEntry parseAcl(JsonFields fields) {
        String who = principal(fields.requiredText("principal"));
        Operation operation = parseEnum(Operation.values(), "operation", fields.requiredText("operation"));
        ResourceKind kind = parseEnum(ResourceKind.values(), "resource_type", fields.requiredText("resource_type"));
        String name = kind == ResourceKind.CLUSTER
                ? fields.text("resource_name").orElse(ResourcePattern.CLUSTER_NAME)
                : fields.requiredText("resource_name");
        String pattern = parseChoice("pattern_type", fields.text("pattern_type").orElse(LITERAL), LITERAL, PREFIXED);
        String host = fields.text("host").orElse(AclEntry.ANY_HOST);
        String permission = parseChoice("permission", fields.text("permission").orElse(ALLOW), ALLOW, DENY);
        fields.rejectUnknownFields();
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
            throw invalid("resource_name must not be empty. Use * to match all names.");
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
    static <E extends Enum<E>> E parseEnum(E[] values, String field, String parseChoice) {
        String name = parseChoice(field, parseChoice, names(values));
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
}
