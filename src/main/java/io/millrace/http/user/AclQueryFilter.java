package io.millrace.http.user;

import io.millrace.http.ApiRequest;
import io.millrace.http.spec.Param;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** An ACL filter that matches the ACLs satisfying every query parameter. Immutable. */
record AclQueryFilter(List<Predicate<AclEntry>> parts) implements Predicate<AclEntry> {
    /** A filter-only pattern type that selects every ACL that applies to a name, whatever its pattern type. */
    private static final String MATCH = "MATCH";

    private static final String ANY = "ANY";

    static final List<Param> PERMISSION = List.of(
            Param.text("principal", "Username, or a principal as type:name"),
            Param.text("operation", "Kafka ACL operation, such as READ or ALL"),
            Param.text("resource_type", AclJson.RESOURCE_TYPES),
            Param.text("resource_name", "Name of the resource"));

    static final List<Param> DETAILS = List.of(
            Param.text("host", "Host of the ACL: an IP address, a CIDR range, or * for all hosts"),
            Param.oneOf("permission", "Permission type of the ACL", "ALLOW", "DENY"),
            Param.oneOf(
                    "pattern_type",
                    "Resource pattern type. MATCH selects every ACL that applies to resource_name",
                    "LITERAL",
                    "PREFIXED",
                    "MATCH",
                    "ANY"),
            Param.text("search", "Substring to match in the principal or the resource name"));

    AclQueryFilter {
        parts = List.copyOf(parts);
    }

    static AclQueryFilter of(ApiRequest request) {
        List<Predicate<AclEntry>> parts = new ArrayList<>();
        request.queryParameter("principal")
                .map(AclJson::principal)
                .ifPresent(who -> parts.add(rule -> rule.principal().equals(who)));
        request.queryParameter("host")
                .ifPresent(host -> parts.add(rule -> rule.host().equals(host)));
        request.queryParameter("operation")
                .map(word -> AclJson.parseEnum(Operation.values(), "operation", word))
                .ifPresent(operation -> parts.add(rule -> rule.operation() == operation));
        request.queryParameter("permission")
                .map(word -> AclJson.parseChoice("permission", word, AclJson.ALLOW, AclJson.DENY))
                .ifPresent(word -> parts.add(rule -> rule.allows() == word.equals(AclJson.ALLOW)));
        request.queryParameter("resource_type")
                .map(word -> AclJson.parseEnum(ResourceKind.values(), "resource_type", word))
                .ifPresent(kind -> parts.add(rule -> rule.pattern().kind() == kind));
        ofPattern(request).ifPresent(parts::add);
        request.queryParameter("search")
                .filter(text -> !text.isEmpty())
                .map(text -> text.toLowerCase(Locale.ROOT))
                .ifPresent(text -> parts.add(
                        rule -> (rule.principal() + "\n" + rule.pattern().name())
                                .toLowerCase(Locale.ROOT)
                                .contains(text)));
        return new AclQueryFilter(parts);
    }

    private static Optional<Predicate<AclEntry>> ofPattern(ApiRequest request) {
        String type = request.queryParameter("pattern_type")
                .map(word -> AclJson.parseChoice("pattern_type", word, AclJson.LITERAL, AclJson.PREFIXED, MATCH, ANY))
                .orElse(ANY);
        Optional<String> name = request.queryParameter("resource_name");
        if (type.equals(MATCH)) {
            return name.map(it -> rule -> matchesName(rule.pattern(), it));
        }
        if (type.equals(ANY)) {
            return name.map(it -> rule -> rule.pattern().name().equals(it));
        }
        boolean prefixed = type.equals(AclJson.PREFIXED);
        return Optional.of(rule -> rule.pattern().prefixed() == prefixed
                && name.map(rule.pattern().name()::equals).orElse(true));
    }

    /** Returns whether a pattern matches a name. */
    private static boolean matchesName(ResourcePattern pattern, String name) {
        return pattern.prefixed()
                ? name.startsWith(pattern.name())
                : pattern.name().equals(name) || pattern.name().equals(ResourcePattern.WILDCARD);
    }

    @Override
    public boolean test(AclEntry rule) {
        return parts.stream().allMatch(part -> part.test(rule));
    }

    boolean matchesAll() {
        return parts.isEmpty();
    }
}
