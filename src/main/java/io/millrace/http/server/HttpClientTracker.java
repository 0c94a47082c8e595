package io.millrace.http.server;

import io.millrace.common.Clock;
import io.millrace.http.Endpoint;
import io.millrace.http.RoutePermission;
import io.millrace.monitoring.clients.ClientActivity;
import io.millrace.monitoring.clients.ClientKey;
import io.millrace.monitoring.clients.ClientRegistry;
import io.millrace.monitoring.clients.ClientTable;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.delegation.ApiToken;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.ContextInternal;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds HTTP clients to the list of clients: those that produce or consume, and those that send a client ID. A client
 * counts as connected while it has a request or stream open. Confined to its verticle's event loop.
 */
final class HttpClientTracker {
    private static final long SAMPLE_INTERVAL_MS = 1_000;
    private static final int FIRST_ERROR = 400;

    private final Vertx vertx;
    private final @Nullable ClientTable table;
    private final Clock clock;

    /** Shares the table, and its heap limit, with the Kafka connections of the same event loop. */
    HttpClientTracker(Context context, ClientRegistry registry, Clock clock) {
        this.vertx = context.owner();
        this.table = registry.tableOf(((ContextInternal) context).nettyEventLoop());
        this.clock = clock;
    }

    void track(RoutingContext context, Endpoint endpoint) {
        if (table == null) {
            return;
        }
        List<RoutePermission> used = recordAccess(context, endpoint);
        if (used.isEmpty() && !context.request().headers().contains(ClientKey.HTTP_HEADER)) {
            return;
        }
        ClientActivity client = table.connect(key(context));
        if (client != null) {
            client.onRequest(clock.nowMs());
            new TrackedRequest(context, endpoint, used, table, client).start();
        }
    }

    /** Admin and registry routes require the same permissions, but transfer no records. */
    private static List<RoutePermission> recordAccess(RoutingContext context, Endpoint endpoint) {
        if (!endpoint.spec().application()
                && Stream.of("/topics/", "/consumers/").noneMatch(endpoint.path()::startsWith)) {
            return List.of();
        }
        return endpoint.needs().of(context.pathParams(), ApiRequestParser.query(context.queryParams())).stream()
                .filter(permission ->
                        permission.operation() == Operation.READ || permission.operation() == Operation.WRITE)
                .toList();
    }

    private static ClientKey key(RoutingContext context) {
        HttpServerRequest request = context.request();
        UserAgent software = UserAgent.parse(request.getHeader("User-Agent"));
        ApiToken token = context.get(ApiTokenAuthenticator.TOKEN);
        String id = Objects.requireNonNullElse(
                request.getHeader(ClientKey.HTTP_HEADER), token == null ? software.name() : token.name());
        Caller caller = HttpAdmission.caller(context);
        return new ClientKey(
                id.substring(0, Math.min(id.length(), ClientKey.MAX_NAME_CHARS)),
                caller.principal(),
                caller.host(),
                request.isSSL() ? "HTTPS" : "HTTP",
                software.name(),
                software.version());
    }

    /** Samples the transferred bytes, because the route's handler owns the callbacks for the end of the connection. */
    private final class TrackedRequest {
        private final RoutingContext context;
        private final Endpoint endpoint;
        private final List<RoutePermission> used;
        private final ClientTable clients;
        private final ClientActivity client;
        private long timer;
        private long readBytes;
        private long writtenBytes;
        private boolean finished;

        TrackedRequest(
                RoutingContext context,
                Endpoint endpoint,
                List<RoutePermission> used,
                ClientTable clients,
                ClientActivity client) {
            this.context = context;
            this.endpoint = endpoint;
            this.used = used;
            this.clients = clients;
            this.client = client;
        }

        void start() {
            Context eventLoop = vertx.getOrCreateContext();
            timer = vertx.setPeriodic(SAMPLE_INTERVAL_MS, tick -> sample());
            context.addBodyEndHandler(ended -> eventLoop.runOnContext(_ -> sample()));
        }

        private void sample() {
            if (finished) {
                return;
            }
            client.onActive(clock.nowMs());
            int status = context.response().getStatusCode();
            if (status >= FIRST_ERROR) {
                client.onError(endpoint.method() + " " + endpoint.path(), "HTTP_" + status, 1);
            } else {
                countTraffic();
            }
            if (status >= FIRST_ERROR || StreamAccessMonitor.isOver(context)) {
                finished = true;
                vertx.cancelTimer(timer);
                clients.disconnect(client);
            }
        }

        private void countTraffic() {
            long read = context.request().bytesRead();
            long written = context.response().bytesWritten();
            for (RoutePermission permission : used) {
                if (permission.kind() == ResourceKind.GROUP) {
                    client.onGroup(permission.name());
                } else if (permission.operation() == Operation.WRITE) {
                    client.onProduce(permission.name(), read - readBytes);
                } else {
                    client.onFetch(permission.name(), written - writtenBytes);
                }
            }
            readBytes = read;
            writtenBytes = written;
        }
    }
}
