package io.millrace.kafka.api.connection;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;

/**
 * SaslHandshake (key 17), versions 0-1 (KIP-43): the client chooses a mechanism. After a v0 handshake, the mechanism's
 * messages are sent without request headers. No known difference from Kafka.
 */
final class SaslHandshakeHandler implements ApiHandler<SaslHandshakeRequestData, SaslHandshakeResponseData> {
    @Override
    public Future<SaslHandshakeResponseData> handle(RequestContext context, SaslHandshakeRequestData request) {
        return context.sasl().handshake(context, request);
    }
}
