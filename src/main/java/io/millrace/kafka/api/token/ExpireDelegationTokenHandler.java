package io.millrace.kafka.api.token;

import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.service.TokenService;
import io.vertx.core.Future;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * ExpireDelegationToken (key 40), versions 1 and 2 (KIP-48): v2 is flexible. A negative period expires the token
 * immediately.
 */
final class ExpireDelegationTokenHandler
        implements ApiHandler<ExpireDelegationTokenRequestData, ExpireDelegationTokenResponseData> {
    private static final long NO_TIME = -1;

    private final TokenService tokens;

    ExpireDelegationTokenHandler(TokenService tokens) {
        this.tokens = tokens;
    }

    @Override
    public Future<ExpireDelegationTokenResponseData> handle(
            RequestContext context, ExpireDelegationTokenRequestData request) {
        if (!context.isNonTokenAuthenticated()) {
            return Future.succeededFuture(new ExpireDelegationTokenResponseData()
                    .setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code())
                    .setExpiryTimestampMs(NO_TIME));
        }
        return tokens.expire(request.hmac(), context.principal(), request.expiryTimePeriodMs())
                .map(outcome -> new ExpireDelegationTokenResponseData()
                        .setErrorCode(ErrorCodes.of(outcome).code())
                        .setExpiryTimestampMs(outcome instanceof Outcome.Done<Long> done ? done.value() : NO_TIME));
    }
}
