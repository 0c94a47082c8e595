package io.millrace.cli.user;

import io.millrace.cli.client.BrokerHttpClient;
import io.millrace.cli.terminal.Table;
import io.millrace.common.text.Amounts;
import io.millrace.http.user.PasswordJson.PasswordClient;
import io.millrace.http.user.PasswordJson.PasswordPlan;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats the clients of a password, and the plan of its change. Stateless. */
final class PasswordClientText {
    private PasswordClientText() {}

    static String route(String user) {
        return "/admin/users/" + BrokerHttpClient.urlEncode(user);
    }

    static List<String> plan(PasswordPlan plan) {
        List<String> lines = new ArrayList<>(List.of(oldPassword(plan.oldPasswordUntilMs())));
        if (!plan.cutOffLater().isEmpty()) {
            lines.add("These clients are cut off then, unless they have the new password:");
            lines.addAll(table(plan.cutOffLater()));
        }
        if (!plan.cutOffNow().isEmpty()) {
            lines.add("These clients are cut off at once:");
            lines.addAll(table(plan.cutOffNow()));
            if (plan.oldPasswordUntilMs() == null) {
                lines.add("To give them time, add --keep-old 1h.");
            }
        } else if (plan.cutOffLater().isEmpty()) {
            lines.add("No active client is cut off.");
        }
        lines.addAll(gaps(plan.truncated(), plan.unresponsiveBrokers()));
        return lines;
    }

    static String oldPassword(@Nullable Long untilMs) {
        return untilMs == null
                ? "No old password stays valid."
                : "The old password stays valid until "
                        + Instant.ofEpochMilli(untilMs).truncatedTo(ChronoUnit.SECONDS) + ".";
    }

    static List<String> table(List<PasswordClient> clients) {
        Table table = new Table("client", "host", "mechanism", "password", "active");
        clients.forEach(client -> table.row(
                client.clientId(),
                client.host(),
                client.mechanism(),
                client.usesOldPassword() ? "old" : "current",
                client.connections() > 0
                        ? Amounts.count(client.connections(), "connection")
                        : Amounts.duration(client.idleMs()) + " ago"));
        return table.lines();
    }

    /** Returns the reasons why a list may lack clients. */
    static List<String> gaps(boolean truncated, List<Integer> unresponsive) {
        List<String> lines = new ArrayList<>();
        if (!unresponsive.isEmpty()) {
            lines.add("Warning: The clients of these brokers are unknown, because they did not respond: " + unresponsive
                    + ".");
        }
        if (truncated) {
            lines.add("Warning: There are too many clients to list all of them.");
        }
        return lines;
    }
}
