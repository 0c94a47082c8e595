package io.millrace.config.key;

import static io.millrace.config.key.ConfigKey.broker;
import static io.millrace.config.key.ConfigType.BOOLEAN;
import static io.millrace.config.key.ConfigType.DOUBLE;
import static io.millrace.config.key.ConfigType.LONG;
import static io.millrace.config.key.ConfigType.PASSWORD;
import static io.millrace.config.key.ConfigType.STRING;
import static io.millrace.config.key.ValueRule.any;
import static io.millrace.config.key.ValueRule.atLeast;
import static io.millrace.config.key.ValueRule.between;
import static io.millrace.config.key.ValueRule.oneOf;

import java.util.List;
import java.util.stream.Stream;

/**
 * Definitions of the keys about tiered storage. Those of the object store may also have the names that a widespread plugin for Kafka gives
 * them.
 */
final class RemoteKeys {
    private static final String PLUGIN = "rsm.config.storage.";

    private RemoteKeys() {}

    static List<ConfigKey> all() {
        return Stream.of(store(), plugin(), work()).flatMap(List::stream).toList();
    }

    private static List<ConfigKey> store() {
        return List.of(
                broker(
                        "remote.log.storage.system.enable",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether topics may keep old segments in an object store (remote.storage.enable)."),
                broker("remote.store.bucket", STRING, "", any(), "Bucket of the object store; it must exist.")
                        .unset()
                        .fallsBackTo(PLUGIN + "s3.bucket.name"),
                broker(
                                "remote.store.endpoint",
                                STRING,
                                "",
                                any(),
                                "Address of a store that speaks S3, such as https://storage.googleapis.com. Not set: AWS in"
                                        + " remote.store.region.")
                        .unset()
                        .fallsBackTo(PLUGIN + "s3.endpoint.url"),
                broker("remote.store.region", STRING, "us-east-1", any(), "Region of the bucket.")
                        .unset()
                        .fallsBackTo(PLUGIN + "s3.region"),
                broker(
                                "remote.store.path.style",
                                BOOLEAN,
                                "true",
                                any(),
                                "Whether the bucket is part of the path and not of the host's name. Not set: true where"
                                        + " remote.store.endpoint is. Always true at AWS for a bucket name with dots.")
                        .unset()
                        .fallsBackTo(PLUGIN + "s3.path.style.access.enabled"),
                broker(
                                "remote.store.access.key",
                                STRING,
                                "",
                                any(),
                                "Access key of the store. Not set: from remote.store.credentials.file, or AWS_ACCESS_KEY_ID in the"
                                        + " environment.")
                        .unset()
                        .fallsBackTo(PLUGIN + "aws.access.key.id"),
                broker("remote.store.secret.key", PASSWORD, "", any(), "Secret key that belongs to the access key.")
                        .unset()
                        .confidential()
                        .fallsBackTo(PLUGIN + "aws.secret.access.key"),
                broker(
                                "remote.store.credentials.file",
                                STRING,
                                "",
                                any(),
                                "File with aws_access_key_id, aws_secret_access_key and, for keys that are lent,"
                                        + " aws_session_token, as AWS's tools have it; read again when it changes.")
                        .unset(),
                broker(
                                "remote.store.truststore.location",
                                STRING,
                                "",
                                any(),
                                "File with the certificates of the authorities that vouch for the store's own certificate: JKS,"
                                        + " PKCS12 or PEM. Unset: those that the JDK knows.")
                        .unset(),
                broker(
                                "remote.store.truststore.password",
                                PASSWORD,
                                "",
                                any(),
                                "Password of remote.store.truststore.location; a PEM file has none.")
                        .unset()
                        .confidential(),
                broker(
                                "remote.store.prefix",
                                STRING,
                                "",
                                any(),
                                "Beginning of the names of all objects, like kafka/prod: no slash in front.")
                        .unset()
                        .fallsBackTo("rsm.config.key.prefix"),
                broker(
                        "remote.store.checksum",
                        STRING,
                        "crc32c",
                        oneOf("crc32c", "none"),
                        "What the store checks uploads with; none for stores that refuse the header."));
    }

    private static List<ConfigKey> plugin() {
        return List.of(
                other("s3.bucket.name", STRING, "remote.store.bucket"),
                other("s3.endpoint.url", STRING, "remote.store.endpoint"),
                other("s3.region", STRING, "remote.store.region"),
                other("s3.path.style.access.enabled", BOOLEAN, "remote.store.path.style"),
                other("aws.access.key.id", STRING, "remote.store.access.key"),
                other("aws.secret.access.key", PASSWORD, "remote.store.secret.key")
                        .confidential(),
                broker("rsm.config.key.prefix", STRING, "", any(), "Another name of remote.store.prefix.")
                        .unset()
                        .concealed());
    }

    private static ConfigKey other(String name, ConfigType type, String meant) {
        return broker(PLUGIN + name, type, "", any(), "Another name of " + meant + ".")
                .unset()
                .concealed();
    }

    private static List<ConfigKey> work() {
        return List.of(
                broker(
                        "remote.log.manager.task.interval.ms",
                        LONG,
                        "30000",
                        atLeast(1),
                        "How often a leader looks for segments to copy to the store, and for objects to delete there."),
                broker(
                                "remote.log.manager.copy.max.bytes.per.second",
                                LONG,
                                "9223372036854775807",
                                atLeast(1),
                                "How fast a node sends segments to the store.")
                        .dynamic(),
                broker(
                                "remote.log.manager.fetch.max.bytes.per.second",
                                LONG,
                                "9223372036854775807",
                                atLeast(1),
                                "How fast a node reads records from the store; readers of old records wait for it.")
                        .dynamic(),
                broker(
                                "remote.store.price.gb.month",
                                DOUBLE,
                                "0.023",
                                between(0, 1_000_000),
                                "What the store takes for keeping a GiB for a month, to show what topics cost; the default is in"
                                        + " dollars, at AWS.")
                        .dynamic(),
                broker(
                                "remote.store.price.1000.writes",
                                DOUBLE,
                                "0.005",
                                between(0, 1_000_000),
                                "Price of 1,000 PUT, POST or LIST requests, to show the request cost; the default is in dollars, at AWS.")
                        .dynamic(),
                broker(
                                "remote.store.price.1000.reads",
                                DOUBLE,
                                "0.0004",
                                between(0, 1_000_000),
                                "Price of 1,000 GET requests, to show the request cost; the default is in dollars, at AWS.")
                        .dynamic(),
                broker(
                        "remote.delete.delay.ms",
                        LONG,
                        "60000",
                        atLeast(0),
                        "Time between the end of an object's use and its deletion."),
                broker(
                        "remote.orphan.age.ms",
                        LONG,
                        "86400000",
                        atLeast(1_000),
                        "Age from which an object goes that an upload without an end left behind; leaders look for them as"
                                + " often."),
                broker(
                        "remote.deleted.topics.ms",
                        LONG,
                        "86400000",
                        atLeast(0),
                        "For how long a deleted topic can come back with what of it is in the store ('millrace topic"
                                + " restore'); 0 deletes that at once."),
                broker(
                        "remote.backup.interval.ms",
                        LONG,
                        "60000",
                        atLeast(-1),
                        "How often the cluster's metadata and its compacted topics are copied to the store for"
                                + " 'millrace restore'; -1 for never."),
                broker(
                        "remote.cache.bytes",
                        LONG,
                        "1073741824",
                        atLeast(64 << 20),
                        "Room on the first disk of log.dirs for records that were read from the store."));
    }
}
