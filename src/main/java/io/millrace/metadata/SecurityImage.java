package io.millrace.metadata;

import io.millrace.security.access.AclSet;
import io.millrace.security.delegation.DelegationTokens;
import io.millrace.security.login.Users;
import io.millrace.security.quota.ClientQuotas;

/**
 * The security and quota part of the metadata image. Immutable.
 *
 * @param users the users that can authenticate with a password
 * @param acls the ACLs and role assignments
 * @param quotas the client quotas
 * @param tokens the delegation tokens, with which applications authenticate on behalf of users
 */
public record SecurityImage(Users users, AclSet acls, ClientQuotas quotas, DelegationTokens tokens) {
    public static final SecurityImage NONE =
            new SecurityImage(Users.NONE, AclSet.NONE, ClientQuotas.NONE, DelegationTokens.NONE);

    /** Returns whether the image holds any credentials. */
    public boolean hasCredentials() {
        return !users.credentials().isEmpty() || !tokens.byId().isEmpty();
    }

    SecurityImage with(Users changed) {
        return new SecurityImage(changed, acls, quotas, tokens);
    }

    SecurityImage with(AclSet changed) {
        return new SecurityImage(users, changed, quotas, tokens);
    }

    SecurityImage with(ClientQuotas changed) {
        return new SecurityImage(users, acls, changed, tokens);
    }

    SecurityImage with(DelegationTokens changed) {
        return new SecurityImage(users, acls, quotas, changed);
    }
}
