package io.millrace.cluster.hazelcast;

import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.nio.MemberSocketInterceptor;
import java.util.function.Function;

/** Routes a Hazelcast member's connections through a {@link MemberTlsInterceptor}, because the open-source edition has no TLS. */
final class MemberExtension extends DefaultNodeExtension {
    private final MemberTlsInterceptor door;

    MemberExtension(Node node, MemberTlsInterceptor door) {
        super(node);
        this.door = door;
    }

    @Override
    public MemberSocketInterceptor getSocketInterceptor(EndpointQualifier endpoint) {
        return door;
    }

    @Override
    public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(ServerContext server) {
        Function<EndpointQualifier, ChannelInitializer> hazelcast = super.createChannelInitializerFn(server);
        return endpoint -> door.before(hazelcast.apply(endpoint));
    }
}
