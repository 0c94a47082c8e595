package io.millrace.security.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.security.quota.ClientQuotas.Limit;
import io.millrace.security.quota.ClientQuotas.QuotaKey;
import io.millrace.security.quota.QuotaFilter.Match;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientQuotasTest {
    private static final QuotaKind KIND = QuotaKind.PRODUCED_BYTES;

    /** Kafka's order, the closest first; a star is the default. */
    private static final List<String> CLOSEST_FIRST =
            List.of("ann/app", "ann/*", "ann/", "*/app", "*/*", "*/", "/app", "/*");

    private static QuotaEntity entity(String words) {
        String[] parts = words.split("/", 2);
        var names = new java.util.HashMap<QuotaEntityType, Optional<String>>();
        if (!parts[0].isEmpty()) {
            names.put(QuotaEntityType.USER, name(parts[0]));
        }
        if (!parts[1].isEmpty()) {
            names.put(QuotaEntityType.CLIENT_ID, name(parts[1]));
        }
        return new QuotaEntity(names);
    }

    private static Optional<String> name(String word) {
        return word.equals("*") ? Optional.empty() : Optional.of(word);
    }

    @Test
    void theClosestQuotaHoldsWhateverElseIsSet() {
        ClientQuotas quotas = ClientQuotas.NONE;
        for (int index = CLOSEST_FIRST.size() - 1; index >= 0; index--) {
            quotas = quotas.with(entity(CLOSEST_FIRST.get(index)), Map.of(KIND, index + 1.0));

            assertThat(quotas.of(KIND, "ann", "app").map(Limit::rate)).contains(index + 1.0);
        }
        assertThat(quotas.of(KIND, "bob", "job").map(Limit::rate)).contains(5.0);
        assertThat(quotas.of(QuotaKind.FETCHED_BYTES, "ann", "app")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ann/*,ann,app", "ann/,ann,''", "*/,ann,''", "/*,'',app", "*/*,ann,app"})
    void whoSharesAQuotaFollowsFromWhatItIsSetFor(String set, String user, String client) {
        ClientQuotas quotas = ClientQuotas.NONE.with(entity(set), Map.of(KIND, 1.0));

        assertThat(quotas.of(KIND, "ann", "app").map(Limit::key)).contains(new QuotaKey(KIND, user, client));
    }

    @Test
    void addressesHaveTheirOwnOrTheDefault() {
        ClientQuotas quotas = ClientQuotas.NONE
                .with(QuotaEntity.of(QuotaEntityType.IP, Optional.empty()), Map.of(QuotaKind.CONNECTIONS, 1.0))
                .with(QuotaEntity.of(QuotaEntityType.IP, Optional.of("127.0.0.1")), Map.of(QuotaKind.CONNECTIONS, 2.0));

        assertThat(quotas.ofAddress("127.0.0.1").map(Limit::rate)).contains(2.0);
        assertThat(quotas.ofAddress("127.0.0.2").map(Limit::rate)).contains(1.0);
        assertThat(quotas.with(QuotaEntity.of(QuotaEntityType.IP, Optional.empty()), Map.of())
                        .ofAddress("127.0.0.2"))
                .isEmpty();
    }

    @Test
    void filtersTakeNamesDefaultsOrWhateverIsSet() {
        QuotaFilter any = new QuotaFilter(Map.of(QuotaEntityType.USER, new Match.Any()), false);
        QuotaFilter strict = new QuotaFilter(Map.of(QuotaEntityType.USER, new Match.Any()), true);
        QuotaFilter theDefault = new QuotaFilter(Map.of(QuotaEntityType.USER, new Match.Default()), true);
        QuotaFilter ann = new QuotaFilter(Map.of(QuotaEntityType.USER, new Match.Named("ann")), false);

        assertThat(CLOSEST_FIRST.stream().filter(words -> any.matches(entity(words))))
                .containsExactly("ann/app", "ann/*", "ann/", "*/app", "*/*", "*/");
        assertThat(CLOSEST_FIRST.stream().filter(words -> strict.matches(entity(words))))
                .containsExactly("ann/", "*/");
        assertThat(CLOSEST_FIRST.stream().filter(words -> theDefault.matches(entity(words))))
                .containsExactly("*/");
        assertThat(CLOSEST_FIRST.stream().filter(words -> ann.matches(entity(words))))
                .containsExactly("ann/app", "ann/*", "ann/");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            value = {
                "user=ann                | producer_byte_rate=1000       | ",
                "user=ann client-id=     | producer_byte_rate=1000       | The client-id name must not be empty.",
                "user=ann user=bob       | producer_byte_rate=1000       | Entity type 'user' is specified more than once.",
                "user=ann ip=127.0.0.1   | producer_byte_rate=1000       | The ip entity type cannot be combined with user or client-id.",
                "group=g                 | producer_byte_rate=1000       | Unsupported quota entity type 'group'. The supported types are user, client-id and ip.",
                "user=ann                | connection_creation_rate=1    | 'connection_creation_rate' is not a valid quota for entity type user.",
                "ip=host.example         | connection_creation_rate=1    | 'host.example' is not a valid IP address, such as 10.1.2.3.",
                "ip=127.0.0.1            | connection_creation_rate=1.5  | connection_creation_rate must be an integer, not 1.5.",
                "user=ann                | request_percentage=1.5        | ",
                "user=ann                | request_percentage=0          | request_percentage must be greater than 0, not 0.0.",
                "user=ann                | request_percentage=NaN        | request_percentage must be greater than 0, not NaN.",
                "user=ann                | request_percentage=Infinity   | request_percentage must be greater than 0, not Infinity.",
                "user=ann                | bytes=1                       | 'bytes' is not a valid quota for entity type user.",
                "user=ann                | request_percentage=1 request_percentage=2 | Quota 'request_percentage' is specified more than once.",
            })
    void explainsAnInvalidChange(String names, String changes, String error) {
        QuotaChange change = new QuotaChange(
                List.of(names.split(" ")).stream()
                        .map(part -> new QuotaChange.EntityComponent(
                                part.substring(0, part.indexOf('=')),
                                Optional.of(part.substring(part.indexOf('=') + 1))))
                        .toList(),
                List.of(changes.split(" ")).stream()
                        .map(part -> new QuotaChange.Op(
                                part.substring(0, part.indexOf('=')),
                                Optional.of(Double.valueOf(part.substring(part.indexOf('=') + 1)))))
                        .toList());

        assertThat(change.validate()).isEqualTo(Optional.ofNullable(error));
    }
}
