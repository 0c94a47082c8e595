package io.millrace.cli.init;

import io.millrace.cli.client.Profile;
import io.millrace.cli.terminal.CommandFailure;
import io.millrace.common.file.FileReplacement;
import io.millrace.security.keys.ClusterCaFile;
import io.millrace.security.keys.PrivateFiles;
import io.millrace.security.own.GeneratedSecrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;

/**
 * The files that {@code cluster init} writes: the administrator's client config, the CA certificate for clients, and a
 * directory for each host. They are the only state, so hosts that are added later get the user's edits. Immutable.
 */
record ClusterDirectory(Path root) {
    static final String CONFIG_FILE = "millrace.properties";

    /** The keys of the administrator's client config that list the brokers. */
    static final List<String> CLIENT_ADDRESSES =
            List.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, Profile.HTTP_ADDRESS);

    private static final String NODE_ID = "node.id";
    private static final String CLUSTER = "cluster";
    private static final List<String> OWN_ADDRESSES =
            List.of("listeners", "advertised.listeners", "http.host", "cluster.listen");

    Path adminFile() {
        return new GeneratedSecrets(root).clientConfigFile();
    }

    Path of(Host host) {
        return root.resolve(host.name());
    }

    private Path configFile(Host host) {
        return of(host).resolve(CONFIG_FILE);
    }

    boolean isUnused() throws IOException {
        return Files.notExists(root) || (Files.isDirectory(root) && entries().isEmpty());
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> entries = Files.list(root)) {
            return entries.toList();
        }
    }

    /** Returns the hosts by broker ID. */
    SortedMap<Integer, Host> brokers() throws IOException {
        SortedMap<Integer, Host> brokers = new TreeMap<>();
        for (Path entry : Files.exists(adminFile()) ? entries() : List.<Path>of()) {
            Host host = new Host(String.valueOf(entry.getFileName()));
            if (Files.exists(configFile(host))) {
                String id = new EditedProperties(configFile(host)).get(NODE_ID);
                if (!id.matches("\\d{1,9}") || brokers.put(Integer.valueOf(id), host) != null) {
                    throw CommandFailure.failed(
                            configFile(host) + " needs a node.id that no other host in " + root + " has.");
                }
            }
        }
        return brokers;
    }

    /** Fails if a broker has lost its directory here, because its ID would be given to another host. */
    void requireAllDirectories(Collection<Host> known) throws IOException {
        for (Host host : known) {
            List<String> listed =
                    List.of(new EditedProperties(configFile(host)).get(CLUSTER).split(",", -1));
            if (listed.size() > known.size()) {
                List<String> missing = listed.stream()
                        .filter(address -> known.stream()
                                .noneMatch(each ->
                                        hostPattern(each).matcher(address).find()))
                        .toList();
                throw CommandFailure.failed(configFile(host) + " lists " + String.join(", ", missing) + ", but " + root
                        + " has no directory for it. Nothing was changed. Copy the directory back from its machine or"
                        + " from a backup. If the broker has been decommissioned, remove it from the lists.");
            }
        }
    }

    /** Returns the line of a host's config file that lists all brokers. */
    String clusterLine(Host host) throws IOException {
        return CLUSTER + "=" + new EditedProperties(configFile(host)).get(CLUSTER);
    }

    /** Generates the secrets and writes all files. The directory must be {@linkplain #isUnused unused}. */
    void create(List<Host> hosts, String dataDirectory, Instant now) throws IOException {
        Host first = hosts.get(0);
        PrivateFiles.emptyDirectory(root);
        PrivateFiles.write(root.resolve(".gitignore"), "*\n");
        PrivateFiles.emptyDirectory(of(first));
        new GeneratedSecrets(of(first))
                .createShared(
                        new GeneratedSecrets(root),
                        BrokerTemplate.addresses(hosts, "", BrokerTemplate.KAFKA_PORT),
                        now);
        new EditedProperties(adminFile())
                .set(Profile.HTTP_ADDRESS, BrokerTemplate.addresses(hosts, "https://", BrokerTemplate.HTTP_PORT))
                .writeTo(adminFile());
        PrivateFiles.write(
                of(first).resolve(BrokerTemplate.CLUSTER_CA_FILE),
                ClusterCaFile.create(now).secretPem());
        PrivateFiles.write(configFile(first), BrokerTemplate.of(hosts, dataDirectory));
        for (int index = 1; index < hosts.size(); index++) {
            copy(first, hosts.get(index), index + 1);
        }
    }

    /** Deletes what a failed setup has written, so that it can be repeated. */
    void discard(IOException cause) {
        try (Stream<Path> written = Files.walk(root)) {
            for (Path path : written.skip(1).sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException failed) {
            cause.addSuppressed(failed);
        }
    }

    /** Adds hosts with the next broker IDs, and with the configs of the first broker. */
    void add(List<Host> hosts) throws IOException {
        SortedMap<Integer, Host> before = brokers();
        Host model = before.values().iterator().next();
        int id = before.lastKey();
        for (Host host : hosts) {
            copy(model, host, ++id);
        }
        changeAddresses(model, list -> {
            List<String> longer = new ArrayList<>(List.of(list));
            String like = Stream.of(list.split(",", -1))
                    .map(String::strip)
                    .filter(address -> hostPattern(model).matcher(address).find())
                    .findFirst()
                    .orElseThrow(() -> CommandFailure.failed("Cannot extend the list '" + list + "', because it lacks "
                            + model + ". Add the new hosts to the files in " + root + " yourself."));
            hosts.forEach(host -> longer.add(withHost(like, model, host)));
            return String.join(",", longer);
        });
    }

    /** Gives the broker ID and the configs of one host to another. */
    void replace(Host old, Host host) throws IOException {
        FileReplacement.move(of(old), of(host));
        moved(new EditedProperties(configFile(host)), old, host).writeTo(configFile(host));
        changeAddresses(old, list -> withHost(list, old, host));
    }

    private void copy(Host model, Host host, int id) throws IOException {
        PrivateFiles.emptyDirectory(of(host));
        List<String> secrets = new ArrayList<>(GeneratedSecrets.SHARED_FILES);
        secrets.add(BrokerTemplate.CLUSTER_CA_FILE);
        for (String name : secrets) {
            if (Files.exists(of(model).resolve(name))) { // The user may have replaced it with other configs.
                PrivateFiles.write(
                        of(host).resolve(name), Files.readString(of(model).resolve(name)));
            }
        }
        moved(new EditedProperties(configFile(model)), model, host)
                .set(NODE_ID, Integer.toString(id))
                .remove("broker.rack")
                .writeTo(configFile(host));
    }

    private static EditedProperties moved(EditedProperties config, Host old, Host host) {
        for (String key : OWN_ADDRESSES) {
            String value = config.get(key);
            String changed = value.equals(old.name()) ? host.name() : withHost(value, old, host);
            if (!changed.equals(value)) {
                config.set(key, changed);
            }
        }
        return config;
    }

    /** Changes each list of all brokers' addresses. {@code member} is in the cluster, or is the standalone broker. */
    private void changeAddresses(Host member, UnaryOperator<String> change) throws IOException {
        SortedMap<Integer, Host> brokers = brokers();
        for (Host host : brokers.size() > 1 ? brokers.values() : List.<Host>of()) {
            EditedProperties config = new EditedProperties(configFile(host));
            String list = config.get(CLUSTER).isEmpty()
                    ? BrokerTemplate.addresses(List.of(member), "", BrokerTemplate.MEMBERSHIP_PORT)
                    : config.get(CLUSTER);
            config.set(CLUSTER, change.apply(list)).writeTo(configFile(host));
        }
        EditedProperties admin = new EditedProperties(adminFile());
        CLIENT_ADDRESSES.forEach(key -> admin.set(key, change.apply(admin.get(key))));
        admin.writeTo(adminFile());
    }

    private static String withHost(String addresses, Host old, Host host) {
        return hostPattern(old).matcher(addresses).replaceAll(host.inAddress());
    }

    private static Pattern hostPattern(Host host) {
        return Pattern.compile("(?<![\\w.-])" + Pattern.quote(host.inAddress()) + "(?=:\\d)");
    }
}
