package io.millrace.feature.iceberg.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.millrace.feature.iceberg.http.FileKeys.CheckResult;
import io.millrace.feature.iceberg.http.FileKeys.FileKey;
import io.millrace.feature.iceberg.http.FileKeys.KeyScope;
import io.millrace.security.access.Caller;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FileKeysTest {
    private static final String TABLE = "25333c6b-e6a1-41c3-b345-affb7e33e564";
    private static final String OTHER = "783e49d2-657a-454e-965b-7267cc43aa63";
    private static final Caller ANN = new Caller("User:ann.x/y", "10.0.0.1", Set.of("ops, Köln"));

    private final FileKeys keys = new FileKeys("shared");
    private final FileKey key = keys.issue(new KeyScope("orders", TABLE, ANN), 60_000);

    @Test
    void tellsWhoseKeyItIsAndItsSecret() {
        CheckResult verdict = keys.check(key.keyId(), "orders", TABLE, "10.0.0.1", 60_000);

        assertThat(verdict.holder()).contains(ANN);
        assertThat(verdict.text()).isEqualTo(key.secret());
    }

    @Test
    void opensNothingElseAndNotForEver() {
        assertThat(keys.check(key.keyId(), "orders", OTHER, "", 0).text()).contains("not valid for this table");
        assertThat(keys.check(key.keyId(), "orders", TABLE, "", 60_001).text()).contains("has expired");
        assertThat(keys.check("AKIA123", "orders", TABLE, "", 0).holder()).isEmpty();
        assertThat(keys.check(key.keyId() + ".a", "orders", TABLE, "", 0).holder())
                .isEmpty();
    }

    @Test
    void aNameThatWasChangedHasAnotherSecret() {
        String later = key.keyId().replace("x3cx", "xffffx");

        assertThat(keys.check(later, "orders", TABLE, "", 0).text()).isNotEqualTo(key.secret());
        assertThat(keys.check(key.keyId(), "others", TABLE, "", 0).text()).isNotEqualTo(key.secret());
    }
}
