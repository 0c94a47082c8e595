package io.millrace.testkit;

import io.millrace.security.login.JaasModule;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** MIT's KDC with a private realm in a directory, on the loopback interface. Owned by one test thread. */
public final class Kdc implements AutoCloseable {
    public static final String REALM = "MILLRACE.TEST";

    private final Path home;
    private final ChildProcess process;

    public Kdc(Path home) throws IOException, InterruptedException {
        FastTier.checkMayRun("krb5kdc");
        this.home = home;
        int port = FreePorts.next();
        Files.writeString(config(), """
            [libdefaults]
              default_realm = %1$s
              dns_lookup_kdc = false
              dns_lookup_realm = false
              dns_canonicalize_hostname = false
              rdns = false
              qualify_shortname = ""
              udp_preference_limit = 1
            [kdcdefaults]
              kdc_listen = 127.0.0.1:%2$s
              kdc_tcp_listen = 127.0.0.1:%2$s
            [realms]
              %1$s = {
                kdc = 127.0.0.1:%2$s
                database_name = %3$s/principals
                key_stash_file = %3$s/stash
              }
            [logging]
              default = STDERR
            """.formatted(REALM, port, home));
        run("/usr/sbin/kdb5_util", "create", "-s", "-P", "master");
        process = start("/usr/sbin/krb5kdc", "-n");
        Await.until("the KDC listens", () -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return socket.isConnected();
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    /** The realm's krb5.conf. */
    public Path config() {
        return home.resolve("krb5.conf");
    }

    public Path ticketCache() {
        return home.resolve("tickets");
    }

    /** The keytab of a principal, which is named after its first component. */
    public Path keytab(String principal) {
        return home.resolve(principal.split("/", -1)[0] + ".keytab");
    }

    /** Creates a principal and its keytab. */
    public void add(String principal) throws IOException, InterruptedException {
        run("/usr/sbin/kadmin.local", "addprinc", "-randkey", principal);
        rotate(principal, keytab(principal));
    }

    /** Gives a principal a new key, and adds the key to a keytab. */
    public void rotate(String principal, Path keytab) throws IOException, InterruptedException {
        run("/usr/sbin/kadmin.local", "ktadd", "-k", keytab.toString(), principal);
    }

    /** Replaces the contents of the ticket cache with a new TGT. */
    public void kinit(String principal) throws IOException, InterruptedException {
        run("kinit", "-k", "-t", keytab(principal).toString(), principal);
    }

    /** A {@code sasl.jaas.config} that uses the keytab of a principal. */
    public String jaas(String principal) {
        return "%s required refreshKrb5Config=true useKeyTab=true storeKey=true keyTab=\"%s\" principal=\"%s@%s\";"
                .formatted(JaasModule.KERBEROS, keytab(principal), principal, REALM);
    }

    /** Starts a program that uses this realm and its ticket cache. */
    public ChildProcess start(String... command) throws IOException {
        Map<String, String> environment = Map.of(
                "KRB5_CONFIG", config().toString(),
                "KRB5_KDC_PROFILE", config().toString(),
                "KRB5CCNAME", "FILE:" + ticketCache());
        return ChildProcess.start(command[0], List.of(command), home, environment);
    }

    /** Like {@link #start}, but waits for the program to succeed, and returns its output. */
    public String run(String... command) throws IOException, InterruptedException {
        try (ChildProcess program = start(command)) {
            if (program.awaitExit(Await.PATIENCE) != 0) {
                throw new AssertionError(program.story());
            }
            return program.stdout();
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
