package io.millrace.server.port;

import io.millrace.common.Clock;
import io.millrace.common.metrics.Exposition;
import io.millrace.common.metrics.MetricsSource;
import io.millrace.http.alert.AlertSource;
import io.millrace.http.alert.ExpiryWarning;
import io.millrace.http.alert.LocalAlert;
import io.millrace.security.keys.Identity;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The metrics and alerts for the certificates that this broker presents, and for their CAs. For each port, they describe one
 * that is not valid yet, or else the one that expires first. Thread-safe because its suppliers are.
 */
public final class CertificateExpiry implements MetricsSource, AlertSource {
    private final SortedMap<String, Supplier<List<X509Certificate>>> ports;
    private final Clock clock;

    /** @param ports supplies the certificates that the clients of each TLS port check, by the port's name */
    CertificateExpiry(Map<String, Supplier<List<X509Certificate>>> ports, Clock clock) {
        this.ports = new TreeMap<>(ports);
        this.clock = clock;
    }

    @Override
    public void addTo(Exposition out) {
        SortedMap<String, X509Certificate> certificates = mostUrgent();
        if (certificates.isEmpty()) {
            return;
        }
        out.gauge(
                "millrace_certificate_remaining_seconds",
                "Time until the TLS certificate of a port, or a CA of it, expires");
        certificates.forEach(
                (port, certificate) -> out.sample(remaining(certificate).toSeconds(), "port", port));
        out.gauge("millrace_certificate_validity_seconds", "Length of that certificate's validity period");
        certificates.forEach(
                (port, certificate) -> out.sample(validity(certificate).toSeconds(), "port", port));
    }

    @Override
    public List<LocalAlert> current() {
        List<LocalAlert> alerts = new ArrayList<>();
        mostUrgent().forEach((port, certificate) -> {
            Duration remaining = remaining(certificate);
            Instant end = certificate.getNotAfter().toInstant();
            if (isEarly(certificate)) {
                alerts.add(alert(
                        "certificate_not_yet_valid",
                        port,
                        certificate,
                        "is not valid until " + certificate.getNotBefore().toInstant()
                                + ", so clients reject it. Correct this machine's clock, or replace it.",
                        true));
            } else if (remaining.isNegative()) {
                alerts.add(alert(
                        "certificate_expired",
                        port,
                        certificate,
                        "expired on " + end + ", so clients reject it. Replace it.",
                        true));
            } else if (ExpiryWarning.isDue(remaining, validity(certificate))) {
                alerts.add(alert(
                        "certificate_expiring",
                        port,
                        certificate,
                        "expires on " + end + ". New connections fail after that time. Replace it.",
                        false));
            }
        });
        return alerts;
    }

    private static LocalAlert alert(
            String kind, String port, X509Certificate certificate, String state, boolean failing) {
        String what = certificate.getBasicConstraints() < 0 ? "TLS certificate" : "CA certificate";
        String message = "The %s %s of %s %s".formatted(what, Identity.subject(certificate), port, state);
        return new LocalAlert(kind, message, Map.of("port", port), failing);
    }

    private SortedMap<String, X509Certificate> mostUrgent() {
        Comparator<X509Certificate> urgency = Comparator.comparing((X509Certificate each) -> !isEarly(each))
                .thenComparing(X509Certificate::getNotAfter);
        SortedMap<String, X509Certificate> first = new TreeMap<>();
        ports.forEach((port, certificates) ->
                certificates.get().stream().min(urgency).ifPresent(certificate -> first.put(port, certificate)));
        return first;
    }

    private boolean isEarly(X509Certificate certificate) {
        return remaining(certificate).compareTo(validity(certificate)) > 0;
    }

    private Duration remaining(X509Certificate certificate) {
        return Duration.between(
                Instant.ofEpochMilli(clock.nowMs()), certificate.getNotAfter().toInstant());
    }

    private static Duration validity(X509Certificate certificate) {
        return Duration.between(
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant());
    }
}
