package io.millrace.http.admin;

import static io.millrace.http.RequiredPermissions.NONE;

import io.millrace.http.ApiReply;
import io.millrace.http.ProblemCode;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RouteTable;
import io.millrace.metadata.ClusterView;
import io.millrace.security.keys.Identity;
import io.millrace.security.own.RenewingCertificate;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;

/** Serves the generated CA in the form that is safe to import into a browser. Thread-safe because it has no mutable state. */
public final class BrowserCaResource {
    private static final String PEM = "application/x-pem-file";
    private static final int OK = 200;

    private final ClusterView cluster;
    private final Optional<RenewingCertificate> generated;

    /** @param generated the certificate of the HTTP port, unless that has a keystore or no TLS */
    public BrowserCaResource(ClusterView cluster, Optional<RenewingCertificate> generated) {
        this.cluster = cluster;
        this.generated = generated;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get(
                        "/admin/cluster/browser-ca",
                        NONE,
                        "Returns a certificate of the generated CA that is valid only for the names of this cluster")
                .produces(PEM)
                .returns(String.class)
                .handleRaw(_ -> Future.succeededFuture(ApiReply.of(OK, PEM, Buffer.buffer(pem()))));
    }

    private String pem() {
        RenewingCertificate certificate = generated.orElseThrow(
                () -> new RequestRejectedException(
                        ProblemCode.CERTIFICATE_NOT_FOUND,
                        "The HTTP port of this broker has no generated certificate. If it uses TLS, let the browser trust the CA of its keystore."));
        List<String> hosts = cluster.image().brokers().values().stream()
                .flatMap(broker -> broker.endpoints().stream())
                .map(endpoint -> endpoint.host())
                .toList();
        return Identity.pem(certificate.issuerForBrowsers(hosts));
    }
}
