package io.millrace.kafka.api.token;

import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.service.TokenService;
import io.vertx.core.Future;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.Errors;

/** RenewDelegationToken (key 39), versions 1 and 2 (KIP-48): v2 is flexible. */
final class RenewDelegationTokenHandler
        implements ApiHandler<RenewDelegationTokenRequestData, RenewDelegationTokenResponseData> {
    private static final long NO_TIME = -1;

    private final TokenService tokens;

    RenewDelegationTokenHandler(TokenService tokens) {
        this.tokens = tokens;
    }

    @Override
    public Future<RenewDelegationTokenResponseData> handle(
            RequestContext context, RenewDelegationTokenRequestData request) {
        if (!context.isNonTokenAuthenticated()) {
            return Future.succeededFuture(new RenewDelegationTokenResponseData()
                    .setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code())
                    .setExpiryTimestampMs(NO_TIME));
        }
        return tokens.renew(request.hmac(), context.principal(), request.renewPeriodMs())
                .map(outcome -> new RenewDelegationTokenResponseData()
                        .setErrorCode(ErrorCodes.of(outcome).code())
                        .setExpiryTimestampMs(outcome instanceof Outcome.Done<Long> done ? done.value() : NO_TIME));
    }
}
