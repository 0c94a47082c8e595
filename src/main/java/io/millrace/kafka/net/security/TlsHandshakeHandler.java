package io.millrace.kafka.net.security;

import io.millrace.kafka.api.SaslExchange;
import io.millrace.security.keys.PrincipalMapping;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the completion of a TLS handshake: records the principal of the client certificate, or logs why the handshake
 * failed. Confined to the socket's event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for a rejected connection to close.
public final class TlsHandshakeHandler extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(TlsHandshakeHandler.class);

    private final ConnectionAuthenticator connectionAuthenticator;
    private final PrincipalMapping principalMapping;

    public TlsHandshakeHandler(ConnectionAuthenticator connectionAuthenticator, PrincipalMapping principalMapping) {
        this.connectionAuthenticator = connectionAuthenticator;
        this.principalMapping = principalMapping;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext channel, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
            channel.fireUserEventTriggered(event);
        } else if (handshake.isSuccess()) {
            connectionAuthenticator.tlsHandshakeDone();
            subject(channel).ifPresent(subject -> onClientCertificate(channel, subject));
        } else {
            logFailure(handshake.cause());
            channel.close();
        }
    }

    private static Optional<String> subject(ChannelHandlerContext channel) {
        try {
            return Optional.of(channel.pipeline()
                    .get(SslHandler.class)
                    .engine()
                    .getSession()
                    .getPeerPrincipal()
                    .getName());
        } catch (SSLPeerUnverifiedException showedNone) {
            return Optional.empty();
        }
    }

    private void onClientCertificate(ChannelHandlerContext channel, String subject) {
        Optional<String> owner = principalMapping.name(subject);
        owner.ifPresent(this::setPrincipal);
        if (owner.isEmpty()) {
            log.warn(
                    "{}: closing the connection: no rule in ssl.principal.mapping.rules matches the certificate"
                            + " subject {}",
                    connectionAuthenticator.peer().clientAddress(),
                    subject);
            channel.close();
        }
    }

    /** If SASL authentication follows, its principal takes precedence. */
    private void setPrincipal(String name) {
        connectionAuthenticator.setAuthenticated(name, Set.of());
        if (SaslExchange.NONE.equals(connectionAuthenticator.saslExchange())) {
            connectionAuthenticator.reportAuthentication(name, Set.of(), "CERTIFICATE", "");
        }
    }

    private void logFailure(Throwable cause) {
        String address = connectionAuthenticator.peer().clientAddress();
        String listener = connectionAuthenticator.peer().listener();
        if (!(cause instanceof SSLException)) {
            log.info("{}: disconnected during the TLS handshake on listener {}", address, listener);
        } else if (!TlsFailure.isAlreadyLogged(cause)) {
            log.warn("{}: TLS handshake failed on listener {}: {}", address, listener, TlsFailure.reason(cause));
        }
    }

    /** A broken TLS connection is an ordinary disconnect. A failure during the handshake has already been logged. */
    @Override
    public void exceptionCaught(ChannelHandlerContext channel, Throwable cause) {
        if (cause instanceof DecoderException && cause.getCause() instanceof SSLException broken) {
            log.debug(
                    "{}: TLS connection lost: {}",
                    connectionAuthenticator.peer().clientAddress(),
                    broken.toString());
            channel.close();
        } else {
            channel.fireExceptionCaught(cause);
        }
    }
}
