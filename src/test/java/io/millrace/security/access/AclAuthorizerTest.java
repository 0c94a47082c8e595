package io.millrace.security.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class AclAuthorizerTest {
    @Test
    void dropsTheCachedDecisionsOfAllCallersWhenTheAclsChange() {
        AclSet first = new AclSet(Map.of());
        AtomicReference<AclSet> acls = new AtomicReference<>(first);
        AclAuthorizer authorizer = new AclAuthorizer(Optional.of(new AccessPolicy(Set.of(), false)), acls::get);
        Caller ann = new Caller("User:ann", "127.0.0.1");
        Access cached = authorizer.of(ann);
        assertThat(authorizer.of(ann)).isSameAs(cached);

        acls.set(new AclSet(Map.of()));
        assertThat(authorizer.of(new Caller("User:bob", "127.0.0.1"))).isNotSameAs(cached);
        acls.set(first);

        assertThat(authorizer.of(ann)).isNotSameAs(cached);
    }
}
