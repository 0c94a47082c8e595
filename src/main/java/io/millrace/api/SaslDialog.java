package io.millrace.api;

import io.vertx.core.Future;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The login of one connection, as its requests meet it. Confined to the connection's event loop. */
public interface SaslDialog {
    /** On listeners without a login: this is not the moment for one, as Kafka says there. */
    SaslDialog NONE = new SaslDialog() {
        @Override
        public boolean isUnderWay() {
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
                            + " does not use SASL authentication. Connect with security.protocol=PLAINTEXT."));
        }
    };

    /** Whether the client has chosen a mechanism and owes its messages. */
    boolean isUnderWay();

    /** The client chooses a mechanism. */
    Future<SaslHandshakeResponseData> handshake(RequestContext context, SaslHandshakeRequestData request);

    /** The client sends a message of that mechanism. */
    Future<SaslAuthenticateResponseData> authenticate(RequestContext context, SaslAuthenticateRequestData request);
}
