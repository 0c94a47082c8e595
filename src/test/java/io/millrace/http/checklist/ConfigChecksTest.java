package io.millrace.http.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigChecksTest {
    private static BrokerFacts broker(int id, String version, Map<String, String> configs) {
        return new BrokerFacts(id, version, configs, List.of(), false, List.of(), -1, -1, 0, 0);
    }

    private static List<String> reasons(Section section) {
        return section.finish(name -> false).findings().stream()
                .map(Checklist.Finding::reason)
                .toList();
    }

    @Test
    void reportsOnlyTheConfigsThatShouldBeEqual() {
        List<BrokerFacts> brokers = List.of(
                broker(
                        1,
                        "1.0",
                        Map.of("node.id", "1", "log.dirs", "/a", "cluster", "a:1,b:1", "log.retention.ms", "777")),
                broker(
                        2,
                        "1.0",
                        Map.of("node.id", "2", "log.dirs", "/b", "cluster", "b:1, a:1", "num.network.threads", "9")));

        assertThat(reasons(ConfigChecks.configs(brokers, true)))
                .singleElement()
                .asString()
                .contains("log.retention.ms", "777 on broker 1", "not set on broker 2");
        assertThat(reasons(ConfigChecks.configs(brokers, false)))
                .singleElement()
                .asString()
                .doesNotContain("777");
    }

    @ParameterizedTest
    @CsvSource({
        "User:*, ALL, CLUSTER, kafka-cluster, 1",
        "User:ANONYMOUS, DELETE, TOPIC, *, 1",
        "User:*, DESCRIBE, TOPIC, *, 0",
        "User:*, ALL, TOPIC, scratch, 0",
        "User:ann, ALL, CLUSTER, kafka-cluster, 0"
    })
    void findsAclsThatLetEveryoneAdminister(
            String user, Operation operation, ResourceKind kind, String name, int findings) {
        AclEntry acl = new AclEntry(new ResourcePattern(kind, name, false), user, AclEntry.ANY_HOST, operation, true);

        assertThat(reasons(ConfigChecks.security(List.of(), AclSet.NONE.with(List.of(acl)))))
                .hasSize(findings);
    }

    @Test
    void findsAnAnonymousSuperUser() {
        BrokerFacts broker = broker(1, "1.0", Map.of("super.users", "User:admin; User:ANONYMOUS"));

        assertThat(reasons(ConfigChecks.security(List.of(broker), AclSet.NONE)))
                .anyMatch(reason -> reason.contains("super users"));
    }

    @Test
    void findsAnUnfinishedRollingUpgrade() {
        assertThat(reasons(ConfigChecks.upgrade(List.of(broker(1, "1.0", Map.of()), broker(2, "1.1", Map.of())))))
                .hasSize(1);
    }
}
