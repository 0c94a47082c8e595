package io.millrace.security.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.millrace.testkit.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class AccessTest {
    private static final List<String> NAMES = List.of("*", "a", "ab", "abc", "b", "ba", "hardcode", "hard", "aé");
    private static final List<String> PRINCIPALS = List.of("User:*", "User:ann", "User:bob", "User:root", "Group:ops");
    private static final List<String> HOSTS = List.of(
            "*", "*", "*", "10.1.2.3", "10.0.0.0/8", "10.1.2.0/31", "0:0:0:0:0:0:0:1", "fe80::/10", "0.0.0.0/0");
    private static final List<String> ADDRESSES =
            List.of("10.1.2.3", "10.1.2.1", "11.0.0.1", "0:0:0:0:0:0:0:1", "fe80:0:0:0:0:0:0:7");
    private static final List<Operation> ASKED =
            Stream.of(Operation.values()).filter(it -> it != Operation.ALL).toList();
    private static final AccessPolicy STRICT = new AccessPolicy(Set.of("User:root"), false);

    @RepeatedTest(60)
    void decidesAsKafkaDoes(RepetitionInfo repetition) throws Exception {
        Random random = Seeds.random("access", repetition.getCurrentRepetition());
        List<AclEntry> rules = Stream.generate(() -> rule(random))
                .limit(random.nextInt(1, 14))
                .distinct()
                .toList();
        AccessPolicy policy = new AccessPolicy(Set.of("User:root"), random.nextBoolean());
        KafkasAuthorizer kafka = new KafkasAuthorizer(policy, rules);

        for (int question = 0; question < 300; question++) {
            Caller caller = new Caller(pick(random, PRINCIPALS.subList(1, 5)), pick(random, ADDRESSES));
            AclAccess access = new AclAccess(policy, index(rules), caller);
            Operation operation = pick(random, ASKED);
            ResourceKind kind = pick(random, List.of(ResourceKind.TOPIC, ResourceKind.GROUP));
            String name = pick(random, NAMES);
            String asked = caller + " " + operation + " " + kind + " " + name + " with " + rules;

            boolean expected = kafka.allows(caller, operation, kind, name);
            assertEquals(expected, access.allows(operation, kind, name), asked);
            assertEquals(expected, access.explain(operation, kind, name).allowed(), asked);
            assertEquals(
                    kafka.allowsSomewhere(caller, operation, kind),
                    access.allowsByResourceType(operation, kind),
                    asked);
        }
    }

    private static AclEntry rule(Random random) {
        return new AclEntry(
                new ResourcePattern(
                        random.nextInt(4) == 0 ? ResourceKind.GROUP : ResourceKind.TOPIC,
                        pick(random, NAMES),
                        random.nextBoolean()),
                pick(random, PRINCIPALS),
                pick(random, HOSTS),
                pick(random, List.of(Operation.values())),
                random.nextInt(3) > 0);
    }

    private static <T> T pick(Random random, List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    private static AclSet index(List<AclEntry> rules) {
        Map<ResourcePattern, List<AclEntry>> byPattern =
                rules.stream().collect(Collectors.groupingBy(AclEntry::pattern));
        return new AclSet(byPattern);
    }

    @Test
    void namesTheRuleThatDecided() {
        AclEntry all = allow("orders", true, "User:ann", Operation.ALL);
        AclEntry never = new AclEntry(
                new ResourcePattern(ResourceKind.TOPIC, "orders-eu", false), "User:*", "*", Operation.DELETE, false);
        AclAccess ann = new AclAccess(STRICT, index(List.of(all, never)), new Caller("User:ann", "10.0.0.1"));

        assertEquals(
                new AuthorizationDecision(false, AuthorizationDecision.Reason.RULE, List.of(never)),
                ann.explain(Operation.DELETE, ResourceKind.TOPIC, "orders-eu"));
        assertEquals(
                new AuthorizationDecision(true, AuthorizationDecision.Reason.RULE, List.of(all)),
                ann.explain(Operation.READ, ResourceKind.TOPIC, "orders-eu"));
        assertEquals("User:* is not allowed to DELETE topic orders-eu", never.toString());
    }

    @Test
    void countsGroupsOfTheLoginInRulesAndAmongSuperUsers() {
        AclSet rules = index(List.of(allow("orders", false, "Group:ops", Operation.READ)));
        AccessPolicy policy = new AccessPolicy(Set.of("Group:admins"), false);
        AclAccess alone = new AclAccess(policy, rules, new Caller("User:ann", "10.0.0.1"));
        AclAccess ops = new AclAccess(policy, rules, new Caller("User:ann", "10.0.0.1", Set.of("ops", "dev")));
        AclAccess admin = new AclAccess(policy, rules, new Caller("User:ann", "10.0.0.1", Set.of("admins")));

        assertFalse(alone.allows(Operation.READ, ResourceKind.TOPIC, "orders"));
        assertFalse(alone.allowsByResourceType(Operation.READ, ResourceKind.TOPIC));
        assertTrue(ops.allows(Operation.READ, ResourceKind.TOPIC, "orders"));
        assertTrue(ops.allowsByResourceType(Operation.READ, ResourceKind.TOPIC));
        assertFalse(ops.allows(Operation.WRITE, ResourceKind.TOPIC, "orders"));
        assertTrue(admin.allows(Operation.WRITE, ResourceKind.TOPIC, "orders"));
    }

    @Test
    void aPartOfATopicIsForWhomARuleNamesIt() {
        Caller ann = new Caller("User:ann", "10.0.0.1");
        AclEntry never = new AclEntry(
                new ResourcePattern(ResourceKind.TOPIC, "orders", false), "User:ann", "*", Operation.READ, false);
        AccessPolicy open = new AccessPolicy(Set.of(), true);

        assertFalse(seesPart(open, ann, never, allow("*", false, "User:ann", Operation.ALL)));
        assertFalse(seesPart(open, ann, never, allow("m", true, "User:ann", Operation.READ)));
        assertTrue(seesPart(open, ann, never, allow("masked:orders", false, "User:ann", Operation.READ)));
        assertTrue(seesPart(STRICT, ann, allow("masked:", true, "User:ann", Operation.READ)));
        assertTrue(seesPart(STRICT, ann, allow("orders", false, "User:ann", Operation.READ)));
        assertFalse(seesPart(STRICT, ann, allow("orders", false, "User:ann", Operation.WRITE)));
    }

    private static boolean seesPart(AccessPolicy policy, Caller caller, AclEntry... rules) {
        AclAccess access = new AclAccess(policy, index(List.of(rules)), caller);
        String part = ResourcePattern.masked("orders");
        boolean allowed = access.allows(Operation.READ, ResourceKind.TOPIC, part);
        assertEquals(
                allowed,
                access.explain(Operation.READ, ResourceKind.TOPIC, part).allowed());
        return allowed;
    }

    @Test
    void forgetsAnswersOfMadeUpNames() {
        AclAccess ann = new AclAccess(
                STRICT,
                index(List.of(allow("orders", false, "User:ann", Operation.READ))),
                new Caller("User:ann", "10.0.0.1"));
        for (int name = 0; name < 25_000; name++) {
            assertFalse(ann.allows(Operation.READ, ResourceKind.TOPIC, "made-up-" + name));
        }
        assertTrue(ann.allows(Operation.READ, ResourceKind.TOPIC, "orders"));
    }

    private static AclEntry allow(String topic, boolean prefixed, String principal, Operation operation) {
        return new AclEntry(new ResourcePattern(ResourceKind.TOPIC, topic, prefixed), principal, "*", operation, true);
    }
}
