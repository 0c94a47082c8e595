package io.millrace.cluster.hazelcast;

import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.spi.MemberAddressProvider;
import java.net.InetSocketAddress;

/**
 * Provides Hazelcast with this broker's bind address and public address. Immutable.
 *
 * @param advertised the address at which the other brokers reach it, which may differ from the bind address
 */
record LocalAddressProvider(InetSocketAddress bound, InetSocketAddress advertised) implements MemberAddressProvider {
    @Override
    public InetSocketAddress getBindAddress() {
        return bound;
    }

    @Override
    public InetSocketAddress getBindAddress(EndpointQualifier qualifier) {
        return bound;
    }

    @Override
    public InetSocketAddress getPublicAddress() {
        return advertised;
    }

    @Override
    public InetSocketAddress getPublicAddress(EndpointQualifier qualifier) {
        return advertised;
    }
}
