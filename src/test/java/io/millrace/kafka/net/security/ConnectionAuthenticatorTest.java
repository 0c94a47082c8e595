package io.millrace.kafka.net.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.security.access.Access;
import io.millrace.security.access.AccessPolicy;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.AclEntry;
import io.millrace.security.access.AclSet;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ConnectionAuthenticatorTest {
    private static final AclSet OPS_READ = AclSet.NONE.with(List.of(new AclEntry(
            new ResourcePattern(ResourceKind.TOPIC, "orders", false), "Group:ops", "*", Operation.READ, true)));

    private AclSet rules = OPS_READ;
    private final AclAuthorizer control =
            new AclAuthorizer(Optional.of(new AccessPolicy(Set.of(), false)), () -> rules);
    private final ConnectionAuthenticator connectionAuthenticator =
            new ConnectionAuthenticator(new Peer("127.0.0.1", 5000, "127.0.0.1", 9092, "SASL_SSL"), true);

    private boolean mayRead() {
        return connectionAuthenticator.access(control).allows(Operation.READ, ResourceKind.TOPIC, "orders");
    }

    @Test
    void groupsCountAsTheLatestLoginBroughtThem() {
        assertThat(mayRead()).isFalse();
        connectionAuthenticator.setAuthenticated("ann", Set.of("ops"));
        assertThat(mayRead()).isTrue();
        connectionAuthenticator.setAuthenticated("ann", Set.of("dev"));
        assertThat(mayRead()).isFalse();
    }

    @Test
    void worksOutWhoAsksOnceUntilTheRulesChange() {
        connectionAuthenticator.setAuthenticated("ann", Set.of("ops"));
        Access first = connectionAuthenticator.access(control);
        assertThat(connectionAuthenticator.access(control)).isSameAs(first);

        rules = AclSet.NONE;

        assertThat(mayRead()).isFalse();
    }
}
