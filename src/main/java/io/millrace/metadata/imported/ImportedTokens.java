package io.millrace.metadata.imported;

import io.millrace.security.delegation.DelegationToken;
import io.millrace.security.delegation.DelegationTokens;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Converts delegation tokens imported from Kafka. They remain valid with the same {@code delegation.token.secret.key}.
 * Stateless.
 */
public final class ImportedTokens {
    /** Kafka's record name for a delegation token. */
    public static final String KIND = "DelegationTokenRecord";

    private ImportedTokens() {}

    public static DelegationTokens of(ImportedKafkaMetadata legacy) {
        Map<String, DelegationToken> tokens = new HashMap<>();
        for (KafkaRecord record : legacy.records(KIND)) {
            List<String> renewers = Stream.iterate(0, index -> index + 1)
                    .map(index -> record.fields().get("Renewers." + index))
                    .takeWhile(renewer -> renewer != null)
                    .toList();
            DelegationToken token = new DelegationToken(
                    record.text("TokenId"),
                    record.text("Owner"),
                    record.text("Requester"),
                    renewers,
                    record.number("IssueTimestamp"),
                    record.number("MaxTimestamp"),
                    record.number("ExpirationTimestamp"));
            tokens.put(token.id(), token);
        }
        return new DelegationTokens(tokens);
    }
}
