package io.millrace.feature.tiering.s3;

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
 * Intercepts a response body as it arrives from the socket. Vert.x would first copy each part into a new array, which
 * at 100 MB/s causes several GC pauses per second. Requires HTTP/1.1 with one request at a time. One instance stays on
 * each connection.
 *
 * <p>Thread-safe because the {@link ResponseBodySink} field is volatile and is set before the request is written.
 */
final class ResponseBodyInterceptor extends ChannelInboundHandlerAdapter {
    private volatile ResponseBodySink responseBodySink;

    /**
     * Whether the response is interim, such as 102 Processing, which Vert.x would treat as final. Confined to the
     * connection's thread.
     */
    private boolean isInterim;

    private ResponseBodyInterceptor(ResponseBodySink responseBodySink) {
        this.responseBodySink = responseBodySink;
    }

    /**
     * Routes the response body of a request that is not sent yet to {@code responseBodySink}. Bytes that it rejects go to the
     * response handler.
     */
    static void divert(HttpClientRequest request, ResponseBodySink responseBodySink) {
        ChannelHandlerContext vertx = ((HttpClientConnection) request.connection()).channelHandlerContext();
        ResponseBodyInterceptor present = vertx.pipeline().get(ResponseBodyInterceptor.class);
        if (present == null) {
            vertx.pipeline().addBefore(vertx.name(), "answer-tap", new ResponseBodyInterceptor(responseBodySink));
        } else {
            present.responseBodySink = responseBodySink;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpResponse head) {
            isInterim = head.status().codeClass() == HttpStatusClass.INFORMATIONAL;
            responseBodySink.begin(head.status().code());
        }
        if (isInterim) {
            ReferenceCountUtil.release(message);
        } else if (message instanceof HttpContent part
                && part.content().isReadable()
                && responseBodySink.append(part.content().nioBuffer())) {
            part.release();
            if (part instanceof LastHttpContent last) {
                context.fireChannelRead(last.replace(Unpooled.EMPTY_BUFFER));
            }
        } else {
            context.fireChannelRead(message);
        }
    }
}
