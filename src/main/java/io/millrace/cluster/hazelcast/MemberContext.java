package io.millrace.cluster.hazelcast;

import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.Joiner;
import com.hazelcast.internal.server.Server;
import com.hazelcast.internal.server.tcp.LocalAddressRegistry;
import com.hazelcast.internal.server.tcp.ServerSocketRegistry;

/** Plugs Millrace's custom components into a Hazelcast member. Immutable. */
final class MemberContext extends DefaultNodeContext {
    private final ClusterSettings settings;

    MemberContext(ClusterSettings settings) {
        this.settings = settings;
    }

    @Override
    public NodeExtension createNodeExtension(Node node) {
        return settings.tls()
                .<NodeExtension>map(tls -> new MemberExtension(node, new MemberTlsInterceptor(tls)))
                .orElseGet(() -> super.createNodeExtension(node));
    }

    @Override
    public Server createServer(Node node, ServerSocketRegistry sockets, LocalAddressRegistry addresses) {
        return MemberServer.create(node, sockets, addresses);
    }

    @Override
    public Joiner createJoiner(Node node) {
        return settings.seeds().isEmpty()
                ? super.createJoiner(node)
                : new SeedJoiner(
                        node,
                        settings.seeds(),
                        settings.knownPeers(),
                        settings.tls().isPresent());
    }
}
