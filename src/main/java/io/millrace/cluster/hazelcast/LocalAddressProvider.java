package io.millrace.cluster.hazelcast;

import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.spi.MemberAddressProvider;
import java.net.InetSocketAddress;

/**
 * Provides Hazelcast with this broker's bind address and public address. Immutable.
 *
 * @param told the address at which the other brokers reach it, which may differ from the bind address
 */
record LocalAddressProvider(InetSocketAddress bound, InetSocketAddress told) implements MemberAddressProvider {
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
        return told;
    }

    @Override
    public InetSocketAddress getPublicAddress(EndpointQualifier qualifier) {
        return told;
    }
}
