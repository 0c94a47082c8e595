package io.millrace.security.kerberos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.millrace.security.kerberos.PrincipalToLocalRules.UnmappedException;
import io.millrace.testkit.SeededTest;
import io.millrace.testkit.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.security.kerberos.KerberosName;
import org.apache.kafka.common.security.kerberos.KerberosShortNamer;
import org.junit.jupiter.api.Test;

/** Compares the mapping of principals with Kafka's. */
class PrincipalToLocalRulesTest {
    private static final String REALM = "A.COM";
    private static final String INVALID = "<invalid rule>";
    private static final String UNMAPPED = "<unmapped>";

    @SeededTest(rounds = 1, longRounds = 20)
    void mapsRandomPrincipalsAsKafkaDoes(int repetition) {
        Random random = Seeds.random("principal rules", repetition);
        int mapped = 0;
        for (int i = 0; i < 5_000; i++) {
            List<String> rules = Stream.generate(() -> rule(random))
                    .limit(1 + random.nextInt(3))
                    .toList();
            String principal = pick(random, "ann", "App.app", "kafka", "pc$", "a-a")
                    + pick(random, "", "", "", "/Host.a.com", "/admin", "/a/b")
                    + pick(random, "@A.COM", "@A.COM", "@B.COM", "@a.com");

            String user = ours(rules, principal);

            assertThat(user).as("%s with %s", principal, rules).isEqualTo(kafkas(rules, principal));
            mapped += user.startsWith("<") ? 0 : 1;
        }
        assertThat(mapped).isGreaterThan(500);
    }

    @Test
    void namesThePrincipalAndTheRealmIfNoRuleApplies() {
        assertThatThrownBy(() -> new PrincipalToLocalRules(REALM, List.of("DEFAULT")).userName("ann@B.COM"))
                .hasMessageContainingAll("ann@B.COM", REALM, PrincipalToLocalRules.KEY);
    }

    private static String rule(Random random) {
        if (random.nextInt(5) == 0) {
            return pick(random, "DEFAULT", "DEFAULT", "DEFAULT", "DEFAULT", "DEFAULT", "DEFAULT/L", "default", "");
        }
        return "RULE:[" + pick(random, "1", "1", "2", "2", "3") + ":"
                + pick(random, "$1", "$1", "$1@$0", "$1@$0", "$2", "$1-$2@$0", "x$0", "$", "$3") + "]"
                + pick(random, "", "", "(.*)", "(.*@A\\.COM)", "(App.*)", "(a)", "(^.*@B.COM$)")
                + pick(random, "", "s/@.*//", "s/@.*//", "s/a/X/", "s/a/X/g", "s/(.*)@.*/$1/", "s/.*//", "s/a/$4/")
                + pick(random, "", "", "", "/L", "/U", "L", "/", random.nextInt(10) == 0 ? "/X" : "");
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static String ours(List<String> rules, String principal) {
        try {
            return new PrincipalToLocalRules(REALM, rules).userName(principal);
        } catch (IllegalArgumentException invalid) {
            return INVALID;
        } catch (UnmappedException unmapped) {
            return UNMAPPED;
        }
    }

    /** Kafka accepts an empty user name, which Millrace rejects. */
    private static String kafkas(List<String> rules, String principal) {
        KerberosShortNamer namer;
        try {
            namer = KerberosShortNamer.fromUnparsedRules(REALM, rules);
        } catch (IllegalArgumentException invalid) {
            return INVALID;
        }
        try {
            String user = namer.shortName(KerberosName.parse(principal));
            return user.isEmpty() ? UNMAPPED : user;
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException unmapped) {
            return UNMAPPED;
        }
    }
}
