package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.BOOLEAN;
import static io.millrace.common.config.key.ConfigType.PASSWORD;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.any;
import static io.millrace.common.config.key.ValueRule.oneOf;

import java.util.List;

/** Defines the configs for cloud identities, server-side encryption, storage classes and proxies of remote storage. */
final class RemoteAccessKeys {
    private RemoteAccessKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                                "remote.store.credentials.provider",
                                STRING,
                                "",
                                oneOf("auto", "static", "web-identity", "container", "instance", "gcp"),
                                "The source of the credentials for the object store. If not set, requests use static keys or"
                                        + " remote.store.role.arn, or else are anonymous. With auto, the broker also detects web"
                                        + " identity and container credentials in its environment. The metadata services of"
                                        + " EC2 (instance) and Google Cloud (gcp) are used only if they are selected here.")
                        .withoutDefault(),
                text(
                        "remote.store.credentials.endpoint",
                        "The URL of STS, the container credentials endpoint or the metadata service, depending on"
                                + " remote.store.credentials.provider. If not set, the environment variables and defaults"
                                + " of the cloud's SDKs apply."),
                text(
                        "remote.store.role.arn",
                        "The IAM role to assume with a web identity token. If not set, AWS_ROLE_ARN is used."),
                text(
                        "remote.store.web.identity.token.file",
                        "The path of the web identity token, which is read for each refresh. If not set,"
                                + " AWS_WEB_IDENTITY_TOKEN_FILE is used."),
                broker(
                        "remote.store.sse",
                        STRING,
                        "none",
                        oneOf("none", "s3", "kms"),
                        "The server-side encryption to request for new objects: SSE-S3 or SSE-KMS. With none, the"
                                + " bucket's default encryption applies."),
                text(
                        "remote.store.sse.kms.key.id",
                        "The ID, ARN or alias of the key for remote.store.sse=kms. If not set, AWS uses its managed key."),
                text(
                        "remote.store.storage.class",
                        "The storage class of uploaded segments, for example STANDARD_IA. It must allow immediate"
                                + " reads. Manifests and backups use the bucket's default class."),
                text(
                        "remote.store.proxy.url",
                        "The HTTP proxy for requests to the object store and STS, for example http://proxy:3128."),
                text("remote.store.proxy.username", "The username for basic authentication at the proxy."),
                broker(
                                "remote.store.proxy.password",
                                PASSWORD,
                                "",
                                any(),
                                "The password for remote.store.proxy.username.")
                        .withoutDefault()
                        .asSensitive(),
                text(
                        "remote.store.proxy.exclude",
                        "The domains, addresses and CIDR ranges that are reached without the proxy, separated by commas"
                                + " as in NO_PROXY."),
                broker(
                        "remote.store.proxy.from.environment",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether HTTPS_PROXY, HTTP_PROXY and NO_PROXY apply to remote storage. remote.store.proxy.url"
                                + " takes precedence over the first two."));
    }

    private static ConfigKey text(String name, String documentation) {
        return broker(name, STRING, "", any(), documentation).withoutDefault();
    }
}
