package io.millrace.kafka.net;

import io.millrace.kafka.net.memory.NetworkMemory;
import io.millrace.kafka.net.security.ConnectionAuthenticator;
import io.millrace.kafka.net.security.Peer;
import io.millrace.kafka.net.slice.SliceWriter;
import io.millrace.kafka.net.tracking.ConnectionTracker;
import io.millrace.kafka.protocol.DecodedRequest;
import io.millrace.kafka.protocol.EncodedResponse;
import io.millrace.kafka.protocol.RequestDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.internal.ContextInternal;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection. Splits the input into frames, passes requests to {@link RequestDispatch}, and writes the
 * responses in request order.
 *
 * <pre>
 *   bytes -> RequestIntake -> HeldRequests -> RequestDispatch -> (handler) -> ResponseQueue -> ResponseWriter -> bytes
 *               ^                                                                                   |
 *               +------------ reads pause while the ConnectionBudget is exceeded <------------------+
 * </pre>
 *
 * <p>Confined to its event loop. This is a handler in the socket's Netty pipeline, and it forwards only the close event
 * to Vert.x.
 */
@SuppressWarnings(
        "FutureReturnValueIgnored") // A failed write or close ends in channelInactive, like any other disconnect.
final class KafkaConnection extends ChannelInboundHandlerAdapter implements RequestIntake.Listener {
    private static final Logger log = LoggerFactory.getLogger(KafkaConnection.class);

    private final ContextInternal context;
    private final Peer peer;
    private final ConnectionAuthenticator connectionAuthenticator;
    private final RevocationGrace revocationGrace;
    private final RequestDispatch dispatch;
    private final KafkaEndpoint endpoint;
    private final RequestIntake intake;
    private final ClientReads reads;
    private final ConnectionBudget budget;
    private final ConnectionQuotas quotas;
    private final ResponseAdmission admission;
    private final ResponseWriter writer;
    private final HeldRequests held;
    private final ConnectionTracker tracker;
    private final ResponseQueue responses = new ResponseQueue();
    private final ConnectionCloseHooks connectionCloseHooks = new ConnectionCloseHooks();

    private @Nullable ChannelHandlerContext channel;

    /** Whether the connection has exceeded its budget. It accepts no requests until its usage falls to half. */
    private boolean overBudget;
    /** The number of throttled responses whose throttle time has not elapsed. */
    private int activeThrottles;
    /** Once set, no more requests are accepted and no more responses are encoded. */
    private boolean closing;
    /** Whether the socket is closed. */
    private boolean socketClosed;
    /** Whether a drain of {@link #responses} is scheduled in this event loop iteration. */
    private boolean drainScheduled;

    /** Prepares a socket that has not been read yet. The caller adds the connection to its pipeline. */
    KafkaConnection(
            ContextInternal context,
            Channel socket,
            ConnectionAuthenticator connectionAuthenticator,
            KafkaEndpoint endpoint) {
        NetworkMemory memory = endpoint.memory();
        this.context = context;
        this.peer = connectionAuthenticator.peer();
        this.connectionAuthenticator = connectionAuthenticator;
        this.revocationGrace = new RevocationGrace(connectionAuthenticator);
        this.endpoint = endpoint;
        this.dispatch = endpoint.dispatch();
        this.quotas = endpoint.newQuotas();
        this.tracker = endpoint.newTracker(socket.eventLoop());
        this.budget = new ConnectionBudget(
                endpoint.limits(), memory.requests().decoded().limitBytes());
        this.intake = new RequestIntake(
                memory, endpoint.allocator(), endpoint.limits().maxFrameBytes(), budget, socket.eventLoop(), this);
        this.reads = ClientReads.install(socket, intake, connectionAuthenticator.isEncrypted());
        this.admission = new ResponseAdmission(memory, responses, socket.eventLoop(), this::onMemoryWait, this::drain);
        this.held = new HeldRequests(admission::mayBegin);
        this.writer = new ResponseWriter(
                new SliceWriter(!connectionAuthenticator.isEncrypted(), memory.responses()),
                budget,
                admission,
                memory.requests(),
                this::onRecordReadFailure,
                this::responseSent);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext channel) {
        this.channel = channel;
        endpoint.slowClients().add(channel.executor(), this);
    }

    private ChannelHandlerContext channel() {
        return Objects.requireNonNull(channel, "the connection is not in a pipeline yet");
    }

    @Override
    public void channelRead(ChannelHandlerContext ignored, Object message) {
        if (closing) {
            ((ByteBuf) message).release();
            return;
        }
        intake.received((ByteBuf) message);
        processFrames();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ignored) {
        drain();
    }

    /** Dispatches what has arrived, as far as the limits allow, and decides whether to read more. */
    private void processFrames() {
        ContextInternal previous = context.beginDispatch();
        try {
            for (ByteBuf frame = nextFrame(); frame != null; frame = nextFrame()) {
                dispatch(frame);
                overBudget |= budget.mustPause();
            }
        } finally {
            context.endDispatch(previous);
        }
        pauseOrResume();
    }

    /**
     * A closing connection is still read, because unread bytes would reset it before the client has its last response.
     */
    private void pauseOrResume() {
        if (!socketClosed) {
            reads.setPaused(!closing && (!acceptsRequests() || intake.isWaiting()));
        }
    }

    private @Nullable ByteBuf nextFrame() {
        return acceptsRequests() || (!closing && intake.holdsReservation()) ? intake.next() : null;
    }

    private boolean acceptsRequests() {
        return !closing && !overBudget && activeThrottles == 0;
    }

    @Override
    public void onMemoryWait() {
        endpoint.slowClients().start();
    }

    @Override
    public void onResume() {
        try {
            processFrames();
            intake.trim();
        } catch (RuntimeException
                | Error failure) { // This runs outside the pipeline, which would otherwise make this call.
            exceptionCaught(channel(), failure);
        }
    }

    @Override
    public Optional<String> lengthViolation(int length) {
        return connectionAuthenticator.lengthViolation(length);
    }

    /** Reclaims memory from a slow client when other connections are waiting for it. */
    void yieldIfSlow() {
        if (!socketClosed) {
            intake.yieldIfSlow();
            admission.yieldIfSlow();
            pauseOrResume();
            writer.checkProgress().ifPresent(this::abort);
        }
    }

    /** Closes the socket below the TLS handler, which would wait for the client to read its close_notify. */
    private void abort(String reason) {
        log.warn("{}: closing the connection: {}", peer.clientAddress(), reason);
        closing = true;
        channel().pipeline().firstContext().close();
    }

    private void dispatch(ByteBuf frame) {
        if (connectionAuthenticator.expectsRawSaslToken()) {
            handleRawSaslToken(frame);
            return;
        }
        Optional<String> rejection = connectionAuthenticator.rejectionReason(frame);
        if (rejection.isPresent()) {
            frame.release();
            reject(rejection.get());
            return;
        }
        if (RequestDecoder.keepsFrameWithoutRecords(frame)) {
            frame = onHeap(frame);
        }
        DecodedRequest decoded = dispatch.decode(frame, intake.violatedLimit());
        if (decoded instanceof DecodedRequest.Rejected refused) {
            frame.release();
            reject(refused.reason());
            return;
        }
        DecodedRequest.Request request = decoded instanceof DecodedRequest.TooLarge tooLarge
                ? tooLarge.excerpt()
                : (DecodedRequest.Request) decoded;
        boolean transactional = revocationGrace.inspect(request);
        checkAuthentication();
        if (closing) {
            frame.release();
            return;
        }
        int costBytes = RequestCost.of(request.key().id, frame.readableBytes());
        Exchange exchange = new Exchange(connectionAuthenticator, request, frame, costBytes, connectionCloseHooks);
        budget.admit(costBytes, request.key() == ApiKeys.PRODUCE);
        intake.transferReservation(exchange);
        exchange.countAppends(endpoint.memory().requests().appends());
        exchange.track(tracker);
        responses.enqueue(exchange);
        if (!revocationGrace.admits(request)) {
            RevocationGrace.reject(exchange, transactional, dispatch);
            finished(exchange);
        } else if (decoded instanceof DecodedRequest.TooLarge tooLarge) {
            dispatch.rejectTooLarge(exchange, tooLarge.reason());
            finished(exchange);
        } else if (held.startOrHold(exchange)) {
            begin(exchange);
        }
    }

    /** A JoinGroup can wait for minutes, and its frame would keep the whole read buffer allocated. */
    private static ByteBuf onHeap(ByteBuf frame) {
        ByteBuf copy = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(frame));
        frame.release();
        return copy;
    }

    /** Old clients authenticate without request headers: both sides send raw, length-prefixed SASL tokens. */
    private void handleRawSaslToken(ByteBuf frame) {
        byte[] message = ByteBufUtil.getBytes(frame);
        frame.release();
        intake.releaseReservation();
        connectionAuthenticator
                .handleRawSaslToken(message)
                .onComplete(result -> onEventLoop(() -> {
                    if (result.failed() || result.result().isRejected()) {
                        close();
                        return;
                    }
                    result.result()
                            .token()
                            .ifPresent(bytes -> channel()
                                    .writeAndFlush(channel()
                                            .alloc()
                                            .buffer(Integer.BYTES + bytes.length)
                                            .writeInt(bytes.length)
                                            .writeBytes(bytes)));
                }));
    }

    private void begin(Exchange exchange) {
        if (quotas.hasQuotas()) {
            quotas.runTimed(exchange, () -> dispatch.handle(exchange, this::onEventLoop, this::finished));
        } else {
            dispatch.handle(exchange, this::onEventLoop, this::finished);
        }
    }

    private void onEventLoop(Runnable task) {
        if (channel().executor().inEventLoop()) {
            task.run();
        } else {
            channel().executor().execute(task);
        }
    }

    private void finished(Exchange exchange) {
        if (socketClosed) {
            releaseWhenFinished(exchange);
        } else {
            admission.onHandlerFinished(exchange);
            scheduleDrain();
        }
    }

    private void scheduleDrain() {
        if (!drainScheduled) {
            drainScheduled = true;
            channel().executor().execute(this::drain);
        }
    }

    /** Starts all requests and writes all responses that are ready, in order, and then flushes once. */
    private void drain() {
        drainScheduled = false;
        beginHeld();
        boolean wrote = false;
        for (Exchange next = nextResponse(); next != null; next = nextResponse()) {
            wrote |= write(next);
        }
        if (wrote) {
            channel().flush();
        }
        resumeIfFree();
    }

    private @Nullable Exchange nextResponse() {
        Exchange oldest = responses.peek();
        return !closing && oldest != null && oldest.isFinished() && writer.mayWrite() ? oldest : null;
    }

    private void beginHeld() {
        Exchange next = closing ? null : held.next();
        if (next == null) {
            return;
        }
        ContextInternal previous = context.beginDispatch();
        try {
            for (; next != null; next = held.next()) {
                begin(next);
            }
        } finally {
            context.endDispatch(previous);
        }
    }

    private boolean write(Exchange exchange) {
        boolean wrote = false;
        boolean repeat = false;
        long throttleMs = quotas.hasQuotas()
                ? quotas.charge(exchange)
                : ConnectionQuotas.setThrottleTime(exchange, exchange.throttleTimeMs());
        muteFor(exchange, throttleMs);
        responses.poll();
        try {
            Optional<EncodedResponse> encoded = dispatch.encode(exchange, admission.isLowOnMemory());
            wrote = encoded.isPresent() && writer.write(channel(), exchange, encoded.get());
            repeat = encoded.isPresent() && !wrote;
        } catch (RuntimeException | Error failed) {
            log.error(
                    "{}: closing the connection: failed to write the response to {}",
                    peer.clientAddress(),
                    exchange.describe(),
                    failed);
            close();
        }
        if (repeat) {
            exchange.reset();
            responses.requeueFirst(exchange);
            held.requeueFirst(exchange);
        } else {
            exchange.recordActivity(throttleMs);
            admission.onRequestCompleted(exchange);
            release(exchange);
            exchange.closeReason().ifPresent(this::closeAfterResponses);
        }
        if (!held.isEmpty()) {
            scheduleDrain();
        }
        return wrote;
    }

    private void responseSent() {
        if (overBudget || !held.isEmpty() || nextResponse() != null) {
            scheduleDrain();
        }
    }

    /** Mutes the socket for the throttle time. */
    private void muteFor(Exchange exchange, long waitMs) {
        if (waitMs > 0 && !closing) {
            activeThrottles++;
            reads.setPaused(true);
            quotas.afterThrottle(exchange, waitMs, channel().channel(), () -> {
                activeThrottles--;
                resumeIfFree();
            });
        }
    }

    private void resumeIfFree() {
        overBudget = overBudget ? !budget.mayResume() : budget.mustPause();
        onResume();
    }

    /** Closes the connection if its authentication is no longer valid. Must be called on the event loop. */
    void checkAuthentication() {
        Optional<String> end =
                closing || revocationGrace.hasBegun() ? Optional.empty() : connectionAuthenticator.invalidationReason();
        if (end.isEmpty()) {
            return;
        }
        if (revocationGrace.tryBegin()) {
            log.warn("{}: rejecting all further requests: {}", peer.clientAddress(), end.get());
            channel().executor().schedule(this::close, RevocationGrace.MINUTES, TimeUnit.MINUTES);
        } else {
            reject(end.get());
        }
    }

    @Override
    public void reject(String reason) {
        log.warn("{}: closing the connection: {}", peer.clientAddress(), reason);
        close();
    }

    private void onRecordReadFailure(IOException cause) {
        log.warn(
                "{}: closing the connection: the records of a response can no longer be read: {}",
                peer.clientAddress(),
                cause.getMessage());
        close();
    }

    private void closeAfterResponses(String reason) {
        log.info("{}: closing the connection: {}", peer.clientAddress(), reason);
        closing = true;
        channel().writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    void close() {
        closing = true;
        channel().close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext channel) {
        socketClosed = true;
        closing = true;
        endpoint.slowClients().remove(channel.executor(), this);
        intake.close();
        admission.close();
        held.abandon();
        tracker.close();
        connectionCloseHooks.run();
        for (Exchange left = responses.poll(); left != null; left = responses.poll()) {
            if (left.isFinished()) {
                releaseWhenFinished(left);
            }
        }
        channel.fireChannelInactive();
    }

    /** Releases the resources of an exchange on a closed connection, once its handler has finished. */
    private void releaseWhenFinished(Exchange exchange) {
        exchange.discardResponse();
        release(exchange);
    }

    private void release(Exchange exchange) {
        budget.onRequestCompleted(exchange.admittedBytes(), exchange.request().key() == ApiKeys.PRODUCE);
        exchange.releaseMemory();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
        if (cause instanceof IOException) {
            log.debug("{}: connection lost: {}", peer.clientAddress(), cause.toString());
        } else {
            log.error("{}: closing the connection after an unexpected error", peer.clientAddress(), cause);
        }
        close();
    }
}
