package io.millrace.cli.init;

import io.millrace.cli.client.ClientOptions;
import io.millrace.cli.client.ProfileStore;
import io.millrace.cli.terminal.ChangeOptions;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.cli.terminal.Console;
import io.millrace.cli.terminal.ExitCode;
import io.millrace.cli.terminal.Table;
import io.millrace.common.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.common.config.SslConfigs;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the files of a production cluster, or changes its hosts. It connects to nothing, and never replaces a secret. */
@Command(
        name = "init",
        description = {
            "Write the configuration and the secrets of a production cluster.",
            "Creates a directory to copy to each machine, and a profile for the administrator. The cluster has TLS,"
                    + " passwords, ACLs, an audit log, mutual TLS between brokers, and three replicas."
        })
public final class ClusterInitCommand implements Callable<Integer> {
    private static final String DEFAULT_DATA = "/var/lib/millrace/data";

    private final Console console;
    private final Clock clock;
    private final ProfileStore profiles;

    @Parameters(
            paramLabel = "host",
            arity = "1..*",
            description = "Host name or IP address of each machine. Specify one, or at least three.")
    private List<String> typedHosts = List.of();

    @Option(
            names = "--dir",
            paramLabel = "dir",
            defaultValue = "production",
            description = "Directory to write. The profile gets its name. Default: ${DEFAULT-VALUE}.")
    private Path root = Path.of("production");

    @Option(
            names = "--data",
            paramLabel = "dir",
            description = "Data directory on each machine. Default: " + DEFAULT_DATA + ".")
    private Optional<String> data = Optional.empty();

    @Option(names = "--add", description = "Add the hosts to the cluster in --dir.")
    private boolean add;

    @Option(
            names = "--replace",
            paramLabel = "old-host",
            description = "Give the broker ID of this lost machine to the host.")
    private Optional<String> replaced = Optional.empty();

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    public ClusterInitCommand(Console console, Clock clock, ProfileStore profiles) {
        this.console = console;
        this.clock = clock;
        this.profiles = profiles;
    }

    @Override
    public Integer call() throws IOException {
        List<Host> hosts = typedHosts.stream().map(Host::parse).toList();
        ClusterDirectory directory = new ClusterDirectory(root);
        String profile = String.valueOf(root.toAbsolutePath().normalize().getFileName());
        if (!ProfileStore.isValidName(profile)) {
            throw CommandFailure.usage("Invalid value '" + root + "' for --dir: its last part also names the profile. "
                    + ProfileStore.NAME_RULE);
        }
        boolean hasProfile = profiles.contains(profile);
        if (!add && replaced.isEmpty()) {
            create(directory, hosts, profile, hasProfile);
            return ExitCode.OK;
        }
        if (data.isPresent() || (add && replaced.isPresent())) {
            throw CommandFailure.usage("Specify only one of --add, --replace and --data.");
        }
        Collection<Host> existing = directory.brokers().values();
        if (existing.isEmpty()) {
            throw CommandFailure.failed(root.toAbsolutePath()
                    + " does not contain a cluster. Set --dir to the directory that 'millrace cluster init' wrote.");
        }
        directory.requireAllDirectories(existing);
        Optional<Host> old = replaced.map(Host::parse);
        if (old.isPresent() && (!existing.contains(old.get()) || hosts.size() != 1)) {
            throw CommandFailure.usage("Specify --replace with one of " + existing + ", followed by one new host.");
        }
        for (Host host : hosts) {
            if (Files.exists(directory.of(host))) {
                throw CommandFailure.failed(directory.of(host) + " already exists. To give a new machine the name of a"
                        + " lost one, copy that directory to it and start the broker.");
            }
        }
        if (add) {
            add(directory, existing, hosts);
        } else {
            replace(directory, existing, old.orElseThrow(), hosts);
        }
        if (hasProfile) {
            updateProfile(directory, profile);
        }
        return ExitCode.OK;
    }

    private void create(ClusterDirectory directory, List<Host> hosts, String profile, boolean hasProfile)
            throws IOException {
        validate(List.of(), hosts);
        String dataDirectory = data.orElse(DEFAULT_DATA);
        if (!Stream.of(dataDirectory.split(",", -1))
                .allMatch(path -> path.matches("(/|[A-Za-z]:[/\\\\])\\P{Cntrl}*"))) {
            throw CommandFailure.usage("Invalid value '" + dataDirectory
                    + "' for --data: it must be an absolute path, or several with commas.");
        }
        if (!directory.isUnused()) {
            throw CommandFailure.failed(
                    root + " already exists, and may hold the keys of a cluster. Nothing was changed."
                            + " Use --add or --replace to change its hosts, or --dir to create another cluster.");
        }
        if (hasProfile) {
            throw CommandFailure.failed(
                    "Profile '" + profile + "' already exists, and may hold the password of a cluster."
                            + " Nothing was changed. Choose another name with --dir, or run 'millrace profile delete "
                            + profile + "'.");
        }
        change.stopIfDryRun("Write the configuration and new secrets for " + hosts + " to " + root
                + ", and create profile '" + profile + "'.");
        try {
            directory.create(hosts, dataDirectory, Instant.ofEpochMilli(clock.nowMs()));
            profiles.save(profile, ClientOptions.load(directory.adminFile()));
        } catch (IOException failed) {
            directory.discard(failed);
            throw failed;
        }
        printBrokers(directory, hosts);
        console.println("Open these TCP ports in the firewall:");
        console.println(
                "  " + BrokerTemplate.KAFKA_PORT + " (Kafka) and " + BrokerTemplate.HTTP_PORT + " (HTTPS) for clients");
        if (hosts.size() > 1) {
            console.println("  " + BrokerTemplate.MEMBERSHIP_PORT + ", " + BrokerTemplate.REPLICATION_PORT + " and "
                    + BrokerTemplate.MESSAGES_PORT + " between the brokers only");
        }
        console.println("When all brokers are running, check the cluster as user admin:");
        console.println("  millrace cluster check --profile " + profile);
        console.println(
                "The password is in " + directory.adminFile() + ". Give clients " + root.resolve("ca.pem") + ".");
        console.println("Keep the rest of " + root + " private, and back it up.");
    }

    private void add(ClusterDirectory directory, Collection<Host> existing, List<Host> hosts) throws IOException {
        validate(existing, hosts);
        change.stopIfDryRun("Add " + hosts + " to the cluster in " + root + ".");
        directory.add(hosts);
        printBrokers(directory, hosts);
        printRestart(directory, hosts.get(0));
        console.println(
                existing.size() == 1
                        ? "Open the TCP ports in cluster, replication.port and cluster.messages.port between the brokers."
                                + " When all are running, run 'millrace cluster grow' to replicate the topics."
                        : "Existing topics stay on their brokers until you run the balancer or reassign them.");
    }

    private void replace(ClusterDirectory directory, Collection<Host> existing, Host old, List<Host> hosts)
            throws IOException {
        validate(existing.stream().filter(host -> !host.equals(old)).toList(), hosts);
        change.stopIfDryRun("Give the broker ID of " + old + " to " + hosts.get(0) + " in " + root + ".");
        directory.replace(old, hosts.get(0));
        printBrokers(directory, hosts);
        if (existing.size() > 1) {
            printRestart(directory, hosts.get(0));
        } else {
            console.println("A single broker has no replicas, so first restore its data directory from a backup.");
        }
        console.println(
                "Never start the broker on " + old + " again, and erase its disks: they hold the keys of both CAs."
                        + " If you cannot, follow 'Replacing the keys' in the manual's production reference.");
    }

    private static void validate(Collection<Host> existing, List<Host> added) {
        List<Host> all = new ArrayList<>(existing);
        all.addAll(added);
        Set<String> distinct = new HashSet<>();
        all.stream()
                .filter(host -> !distinct.add(host.canonicalName()))
                .findFirst()
                .ifPresent(host -> {
                    throw CommandFailure.usage("Host " + host + " is given twice. Each broker needs its own machine.");
                });
        if (all.size() == 2) {
            throw CommandFailure.usage(
                    "A cluster of two brokers stops when either fails. Use one host, or at least three.");
        }
        if (all.stream().anyMatch(Host::isIpv4) && all.stream().anyMatch(Host::isIpv6)) {
            throw CommandFailure.usage(
                    "Brokers cannot join each other across IPv4 and IPv6. Use only one of them in " + all + ".");
        }
        if (all.stream().map(Host::isLoopback).distinct().count() > 1) {
            throw CommandFailure.usage("Other machines cannot reach a loopback address. Replace it in " + all + ".");
        }
    }

    private void printBrokers(ClusterDirectory directory, List<Host> hosts) throws IOException {
        Table table = new Table("broker", "host", "directory");
        directory.brokers().forEach((id, host) -> {
            if (hosts.contains(host)) {
                table.row(id.toString(), host.name(), directory.of(host).toString());
            }
        });
        table.print(console);
        Collection<Host> all = directory.brokers().values();
        if (all.stream().anyMatch(Host::isIpv6) && !all.stream().allMatch(Host::isIpv6)) {
            console.printErr(
                    "The host names must resolve to IPv6 addresses only, because brokers cannot join each other across IPv4 and IPv6.");
        }
        console.println("");
        console.println("Copy each directory to its machine, and start the broker there:");
        console.println("  millrace start --config DIRECTORY/" + ClusterDirectory.CONFIG_FILE);
        console.println("For the Debian service, run instead:");
        console.println(
                "  sudo install -o millrace -m 600 DIRECTORY/* /etc/millrace && sudo systemctl restart millrace");
    }

    /** Copying the whole directory would undo the edits and the key rotations on those machines. */
    private void printRestart(ClusterDirectory directory, Host added) throws IOException {
        console.println("On the other machines, change this line of " + ClusterDirectory.CONFIG_FILE
                + ", and restart their brokers one at a time:");
        console.println("  " + directory.clusterLine(added));
    }

    /** Changes only the addresses, because the user may have saved a newer password. */
    private void updateProfile(ClusterDirectory directory, String name) throws IOException {
        Map<String, String> admin = ClientOptions.load(directory.adminFile());
        Map<String, String> saved = new HashMap<>(profiles.load(name).settings());
        String trusted = SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG;
        if (!Objects.equals(admin.get(trusted), saved.get(trusted))) {
            console.printErr("Profile '" + name + "' has another CA than this cluster, so it was not updated.");
            return;
        }
        ClusterDirectory.CLIENT_ADDRESSES.forEach(key -> saved.put(key, admin.getOrDefault(key, "")));
        profiles.save(name, saved);
        console.println("Updated the addresses in profile '" + name + "'.");
    }
}
