package io.millrace.security.kerberos;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.millrace.common.text.EmbeddedMessage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosKey;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSCredential;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.Oid;

/** The keys with which a listener decrypts service tickets, from one version of its keytab. Immutable. */
final class ServiceKeys {
    private static final String KERBEROS_MECHANISM = "1.2.840.113554.1.2.2";
    private static final int MAX_LISTED = 5;

    private final List<KerberosKey> keys;
    private final GSSCredential credential;

    /** @throws IllegalArgumentException with a clause that describes the error */
    ServiceKeys(List<KerberosKey> keys) {
        this.keys = List.copyOf(keys);
        Subject subject = new Subject(true, Set.of(), Set.of(), Set.copyOf(keys));
        // A credential without a name accepts tickets for any of the keys, and needs no DNS lookup.
        Callable<GSSCredential> create = () -> GSSManager.getInstance()
                .createCredential(
                        null,
                        GSSCredential.INDEFINITE_LIFETIME,
                        new Oid(KERBEROS_MECHANISM),
                        GSSCredential.ACCEPT_ONLY);
        try {
            this.credential = Subject.callAs(subject, create);
        } catch (CompletionException unusable) {
            throw new IllegalArgumentException(
                    EmbeddedMessage.asClause(requireNonNull(unusable.getCause()).getMessage()), unusable);
        }
    }

    GSSContext newContext() throws GSSException {
        return GSSManager.getInstance().createContext(credential);
    }

    /** Returns the realm of the first principal. */
    String realm() {
        return keys.get(0).getPrincipal().getRealm();
    }

    /** Explains why these keys cannot decrypt a ticket, as a clause. */
    String mismatch(TicketHeader ticket) {
        List<KerberosKey> ofService = keys.stream()
                .filter(key -> key.getPrincipal().getName().equals(ticket.service()))
                .toList();
        if (ofService.isEmpty()) {
            return ("the ticket is for %s, but the broker's principal is %s. Check the client's"
                            + " sasl.kerberos.service.name and the host name to which it connects")
                    .formatted(ticket.service(), principals(keys));
        }
        return versionMismatch(ticket, ofService)
                .orElseGet(() -> ofService.stream().anyMatch(key -> key.getKeyType() == ticket.encryptionType())
                        ? "the key of %s in the broker's keytab differs from the KDC's. Export the keytab again"
                                .formatted(ticket.service())
                        : "the broker's keytab has no key of encryption type %s for %s. Export the keytab again"
                                .formatted(ticket.encryptionType(), ticket.service()));
    }

    private static Optional<String> versionMismatch(TicketHeader ticket, List<KerberosKey> keys) {
        if (ticket.keyVersion().isEmpty()) {
            return Optional.empty();
        }
        int wanted = ticket.keyVersion().getAsInt();
        if (keys.stream().anyMatch(key -> key.getVersionNumber() == wanted)) {
            return Optional.empty();
        }
        return Optional.of("the ticket needs key version %s of %s, but the broker's keytab has version %s. %s"
                .formatted(
                        wanted,
                        ticket.service(),
                        versions(keys),
                        keys.stream().allMatch(key -> key.getVersionNumber() < wanted)
                                ? "The keytab is out of date: install the current one on the broker"
                                : "The ticket is older than the keytab: run kinit or restart the client"));
    }

    static String principals(List<KerberosKey> keys) {
        return list(keys.stream().map(key -> key.getPrincipal().getName()));
    }

    private static String versions(List<KerberosKey> keys) {
        return list(keys.stream()
                .map(KerberosKey::getVersionNumber)
                .sorted(Comparator.reverseOrder())
                .map(String::valueOf));
    }

    private static String list(Stream<String> items) {
        List<String> all = items.distinct().toList();
        return all.stream().limit(MAX_LISTED).collect(joining(", "))
                + (all.size() > MAX_LISTED ? " and " + (all.size() - MAX_LISTED) + " more" : "");
    }

    @Override
    public String toString() {
        return principals(keys) + " (key version " + versions(keys) + ")";
    }
}
