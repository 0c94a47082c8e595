package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.any;

import java.util.List;

/** Defines the broker configs for mirroring topics from other clusters. */
final class MirrorKeys {
    private MirrorKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                        "mirror.settings.dir",
                        STRING,
                        "",
                        any(),
                        "The directory with local configs for mirror links, one LINK.properties file per link. Its"
                                + " values, such as passwords, override the link's configs on this broker and are not stored in"
                                + " the cluster metadata. If empty, no local configs are read."),
                broker(
                        "sasl.plugin.dir",
                        STRING,
                        "",
                        any(),
                        "The directory with the jars of SASL plugins that mirror links can use, such as the library for"
                                + " Amazon MSK with IAM. It is read at startup. If empty, no plugins are loaded."));
    }
}
