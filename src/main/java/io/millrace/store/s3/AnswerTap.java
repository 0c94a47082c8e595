package io.millrace.store.s3;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.impl.HttpClientConnection;

/**
 * Hands over the body of an answer as it comes from the socket. Vert.x would copy each piece into a new array first: at 100 MB/s the
 * collector then stops all threads several times a second. For HTTP/1.1 with one request at a time; one tap stays on each connection.
 *
 * <p>Thread-safe because the intake is volatile, and set before the request is written.
 */
final class AnswerTap extends ChannelInboundHandlerAdapter {
    private volatile Intake intake;

    /** Whether what comes is no answer yet, as 102 Processing, which Vert.x would take for one. Confined to the connection's thread. */
    private boolean isInterim;

    private AnswerTap(Intake intake) {
        this.intake = intake;
    }

    /** The body of the answer to a request that is not sent yet goes to an intake; what that refuses goes to the handler of the response. */
    static void divert(HttpClientRequest request, Intake intake) {
        ChannelHandlerContext vertx = ((HttpClientConnection) request.connection()).channelHandlerContext();
        AnswerTap present = vertx.pipeline().get(AnswerTap.class);
        if (present == null) {
            vertx.pipeline().addBefore(vertx.name(), "answer-tap", new AnswerTap(intake));
        } else {
            present.intake = intake;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpResponse head) {
            isInterim = head.status().codeClass() == HttpStatusClass.INFORMATIONAL;
            intake.begin(head.status().code());
        }
        if (isInterim) {
            ReferenceCountUtil.release(message);
        } else if (message instanceof HttpContent part
                && part.content().isReadable()
                && intake.take(part.content().nioBuffer())) {
            part.release();
            if (part instanceof LastHttpContent last) {
                context.fireChannelRead(last.replace(Unpooled.EMPTY_BUFFER));
            }
        } else {
            context.fireChannelRead(message);
        }
    }
}
