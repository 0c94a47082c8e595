package io.millrace.worlds;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.testkit.Clients;
import io.millrace.testkit.FreePorts;
import io.millrace.testkit.HttpNode;
import io.millrace.testkit.HttpProbe;
import io.millrace.testkit.WireClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** One node with what is in it, and the connection of a caller who may not see everything. Owned by one test class. */
public final class World implements AutoCloseable {
    public static final String CALLER = "eve";
    public static final String OPERATOR = "root";
    public static final String PASSWORD = "sees little";

    private final int callerPort = FreePorts.next();
    private final int operatorPort = FreePorts.next();
    private final Path home;
    private final HttpNode node;
    private final Admin operator;
    private final Map<String, Uuid> topicIds = new HashMap<>();

    /** What the last answers said, by API and field: later requests need the ids in them. */
    private final Map<String, Object> heard = new HashMap<>();

    private WireClient caller;

    /** @param settings further broker configs, as alternating keys and values */
    public World(Path home, String... settings) throws IOException {
        this.home = home;
        String[] own = {
            "listeners",
            "PLAINTEXT://127.0.0.1:" + operatorPort + ",SASL_PLAINTEXT://127.0.0.1:" + callerPort,
            "http.login",
            "true",
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users",
            "User:ANONYMOUS;User:" + OPERATOR,
            "group.initial.rebalance.delay.ms",
            "0",
            "group.streams.initial.rebalance.delay.ms",
            "0",
            "group.streams.rejoin.delay.ms", // Otherwise a response depends on when the last member joined.
            "0",
            "group.share.assignment.interval.ms", // Otherwise an epoch depends on when the last assignment was made.
            "0",
            "group.streams.assignment.interval.ms",
            "0",
            // Whoever falls silent stays: one world may take longer than the other.
            "group.share.max.session.timeout.ms",
            "3600000",
            "group.share.session.timeout.ms",
            "3600000",
            "group.share.max.record.lock.duration.ms",
            "3600000",
            "group.share.record.lock.duration.ms",
            "3600000",
            "group.consumer.max.session.timeout.ms",
            "3600000",
            "group.consumer.session.timeout.ms",
            "3600000",
            "group.streams.max.session.timeout.ms",
            "3600000",
            "group.streams.session.timeout.ms",
            "3600000",
            "delegation.token.secret.key",
            "a secret of both worlds"
        };
        node = HttpNode.start(home, Stream.of(own, settings).flatMap(Stream::of).toArray(String[]::new));
        operator = Clients.admin(node.bootstrap());
    }

    /** What there is, for those who may see all of it. */
    public Admin operator() {
        return operator;
    }

    /** Returns the configs with which a Kafka client logs in as the caller. */
    public Map<String, Object> callerConfigs() {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                "127.0.0.1:" + callerPort,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"" + CALLER
                        + "\" password=\"" + PASSWORD + "\";"));
    }

    /** Sends an HTTP request as a user. */
    public HttpProbe.Answer send(String user, String method, String path, String body) {
        return node.http()
                .send(
                        method,
                        path,
                        body.isEmpty() ? "" : "application/json",
                        body,
                        "Authorization",
                        authorization(user));
    }

    static String authorization(String user) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(UTF_8));
    }

    public String operatorBootstrap() {
        return node.bootstrap();
    }

    Path home() {
        return home;
    }

    public HttpNode node() {
        return node;
    }

    /** A topic is known by this id to who knows ids, whether it is here or not. */
    void knows(String topic, Uuid id) {
        topicIds.put(topic, id);
    }

    Uuid idOf(String topic) {
        return topicIds.getOrDefault(topic, Uuid.ZERO_UUID);
    }

    Map<String, Object> heard() {
        return heard;
    }

    /** The caller's connection, logged in. */
    WireClient caller() {
        if (caller == null) {
            caller = new WireClient(callerPort);
            caller.ask(ApiKeys.SASL_HANDSHAKE, 1, new SaslHandshakeRequestData().setMechanism("PLAIN"));
            SaslAuthenticateResponseData login = (SaslAuthenticateResponseData) caller.ask(
                    ApiKeys.SASL_AUTHENTICATE,
                    2,
                    new SaslAuthenticateRequestData().setAuthBytes(("\0" + CALLER + "\0" + PASSWORD).getBytes(UTF_8)));
            if (login.errorCode() != 0) {
                throw new AssertionError("the caller cannot log in: " + login);
            }
        }
        return caller;
    }

    /** The node has closed the caller's connection; the next request needs another. */
    void hungUp() {
        caller.close();
        caller = null;
    }

    @Override
    public void close() {
        if (caller != null) {
            caller.close();
        }
        operator.close();
        node.close();
    }
}
