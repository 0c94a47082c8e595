package io.millrace.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.audit.AuditEvent.Occurrences;
import io.millrace.testkit.OcsfFields;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OcsfJsonTest {
    @ParameterizedTest
    @EnumSource(Activity.class)
    void everyEventHasTheFieldsOfItsClass(Activity activity) throws IOException {
        AuditedApi api =
                new AuditedApi(AuditKind.ADMIN, activity, "Api", Operation.ALTER, ResourceKind.CLUSTER, "user");
        AuditedCaller who =
                new AuditedCaller(new Caller("User:ann", "10.0.0.1", Set.of("ops")), "SASL_SSL", true, "tool");
        AuditAction auditAction = new AuditAction(api, "User:bob", "allow read on topic orders", AuditOutcome.SUCCESS);

        JsonNode event = new JsonMapper()
                .readTree(new OcsfJson(1, "1.0")
                        .write(new AuditEvent(
                                "1-1", who, auditAction, "17", "super.users", Occurrences.once(1_797_000_000_000L))));

        assertThat(OcsfFields.complaints(event)).isEmpty();
    }
}
