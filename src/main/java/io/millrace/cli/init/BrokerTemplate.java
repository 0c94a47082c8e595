package io.millrace.cli.init;

import io.millrace.common.config.ConfigSources;
import io.millrace.common.config.key.AccessKeys;
import io.millrace.security.own.GeneratedSecrets;
import java.util.List;
import java.util.stream.Collectors;

/** The config file of a broker in a new production cluster. Stateless. */
final class BrokerTemplate {
    static final String CLUSTER_CA_FILE = "cluster-ca.pem";

    static final int KAFKA_PORT = 9092;
    static final int HTTP_PORT = 8080;
    static final int MEMBERSHIP_PORT = 5701;
    static final int REPLICATION_PORT = 5702;
    static final int MESSAGES_PORT = 5703;

    private static final String TEXT = """
            # Written by 'millrace cluster init'. Edit it as you need, and restart the broker.
            # Start the broker with: millrace start --config millrace.properties
            # {dir} is the directory of this file. Keep the other files in it private.

            node.id={id}
            log.dirs={data}

            # Clients connect with TLS and a password. An empty host means all interfaces.
            listeners=SASL_SSL://{bind}:{kafka}
            advertised.listeners=SASL_SSL://{host}:{kafka}
            http.host={httpBind}
            http.port={http}
            http.tls=true
            http.login=true

            # The broker issues and renews its certificate from authority.pem, unless you set ssl.keystore.location.
            # The first start of the cluster creates the user {user} with the password in initial-password.
            security.secrets.dir={dir}

            # Users other than {user} can do only what ACLs allow.
            authorizer.class.name={authorizer}
            super.users=User:{user}
            audit.to=topic,file

            # Brokers connect to each other on three ports, with mutual TLS. Without a cluster list, a broker is standalone.
            cluster={cluster}
            cluster.listen={host}:{membership}
            replication.port={replication}
            cluster.messages.port={messages}
            cluster.ca={dir}/{clusterCa}

            # A cluster of three or more brokers gives topics three replicas. Two must confirm an acks=all write.
            min.insync.replicas=2
            """;

    private BrokerTemplate() {}

    /** Returns the file of the first broker, from which the others are derived. */
    static String of(List<Host> hosts, String dataDirectory) {
        Host first = hosts.get(0);
        // A name can resolve to a loopback address on its own machine, and a public address may be translated.
        boolean bindsOneAddress = first.isLoopback();
        return TEXT.replace("{dir}", ConfigSources.CONFIG_DIR)
                .replace("{id}", "1")
                .replace("{bind}", bindsOneAddress ? first.inAddress() : "")
                .replace("{httpBind}", bindsOneAddress ? first.name() : "")
                .replace("{host}", first.inAddress())
                .replace("{kafka}", Integer.toString(KAFKA_PORT))
                .replace("{http}", Integer.toString(HTTP_PORT))
                .replace("{user}", GeneratedSecrets.USER)
                .replace("{authorizer}", AccessKeys.STANDARD_AUTHORIZER)
                .replace("{cluster}", hosts.size() == 1 ? "" : addresses(hosts, "", MEMBERSHIP_PORT))
                .replace("{membership}", Integer.toString(MEMBERSHIP_PORT))
                .replace("{replication}", Integer.toString(REPLICATION_PORT))
                .replace("{messages}", Integer.toString(MESSAGES_PORT))
                .replace("{clusterCa}", CLUSTER_CA_FILE)
                .replace("{data}", dataDirectory.replace("\\", "\\\\"));
    }

    /** Returns a comma-separated list. */
    static String addresses(List<Host> hosts, String scheme, int port) {
        return hosts.stream()
                .map(host -> scheme + host.inAddress() + ":" + port)
                .collect(Collectors.joining(","));
    }
}
