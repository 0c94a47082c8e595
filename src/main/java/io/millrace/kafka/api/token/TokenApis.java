package io.millrace.kafka.api.token;

import static io.millrace.security.access.Operation.CREATE_TOKENS;
import static io.millrace.security.access.ResourceKind.USER;

import io.millrace.kafka.api.ApiTable;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.kafka.api.RequiredPermission;
import io.millrace.metadata.service.TokenService;
import java.util.Optional;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the delegation token APIs. */
public final class TokenApis {
    private TokenApis() {}

    public static void addTo(ApiTable.Builder apis, TokenService tokens) {
        apis.add(
                        ApiKeys.CREATE_DELEGATION_TOKEN,
                        1,
                        3,
                        TokenApis::authorizeCreate,
                        new CreateDelegationTokenHandler(tokens))
                .add(
                        ApiKeys.RENEW_DELEGATION_TOKEN,
                        1,
                        2,
                        RequiredPermission.none(),
                        new RenewDelegationTokenHandler(tokens))
                .add(
                        ApiKeys.EXPIRE_DELEGATION_TOKEN,
                        1,
                        2,
                        RequiredPermission.none(),
                        new ExpireDelegationTokenHandler(tokens))
                .add(
                        ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                        1,
                        3,
                        RequiredPermission.none(),
                        new DescribeDelegationTokenHandler(tokens));
    }

    /** Any user may create its own tokens; tokens for other users require a permission. */
    private static Optional<RequestDeniedException> authorizeCreate(
            RequestContext context, CreateDelegationTokenRequestData request) {
        String name = request.ownerPrincipalName();
        String owner = Principals.join(request.ownerPrincipalType(), name);
        boolean own = name == null || name.isEmpty() || owner.equals(context.principal());
        return own || !context.isNonTokenAuthenticated() // The handler tells such a caller that authentication is
                // required.
                ? Optional.empty()
                : context.authorizationError(CREATE_TOKENS, USER, owner);
    }
}
