package io.millrace.testkit;

import io.millrace.kafka.net.http.GuardedTransport;
import io.vertx.core.Vertx;

/** What a node's sockets may be, for tests whose subject differs between them. */
public enum SocketKind {
    /** Those of the JDK, which every system has. */
    PORTABLE {
        @Override
        public Vertx vertx() {
            return Vertx.vertx();
        }
    },
    /** Those that a node takes where it can. */
    NATIVE {
        @Override
        public Vertx vertx() {
            return Vertx.builder().withTransport(new GuardedTransport()).build();
        }
    };

    public abstract Vertx vertx();
}
