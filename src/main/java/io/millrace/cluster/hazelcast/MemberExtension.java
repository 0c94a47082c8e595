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
    private final MemberTlsInterceptor tlsInterceptor;

    MemberExtension(Node node, MemberTlsInterceptor tlsInterceptor) {
        super(node);
        this.tlsInterceptor = tlsInterceptor;
    }

    @Override
    public MemberSocketInterceptor getSocketInterceptor(EndpointQualifier endpoint) {
        return tlsInterceptor;
    }

    @Override
    public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(ServerContext server) {
        Function<EndpointQualifier, ChannelInitializer> hazelcast = super.createChannelInitializerFn(server);
        return endpoint -> tlsInterceptor.wrapInitializer(hazelcast.apply(endpoint));
    }
}
