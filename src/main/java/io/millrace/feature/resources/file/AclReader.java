package io.millrace.feature.resources.file;

import io.millrace.feature.resources.file.Declaration.Acl;
import io.millrace.feature.resources.yaml.Fields;
import io.millrace.feature.resources.yaml.YamlNode;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AddressRange;
import io.millrace.security.access.Operation;
import io.millrace.security.access.PrincipalParser;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.RoleMember;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads an item of the {@code acls} section, in the terms of {@code millrace acl grant}. Stateless. */
public final class AclReader {
    private static final int MAX_LENGTH = 10_000;
    private static final Map<String, ResourceKind> KINDS = new LinkedHashMap<>();

    static {
        Stream.of(ResourceKind.values()).forEach(kind -> KINDS.put(key(kind), kind));
    }

    private static final List<String> KEYS = Stream.concat(
                    Stream.of("principal", "allow", "deny", "role", "host", "patternType"), KINDS.keySet().stream())
            .toList();

    private AclReader() {}

    /** Returns the key that names a resource of this type. */
    public static String key(ResourceKind kind) {
        return switch (kind) {
            case TRANSACTIONAL_ID -> "transactionalId";
            case DELEGATION_TOKEN -> "delegationToken";
            default -> word(kind);
        };
    }

    /** Returns a constant as the file spells it, such as {@code describe-configs}. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether an ACL with this operation can ever match a request for this type of resource. */
    public static boolean applies(Operation operation, ResourceKind kind) {
        return operation == Operation.ALL || (kind.operations() & operation.bit()) != 0;
    }

    /** Returns one ACL for each operation or role of the item. */
    static List<Acl> read(YamlNode node) {
        Fields fields = new Fields(node, "an ACL", KEYS);
        String principal = PrincipalParser.parse(name(fields.require("principal"), "The principal"));
        if (principal.startsWith(":") || principal.endsWith(":")) {
            throw node.error("Invalid principal '" + principal + "'. Use a name such as ann, User:ann or Group:ops.");
        }
        String effect = fields.exactlyOne(List.of("allow", "deny", "role"));
        List<YamlNode> items = fields.require(effect).oneOrMore();
        if (items.isEmpty()) {
            throw node.error("The list in '" + effect + "' is empty.");
        }
        if (effect.equals("role")) {
            Fields assignment = new Fields(node, "a role assignment", List.of("principal", "role"));
            return assignment.require("role").oneOrMore().stream()
                    .map(role -> membership(role, principal))
                    .toList();
        }
        ResourcePattern pattern = pattern(fields);
        String host = fields.find("host").map(AclReader::host).orElse(AclEntry.ANY_HOST);
        List<Acl> acls = new ArrayList<>();
        for (YamlNode item : items) {
            AclEntry entry =
                    new AclEntry(pattern, principal, host, operation(item, pattern.kind()), effect.equals("allow"));
            RoleMember.validate(entry).ifPresent(why -> {
                throw node.error(why);
            });
            acls.add(new Acl(node.line(), entry));
        }
        return List.copyOf(acls);
    }

    private static Acl membership(YamlNode role, String principal) {
        RoleMember member = new RoleMember(role.name("The role"), principal);
        member.validate().ifPresent(why -> {
            throw role.error(why);
        });
        return new Acl(role.line(), member.toAcl());
    }

    private static ResourcePattern pattern(Fields fields) {
        String key = fields.exactlyOne(List.copyOf(KINDS.keySet()));
        ResourceKind kind = Objects.requireNonNull(KINDS.get(key));
        YamlNode value = fields.require(key);
        Optional<Boolean> prefixed = fields.find("patternType").map(AclReader::isPrefixed);
        if (kind == ResourceKind.CLUSTER) {
            if (!List.of("true", ResourcePattern.CLUSTER_NAME).contains(value.text(key))) {
                throw value.error("The cluster has no name in an ACL. Write 'cluster: true'.");
            }
            return new ResourcePattern(kind, ResourcePattern.CLUSTER_NAME, prefixed.orElse(false));
        }
        String name = name(value, "The " + key + " name");
        return prefixed.isEmpty() && name.length() > 1 && name.endsWith("*")
                ? new ResourcePattern(kind, name.substring(0, name.length() - 1), true)
                : new ResourcePattern(kind, name, prefixed.orElse(false));
    }

    private static boolean isPrefixed(YamlNode node) {
        return switch (node.text("patternType").toLowerCase(Locale.ROOT)) {
            case "prefixed" -> true;
            case "literal" -> false;
            default -> throw node.error("patternType must be literal or prefixed.");
        };
    }

    private static Operation operation(YamlNode node, ResourceKind kind) {
        String written = node.text("An operation");
        List<Operation> valid = Stream.of(Operation.values())
                .filter(operation -> applies(operation, kind))
                .toList();
        return valid.stream()
                .filter(operation -> word(operation).replace("-", "").equalsIgnoreCase(written.replaceAll("[-_]", "")))
                .findFirst()
                .orElseThrow(() -> node.error("'" + written + "' is not an operation on a " + word(kind) + ". "
                        + Fields.hint(
                                written, valid.stream().map(AclReader::word).toList())));
    }

    private static String host(YamlNode node) {
        String host = name(node, "The host");
        if (host.contains("/") && !AddressRange.isValid(host)) {
            throw node.error("'" + host + "' is not a valid CIDR range, such as 10.0.0.0/8.");
        }
        return host;
    }

    private static String name(YamlNode node, String what) {
        String name = node.name(what);
        if (name.length() > MAX_LENGTH) {
            throw node.error("Names in an ACL must be at most " + MAX_LENGTH + " characters long.");
        }
        return name;
    }
}
