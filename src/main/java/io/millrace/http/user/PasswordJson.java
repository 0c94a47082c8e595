package io.millrace.http.user;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.millrace.http.PlanId;
import io.millrace.http.cluster.ScatterGather;
import io.millrace.http.json.Doc;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies of the routes that change a password and list its clients. */
public final class PasswordJson {
    static final String OLD_UNTIL = "When the old password becomes invalid; null if none is valid";
    private static final String TRUNCATED = "Whether a broker has left out clients because of a limit";

    private PasswordJson() {}

    /** The request to change a password. */
    public record NewPassword(
            @Doc("Omit to generate a password") @Nullable String password,

            @Doc("How long the old password stays valid, such as 1h or 7d. Default: it ends at once") @Nullable
            String keepOld) {
        @Override
        public String toString() {
            return "NewPassword";
        }
    }

    /** A Kafka client that is connected, or an HTTP client that has sent a request in the last five minutes. */
    public record PasswordClient(
            @Doc("For HTTP, the name in the User-Agent header")
            String clientId,

            String host,

            @Doc("The SASL mechanism, 'HTTP Basic' or 'console'")
            String mechanism,

            boolean usesOldPassword,
            @Doc("Open Kafka connections to all brokers") int connections,

            @Doc("Time since the last HTTP request; 0 for a Kafka client")
            long idleMs) {}

    /** The clients that use the passwords of a user. */
    public record PasswordClients(
            String name,
            @Doc(OLD_UNTIL) @Nullable Long oldPasswordUntilMs,
            List<PasswordClient> clients,
            @Doc(TRUNCATED) boolean truncated,
            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers) {}

    /** The plan of a password change, which is also its result. */
    public record PasswordPlan(
            String name,

            @Doc("Present if the broker has generated it. It cannot be retrieved later")
            @JsonInclude(NON_NULL)
            @Nullable
            String password,

            @Doc(OLD_UNTIL) @Nullable Long oldPasswordUntilMs,

            @Doc("The clients whose password ends with the change")
            List<PasswordClient> cutOffNow,

            @Doc("The clients that need the new password before the old one becomes invalid")
            List<PasswordClient> cutOffLater,

            @Doc(TRUNCATED) boolean truncated,
            @Doc(ScatterGather.UNRESPONSIVE) List<Integer> unresponsiveBrokers,
            @Doc(PlanId.FIELD) @Nullable String planId) {
        public PasswordPlan withPassword(@Nullable String shown) {
            return new PasswordPlan(
                    name, shown, oldPasswordUntilMs, cutOffNow, cutOffLater, truncated, unresponsiveBrokers, planId);
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
