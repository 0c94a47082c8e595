package io.millrace.cluster;

import io.millrace.quota.ClientQuotas;
import io.millrace.security.access.AccessRules;
import io.millrace.security.delegation.DelegationTokens;
import io.millrace.security.login.Users;

/**
 * What the cluster knows of who may do what, and how much of it. Immutable.
 *
 * @param users who may log in with a password
 * @param rules what callers may do once they are in, and who has which role
 * @param quotas how much clients may use
 * @param tokens with which programs log in for users
 */
public record SecurityImage(Users users, AccessRules rules, ClientQuotas quotas, DelegationTokens tokens) {
    public static final SecurityImage NONE =
            new SecurityImage(Users.NONE, AccessRules.NONE, ClientQuotas.NONE, DelegationTokens.NONE);

    /** Whether anybody logs in by what is kept here. */
    public boolean hasLogins() {
        return !users.credentials().isEmpty() || !tokens.byId().isEmpty();
    }

    SecurityImage with(Users changed) {
        return new SecurityImage(changed, rules, quotas, tokens);
    }

    SecurityImage with(AccessRules changed) {
        return new SecurityImage(users, changed, quotas, tokens);
    }

    SecurityImage with(ClientQuotas changed) {
        return new SecurityImage(users, rules, changed, tokens);
    }

    SecurityImage with(DelegationTokens changed) {
        return new SecurityImage(users, rules, quotas, changed);
    }
}
