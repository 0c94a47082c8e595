package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.LIST;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ConfigType.PASSWORD;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.any;
import static io.millrace.common.config.key.ValueRule.atLeast;

import java.util.List;

/** Defines the alert configs: thresholds for broker and partition alerts, and the destinations of all alerts. */
final class AlertKeys {
    private AlertKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                        "alert.after.ms",
                        LONG,
                        "60000",
                        atLeast(0),
                        "The time that a broker can be down, or a partition offline or under-replicated, before an"
                                + " alert is raised. Set it higher than the duration of a restart."),
                broker(
                                "alert.hot.partition.bytes.per.second",
                                LONG,
                                "10485760",
                                atLeast(0),
                                "The produce rate above which a partition raises the hot_partition alert, if it also receives"
                                        + " four times the mean of the other partitions of its topic. 0 disables the alert.")
                        .dynamic(),
                broker(
                                "alert.muted",
                                LIST,
                                "",
                                any(),
                                "The alerts that are currently muted. The console and POST /admin/alerts/mutes update this"
                                        + " config. It is hidden because it names topics and groups; use 'millrace alert list'.")
                        .asSensitive()
                        .dynamic(),
                broker(
                                "alert.webhook.url",
                                PASSWORD,
                                "",
                                any(),
                                "The URL to which alerts are posted as JSON when they are raised or resolved. It can be the"
                                        + " incoming webhook of a chat service, or any receiver of Prometheus Alertmanager webhooks.")
                        .dynamic()
                        .asSensitive(),
                broker(
                                "alert.webhook.truststore.location",
                                STRING,
                                "",
                                any(),
                                "The truststore (JKS, PKCS12 or PEM) with the CA certificates of the webhook. If not"
                                        + " set, the JDK's default truststore is used.")
                        .withoutDefault(),
                broker(
                                "alert.webhook.truststore.password",
                                PASSWORD,
                                "",
                                any(),
                                "The password for alert.webhook.truststore.location. It is not used for PEM files.")
                        .withoutDefault()
                        .asSensitive(),
                broker(
                                "alert.mail.server",
                                PASSWORD,
                                "",
                                any(),
                                "The SMTP server for alert emails, for example smtp://user:password@mail.example.org:587. Use"
                                        + " smtps:// for implicit TLS.")
                        .dynamic()
                        .asSensitive(),
                broker(
                                "alert.mail.from",
                                STRING,
                                "",
                                any(),
                                "The sender address of alert emails. If not set, the first recipient is used.")
                        .dynamic(),
                broker(
                                "alert.mail.to",
                                LIST,
                                "",
                                any(),
                                "The email addresses to notify when alerts are raised or resolved.")
                        .dynamic());
    }
}
