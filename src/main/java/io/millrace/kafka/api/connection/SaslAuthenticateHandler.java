package io.millrace.kafka.api.connection;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;

/**
 * SaslAuthenticate (key 36), versions 0-2 (KIP-152): carries one message of the chosen mechanism. Version 1 adds the
 * session lifetime (KIP-368). No known difference from Kafka.
 */
final class SaslAuthenticateHandler implements ApiHandler<SaslAuthenticateRequestData, SaslAuthenticateResponseData> {
    @Override
    public Future<SaslAuthenticateResponseData> handle(RequestContext context, SaslAuthenticateRequestData request) {
        return context.sasl().authenticate(context, request);
    }
}
