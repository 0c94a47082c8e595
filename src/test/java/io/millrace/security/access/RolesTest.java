package io.millrace.security.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.millrace.testkit.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolesTest {
    private static final List<String> NAMES = List.of("*", "a", "ab", "b", "hardcode");
    private static final List<String> PRINCIPALS = List.of(
            "User:*", "User:ann", "User:bob", "Group:ops", "Group:dev", "Role:reader", "Role:writer", "Role:nobody's");
    private static final List<String> MEMBERS = List.of("User:ann", "User:bob", "Group:ops", "Group:dev");
    private static final AccessPolicy STRICT = new AccessPolicy(Set.of("role:chief"), false);

    @RepeatedTest(40)
    void whoHasRolesMayWhatSomebodyMayWithAllOfTheirRules(RepetitionInfo repetition) throws Exception {
        Random random = Seeds.random("roles", repetition.getCurrentRepetition());
        Roles roles = new Roles(Map.of("reader", some(random, MEMBERS), "writer", some(random, MEMBERS)));
        List<AclEntry> rules =
                Stream.generate(() -> rule(random)).limit(12).distinct().toList();
        Caller ann = new Caller("User:ann", "10.0.0.1", random.nextBoolean() ? Set.of("ops") : Set.of());

        Set<String> all = namesOf(ann, roles);
        List<AclEntry> own = rules.stream()
                .map(rule -> all.contains(rule.principal()) ? forPrincipal(rule, "User:ann") : rule)
                .distinct()
                .toList();
        KafkasAuthorizer kafka = new KafkasAuthorizer(STRICT, own);
        AclAccess access = new AclAccess(STRICT, index(rules, roles), ann);

        for (ResourceKind kind : List.of(ResourceKind.TOPIC, ResourceKind.GROUP)) {
            for (Operation operation : List.of(Operation.READ, Operation.WRITE, Operation.DESCRIBE, Operation.DELETE)) {
                String asked = ann + " " + operation + " " + kind + " with " + rules + " and " + roles;
                for (String name : NAMES) {
                    boolean expected = kafka.allows(ann, operation, kind, name);
                    assertEquals(expected, access.allows(operation, kind, name), name + ": " + asked);
                    assertEquals(expected, access.explain(operation, kind, name).allowed(), name + ": " + asked);
                }
                assertEquals(
                        kafka.allowsSomewhere(ann, operation, kind),
                        access.allowsByResourceType(operation, kind),
                        asked);
            }
        }
    }

    /** Everything a caller is called, worked out in the plainest way. */
    private static Set<String> namesOf(Caller caller, Roles roles) {
        Set<String> own = Stream.concat(
                        Stream.of(caller.principal()), caller.groups().stream().map(group -> "Group:" + group))
                .collect(Collectors.toSet());
        return Stream.concat(
                        own.stream(),
                        roles.members().keySet().stream()
                                .filter(role -> own.stream().anyMatch(roles.of(role)::contains))
                                .map(role -> "Role:" + role))
                .collect(Collectors.toSet());
    }

    private static Set<String> some(Random random, List<String> from) {
        Set<String> chosen = from.stream().filter(one -> random.nextInt(3) == 0).collect(Collectors.toSet());
        return chosen.isEmpty() ? Set.of("User:bob") : chosen;
    }

    private static AclEntry rule(Random random) {
        return new AclEntry(
                new ResourcePattern(
                        random.nextInt(4) == 0 ? ResourceKind.GROUP : ResourceKind.TOPIC,
                        NAMES.get(random.nextInt(NAMES.size())),
                        random.nextBoolean()),
                PRINCIPALS.get(random.nextInt(PRINCIPALS.size())),
                random.nextInt(5) == 0 ? "10.9.0.0/16" : "*",
                List.of(Operation.values()).get(random.nextInt(7)),
                random.nextInt(3) > 0);
    }

    private static AclEntry forPrincipal(AclEntry rule, String principal) {
        return new AclEntry(rule.pattern(), principal, rule.host(), rule.operation(), rule.allows());
    }

    private static AclSet index(List<AclEntry> rules, Roles roles) {
        return new AclSet(rules.stream().collect(Collectors.groupingBy(AclEntry::pattern)), roles);
    }

    @Test
    void saysThroughWhomSomebodyHasARole() {
        Roles roles = new Roles(Map.of("analyst", Set.of("User:ann", "Group:ops")));

        assertThat(roles.grantedVia("Role:analyst", new Caller("User:ann", "10.0.0.1")))
                .contains("User:ann");
        assertThat(roles.grantedVia("Role:analyst", new Caller("User:bob", "10.0.0.1", Set.of("dev", "ops"))))
                .contains("Group:ops");
        assertThat(roles.grantedVia("Role:analyst", new Caller("User:bob", "10.0.0.1")))
                .isEmpty();
        assertThat(roles.grantedVia("User:ann", new Caller("User:ann", "10.0.0.1")))
                .isEmpty();
    }

    @Test
    void superUsersMayBeARole() {
        AclAccess ann = new AclAccess(
                STRICT,
                index(List.of(), new Roles(Map.of("chief", Set.of("User:ann")))),
                new Caller("User:ann", "10.0.0.1"));

        assertThat(ann.allowsOnCluster(Operation.ALTER)).isTrue();
    }

    @Test
    void aMemberAndItsRuleAreTheSame() {
        Roles roles = new Roles(Map.of("a:b ü", Set.of("User:ann", "Group:cn=ops,dc=example")));

        assertThat(roles.toAcls().stream().map(RoleMember::of))
                .containsExactlyInAnyOrder(
                        Optional.of(new RoleMember("a:b ü", "User:ann")),
                        Optional.of(new RoleMember("a:b ü", "Group:cn=ops,dc=example")));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            Role:analyst, User:*,       *,        ALL,  true,  Create the ACLs for User:*
            Role:analyst, Role:other,   *,        ALL,  true,  must be a user or a group
            Role:analyst, User:,        *,        ALL,  true,  must be a user or a group
            Role:analyst, User:ann,     10.0.0.1, ALL,  true,  from all hosts
            Role:analyst, User:ann,     *,        CREATE_TOKENS, true,  ALL operations
            Role:analyst, User:ann,     *,        ALL,  false, allow ALL
            Role:,        User:ann,     *,        ALL,  true,  A role name must be 1 to
            Role:*,       User:ann,     *,        ALL,  true,  must not contain '*'
            """)
    void namesWhatIsWrongWithAMember(
            String role, String member, String host, Operation operation, boolean allows, String reason) {
        AclEntry rule =
                new AclEntry(new ResourcePattern(ResourceKind.USER, role, false), member, host, operation, allows);

        assertThat(RoleMember.validate(rule))
                .hasValueSatisfying(why -> assertThat(why).contains(reason));
        assertThat(RoleMember.of(rule)).isEmpty();
    }
}
