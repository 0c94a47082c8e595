package io.millrace.security.quota;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class QuotaEntityTest {
    @Test
    void orderDistinguishesAllEntities() {
        List<QuotaEntity> entities = List.of(
                QuotaEntity.of(QuotaEntityType.IP, Optional.of("Aa")),
                QuotaEntity.of(QuotaEntityType.CLIENT_ID, Optional.of("Aa")),
                QuotaEntity.of(QuotaEntityType.USER, Optional.empty()),
                QuotaEntity.of(QuotaEntityType.USER, Optional.of("")),
                QuotaEntity.of(QuotaEntityType.USER, Optional.of("Aa")),
                QuotaEntity.of(Optional.of("Aa"), Optional.empty()),
                QuotaEntity.of(Optional.of("Aa"), Optional.of("Aa")),
                QuotaEntity.of(QuotaEntityType.USER, Optional.of("BB")));

        assertThat(new TreeSet<>(entities)).containsExactlyElementsOf(entities);
    }
}
