package io.millrace.metadata.imported;

import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import io.millrace.security.login.Users;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Converts SCRAM credentials imported from Kafka, so that users authenticate here as they did there. Stateless. */
public final class ImportedUsers {
    /** Kafka's record name for a SCRAM credential. */
    public static final String KIND = "UserScramCredentialRecord";

    private ImportedUsers() {}

    /** Returns {@code users} merged with the imported users. The imported credential wins if both have one. */
    public static Users merge(ImportedKafkaMetadata legacy, Users users) {
        Users all = users;
        for (KafkaRecord record : legacy.records(KIND)) {
            Optional<ScramMechanism> mechanism = ScramMechanism.ofCode((int) record.number("Mechanism"));
            if (mechanism.isPresent()) {
                List<ScramCredential> credentials =
                        new ArrayList<>(all.credentials().getOrDefault(record.text("Name"), List.of()));
                credentials.removeIf(credential -> credential.mechanism() == mechanism.get());
                credentials.add(credential(mechanism.get(), record));
                all = all.with(record.text("Name"), credentials);
            }
        }
        return all;
    }

    /** Returns the imported users that have since been deleted. */
    public static List<String> deletedUsers(ImportedKafkaMetadata legacy, Users users) {
        return legacy.records(KIND).stream()
                .map(record -> record.text("Name"))
                .filter(user -> !users.credentials().containsKey(user))
                .distinct()
                .toList();
    }

    private static ScramCredential credential(ScramMechanism mechanism, KafkaRecord record) {
        return new ScramCredential(
                mechanism,
                (int) record.number("Iterations"),
                bytes(record, "Salt"),
                bytes(record, "StoredKey"),
                bytes(record, "ServerKey"));
    }

    private static byte[] bytes(KafkaRecord record, String field) {
        return Base64.getDecoder().decode(record.text(field));
    }
}
