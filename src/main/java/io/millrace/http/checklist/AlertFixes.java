package io.millrace.http.checklist;

import java.util.List;

/** Assigns each alert and notice to a check, and adds the command that fixes it. Stateless. */
final class AlertFixes {
    static final String OTHER = "alerts";

    /** @param names a regular expression */
    record Fix(String names, String check, String text) {}

    private static final String START =
            "Run 'millrace cluster status', and 'systemctl start millrace' on the brokers that are down.";

    /** The first match applies. */
    private static final List<Fix> FIXES = List.of(
            new Fix(
                    "broker_not_active",
                    ReplicaCheck.NAME,
                    "Run 'millrace cluster status' to see its host, and 'systemctl start millrace' there. If that machine is"
                            + " lost but the quorum is not, run 'millrace cluster init --replace OLD_HOST NEW_HOST'."),
            new Fix(
                    "no_quorum",
                    ReplicaCheck.NAME,
                    START + " If a majority is permanently lost, see 'millrace cluster recover --help'."),
            new Fix(
                    "broker_link_broken",
                    ReplicaCheck.NAME,
                    "Run 'millrace cluster status' to list the links, and open their ports between the brokers."),
            new Fix("broker_unresponsive|offline_partitions|under_min_isr|under_replicated", ReplicaCheck.NAME, START),
            new Fix(
                    "open_to_clients",
                    ConfigChecks.SECURITY,
                    Section.setAndRestart("http.login=true and a SASL_SSL listener")),
            new Fix(
                    "open_to_nodes",
                    ConfigChecks.SECURITY,
                    "Run 'millrace cluster ca', and do the two rolling restarts that its help describes."),
            new Fix("authorizer_mismatch", ConfigChecks.SECURITY, Section.setAndRestart("the same authorizer configs")),
            new Fix(
                    "certificate_.*",
                    ConfigChecks.SECURITY,
                    "Replace the keystore file, which the broker reloads. For cluster.ca, run 'millrace cluster ca --renew'."
                            + " For the CA in authority.pem, follow \"Replacing the keys\" in the manual's production reference."),
            new Fix(
                    "token_expir.*",
                    ConfigChecks.SECURITY,
                    "Run 'millrace token create', and then 'millrace token revoke ID' for the old token."),
            new Fix(
                    "disk_.*",
                    HostChecks.DISKS,
                    "Enlarge the disk, or keep less with 'millrace topic alter TOPIC -c retention.ms=...'."),
            new Fix(
                    "log_dir_.*|log_missing|log_unreadable",
                    HostChecks.DISKS,
                    "Mount or repair the disk, and run 'systemctl restart millrace'. If it is lost, run 'millrace broker"
                            + " replace-disk ID'."),
            new Fix(
                    "remote_(backups|uploads)_stalled|remote_store_unavailable",
                    HostChecks.BACKUP,
                    "Restore access to the bucket. Run 'millrace config get remote.store.endpoint remote.store.bucket' to"
                            + " see which one the brokers use."),
            new Fix(
                    "backup_overdue",
                    HostChecks.BACKUP,
                    "Run 'millrace backup DIRECTORY', and repair the job that runs it."),
            new Fix(
                    "restored_data_expired",
                    HostChecks.BACKUP,
                    "Raise the retention of what you still need, and run 'millrace restore release'."),
            new Fix("upgrade_not_finalized", ConfigChecks.UPGRADE, "Run 'millrace cluster finalize'."),
            new Fix("heap_.*", OTHER, "Raise MILLRACE_HEAP in /etc/default/millrace, and " + Section.RESTART),
            new Fix("mirror_.*", OTHER, "Run 'millrace mirror describe LINK' for the cause."));

    private AlertFixes() {}

    static Fix of(String alert) {
        return FIXES.stream()
                .filter(fix -> alert.matches(fix.names()))
                .findFirst()
                .orElse(new Fix(
                        alert,
                        OTHER,
                        "Run 'journalctl -u millrace' on the broker for the cause, and see " + alert
                                + " in the manual's Troubleshooting page."));
    }
}
