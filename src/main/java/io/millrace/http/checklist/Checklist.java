package io.millrace.http.checklist;

import io.millrace.http.alert.MuteInForce;
import io.millrace.http.json.Doc;
import java.util.List;
import java.util.Objects;

/** The result of the production checklist. Immutable. */
public record Checklist(
        List<Check> checks,

        @Doc("Mutes in force, including those whose alert has ended. They are not findings")
        List<MuteInForce> mutes) {

    public Checklist {
        mutes = Objects.requireNonNullElse(mutes, List.of()); // A broker of 1.0.0 lists none.
    }

    public record Check(
            String name,
            @Doc("What was examined or measured") String summary,
            @Doc("False if something could not be examined") boolean complete,
            @Doc("Empty if the check found nothing") List<Finding> findings,

            @Doc("Names of the findings that are left out because they are muted")
            List<String> muted) {}

    public record Finding(
            @Doc("Name of the finding, or of the alert that it reports")
            String name,

            @Doc("What is wrong, and why that matters") String reason,
            @Doc("The command or the steps that fix it") String fix) {}

    public int findingCount() {
        return checks.stream().mapToInt(check -> check.findings().size()).sum();
    }
}
