package io.millrace.server.port;

import io.millrace.common.config.BrokerConfig;
import io.millrace.security.own.RenewingCertificate;
import io.millrace.server.address.LocalAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds the names and addresses for which a generated certificate must be valid. Stateless. */
final class CertificateNames {
    private CertificateNames() {}

    /** Link-local addresses are left out, because they come and go with containers, and would change the certificate. */
    static List<String> of(BrokerConfig config) throws IOException {
        Set<String> names = new LinkedHashSet<>(
                List.of("localhost", "127.0.0.1", "::1", config.http().host()));
        config.listeners().forEach(listener -> names.add(listener.host()));
        config.advertisedListeners().forEach(advertised -> names.add(advertised.host()));
        names.addAll(hostNames());
        NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .forEach(address -> names.add(address.getHostAddress().replaceFirst("%.*", "")));
        return names.stream()
                .filter(name -> !LocalAddresses.isWildcard(name) && RenewingCertificate.isCertifiable(name))
                .toList();
    }

    /** Returns the machine's short name and its fully qualified one. */
    private static List<String> hostNames() {
        try {
            InetAddress own = InetAddress.getLocalHost();
            return List.of(own.getHostName(), own.getCanonicalHostName());
        } catch (UnknownHostException unresolvable) {
            return List.of();
        }
    }
}
