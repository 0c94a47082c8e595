package io.millrace.kafka.api;

import io.vertx.core.Future;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The SASL exchange of one connection, as seen by request handlers. Confined to the connection's event loop. */
public interface SaslExchange {
    /** For listeners without SASL: rejects SASL requests as being in the wrong state, as Kafka does. */
    SaslExchange NONE = new SaslExchange() {
        @Override
        public boolean isInProgress() {
            return false;
        }

        @Override
        public Future<SaslHandshakeResponseData> handshake(RequestContext context, SaslHandshakeRequestData request) {
            return Future.succeededFuture(
                    new SaslHandshakeResponseData().setErrorCode(Errors.ILLEGAL_SASL_STATE.code()));
        }

        @Override
        public Future<SaslAuthenticateResponseData> authenticate(
                RequestContext context, SaslAuthenticateRequestData request) {
            return Future.succeededFuture(new SaslAuthenticateResponseData()
                    .setErrorCode(Errors.ILLEGAL_SASL_STATE.code())
                    .setErrorMessage("Listener " + context.listener()
                            + " does not use SASL authentication. Connect with security.protocol=SSL if it uses TLS,"
                            + " or PLAINTEXT otherwise."));
        }
    };

    /** Returns whether the client has chosen a mechanism and has yet to complete it. */
    boolean isInProgress();

    /** Handles the client's choice of mechanism. */
    Future<SaslHandshakeResponseData> handshake(RequestContext context, SaslHandshakeRequestData request);

    /** Handles one message of the chosen mechanism. */
    Future<SaslAuthenticateResponseData> authenticate(RequestContext context, SaslAuthenticateRequestData request);
}
