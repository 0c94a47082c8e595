package io.millrace.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("root")
class NetworkNamespacesIT {
    /** Chromium, which other tests run at the same time, aborts its requests when an interface gains or loses an address. */
    @Test
    void reachesANodeWithoutAddingAnAddressToAnyInterface() throws Exception {
        List<InetAddress> before = addresses();

        try (NetworkNamespaces networks = NetworkNamespaces.create(1)) {
            InetAddress node = InetAddress.getByName(networks.place(1).host());
            Await.until("the node responds", () -> node.isReachable(1_000));

            assertThat(addresses()).containsExactlyInAnyOrderElementsOf(before);
        }
    }

    private static List<InetAddress> addresses() throws Exception {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .toList();
    }
}
