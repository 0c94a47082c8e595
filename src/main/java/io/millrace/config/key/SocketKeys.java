package io.millrace.config.key;

import static io.millrace.config.key.ConfigKey.broker;
import static io.millrace.config.key.ConfigType.INT;
import static io.millrace.config.key.ConfigType.LONG;
import static io.millrace.config.key.ValueRule.any;
import static io.millrace.config.key.ValueRule.atLeast;

import java.util.List;

/** Definitions of the keys about connections and requests. */
final class SocketKeys {
    private static final String INT_MAX = "2147483647";

    private SocketKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker("socket.request.max.bytes", INT, "104857600", atLeast(1), "Largest request that is accepted."),
                broker("socket.send.buffer.bytes", INT, "102400", any(), "Send buffer of a socket; -1: the system's."),
                broker(
                        "socket.receive.buffer.bytes",
                        INT,
                        "-1",
                        any(),
                        "Receive buffer of a socket; -1: the system's, which grows with the load. Kafka's default of"
                                + " 102400 doubles the processor time of large produce requests."),
                broker(
                        "socket.listen.backlog.size",
                        INT,
                        "4096",
                        atLeast(1),
                        "Connections that may wait to be accepted. Linux limits it to net.core.somaxconn. Kafka's default is 50."),
                broker(
                        "queued.max.request.bytes.per.connection",
                        INT,
                        "33554432",
                        atLeast(1),
                        "Bytes of unanswered requests of one connection above which no more is read from it; "
                                + "one request is always read."),
                broker(
                        "queued.max.request.bytes",
                        LONG,
                        "-1",
                        any(),
                        "Memory for the produce requests of all connections. A connection is not read until its next request"
                                + " fits. Requests of up to 64 KB have a quarter more. A request above twice this size is"
                                + " rejected. -1: a quarter of the direct memory."),
                broker(
                        "queued.max.request.spool.bytes",
                        LONG,
                        "2147483648",
                        atLeast(0),
                        "Disk space in the first log directory for requests that arrive slowly while other clients wait for"
                                + " memory. Beyond it the connection of such a request is closed."),
                broker(
                        "queued.max.response.bytes",
                        LONG,
                        "-1",
                        any(),
                        "Memory for the responses that clients have not read yet. As it fills, fetch responses get smaller"
                                + " and large responses wait. -1: an eighth of the direct memory."),
                broker("max.connections", INT, INT_MAX, atLeast(0), "Connections that are open at once.")
                        .dynamic(),
                broker("max.connections.per.ip", INT, INT_MAX, atLeast(0), "Connections open at once from one address.")
                        .dynamic(),
                broker(
                        "connections.max.idle.ms",
                        LONG,
                        "600000",
                        any(),
                        "Time after which a connection without requests is closed; below 0: never."),
                broker("fetch.max.bytes", INT, "57671680", atLeast(1024), "Most bytes of records in one fetch answer."),
                broker(
                        "max.incremental.fetch.session.cache.slots",
                        INT,
                        "1000",
                        atLeast(0),
                        "Incremental fetch sessions that are kept."),
                broker(
                        "max.request.partition.size.limit",
                        INT,
                        "2000",
                        atLeast(1),
                        "Most partitions in one answer to DescribeTopicPartitions."));
    }
}
