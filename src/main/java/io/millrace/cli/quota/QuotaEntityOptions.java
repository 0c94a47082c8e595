package io.millrace.cli.quota;

import io.millrace.cli.terminal.CommandFailure;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import picocli.CommandLine.Option;

/** The options that select a quota entity. Confined to its command. */
final class QuotaEntityOptions {
    /** Denotes the default entity. No client ID, user or IP address looks like it. */
    private static final String DEFAULT = "<default>";

    @Option(
            names = "--user",
            paramLabel = "name",
            description = "User name, or <default> for all users without their own quota.")
    private String user = "";

    @Option(
            names = "--client-id",
            paramLabel = "id",
            description =
                    "Client ID, or <default> for all client IDs without their own quota. Can be combined with --user.")
    private String clientId = "";

    @Option(
            names = "--ip",
            paramLabel = "address",
            description = "IP address, or <default> for all addresses without their own quota.")
    private String address = "";

    ClientQuotaEntity entity() {
        Map<String, String> names = new TreeMap<>();
        add(names, ClientQuotaEntity.USER, user);
        add(names, ClientQuotaEntity.CLIENT_ID, clientId);
        add(names, ClientQuotaEntity.IP, address);
        if (names.isEmpty()) {
            throw CommandFailure.usage("Specify a quota entity: --user, --client-id, both, or --ip.");
        }
        return new ClientQuotaEntity(names);
    }

    private static void add(Map<String, String> names, String type, String name) {
        if (!name.isEmpty()) {
            names.put(type, name.equals(DEFAULT) ? null : name);
        }
    }

    /** Formats an entity for display, such as {@code user ann, client-id <default>}. */
    static String describe(ClientQuotaEntity entity) {
        return new TreeMap<>(entity.entries())
                .entrySet().stream()
                        .map(part -> part.getKey() + " " + (part.getValue() == null ? DEFAULT : part.getValue()))
                        .collect(Collectors.joining(", "));
    }
}
