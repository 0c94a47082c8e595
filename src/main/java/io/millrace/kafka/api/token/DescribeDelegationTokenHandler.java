package io.millrace.kafka.api.token;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.Operation.DESCRIBE_TOKENS;
import static io.millrace.security.access.ResourceKind.DELEGATION_TOKEN;
import static io.millrace.security.access.ResourceKind.USER;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.service.TokenService;
import io.millrace.security.delegation.DelegationToken;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationTokenRenewer;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * DescribeDelegationToken (key 41), versions 1-3 (KIP-48): v2 is flexible, v3 returns the requester (KIP-373). A null
 * owner list selects all tokens, and an empty list none. Callers see their own tokens and those they may renew; other
 * tokens require a permission.
 */
final class DescribeDelegationTokenHandler
        implements ApiHandler<DescribeDelegationTokenRequestData, DescribeDelegationTokenResponseData> {
    private final TokenService tokens;

    DescribeDelegationTokenHandler(TokenService tokens) {
        this.tokens = tokens;
    }

    @Override
    public Future<DescribeDelegationTokenResponseData> handle(
            RequestContext context, DescribeDelegationTokenRequestData request) {
        DescribeDelegationTokenResponseData answer = new DescribeDelegationTokenResponseData();
        if (!context.isNonTokenAuthenticated()) {
            return Future.succeededFuture(answer.setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code()));
        }
        if (!tokens.isEnabled()) {
            return Future.succeededFuture(answer.setErrorCode(Errors.DELEGATION_TOKEN_AUTH_DISABLED.code()));
        }
        Optional<List<String>> owners = Optional.ofNullable(request.owners())
                .map(wanted -> wanted.stream()
                        .map(owner -> Principals.join(owner.principalType(), owner.principalName()))
                        .toList());
        return Future.succeededFuture(answer.setTokens(tokens.validTokens().stream()
                .filter(token -> mayDescribe(context, token))
                .filter(token -> owners.isEmpty() || owners.get().stream().anyMatch(token::isOwnerOrRenewer))
                .map(token -> described(token, context.apiVersion()))
                .toList()));
    }

    private static boolean mayDescribe(RequestContext context, DelegationToken token) {
        return token.isOwnerOrRenewer(context.principal())
                || context.isAuthorized(DESCRIBE, DELEGATION_TOKEN, token.id())
                || context.isAuthorized(DESCRIBE_TOKENS, USER, token.owner());
    }

    private DescribedDelegationToken described(DelegationToken token, short version) {
        KafkaPrincipal owner = Principals.split(token.owner());
        DescribedDelegationToken described = new DescribedDelegationToken();
        if (version >= CreateDelegationTokenHandler.FIRST_WITH_REQUESTER) {
            KafkaPrincipal requester = Principals.split(token.requester());
            described
                    .setTokenRequesterPrincipalType(requester.getPrincipalType())
                    .setTokenRequesterPrincipalName(requester.getName());
        }
        return described
                .setPrincipalType(owner.getPrincipalType())
                .setPrincipalName(owner.getName())
                .setIssueTimestamp(token.issuedMs())
                .setExpiryTimestamp(token.expiryMs())
                .setMaxTimestamp(token.maxMs())
                .setTokenId(token.id())
                .setHmac(tokens.secretOf(token))
                .setRenewers(token.renewers().stream()
                        .map(Principals::split)
                        .map(renewer -> new DescribedDelegationTokenRenewer()
                                .setPrincipalType(renewer.getPrincipalType())
                                .setPrincipalName(renewer.getName()))
                        .toList());
    }
}
