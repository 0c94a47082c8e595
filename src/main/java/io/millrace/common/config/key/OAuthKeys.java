package io.millrace.common.config.key;

import static io.millrace.common.config.key.ConfigKey.broker;
import static io.millrace.common.config.key.ConfigType.BOOLEAN;
import static io.millrace.common.config.key.ConfigType.INT;
import static io.millrace.common.config.key.ConfigType.LIST;
import static io.millrace.common.config.key.ConfigType.LONG;
import static io.millrace.common.config.key.ConfigType.PASSWORD;
import static io.millrace.common.config.key.ConfigType.STRING;
import static io.millrace.common.config.key.ValueRule.any;
import static io.millrace.common.config.key.ValueRule.atLeast;
import static io.millrace.common.config.key.ValueRule.between;

import java.util.List;

/**
 * Defines the OAuth and OpenID Connect configs, with Kafka's names and semantics where Kafka has them. Each can also be
 * set per listener; see {@link PortKeys}.
 */
final class OAuthKeys {
    private OAuthKeys() {}

    /** Returns the configs for console login through the identity provider. */
    static List<ConfigKey> consoleKeys() {
        return List.of(
                text(
                        "oauth.console.client.id",
                        "The OAuth client ID of the console at the identity provider. If set, users can log in to the"
                                + " console with single sign-on as well as with a password (http.login). Register"
                                + " /console/login/issuer/back as a redirect URI at the provider."),
                broker(
                                "oauth.console.client.secret",
                                PASSWORD,
                                "",
                                any(),
                                "The client secret for oauth.console.client.id. Leave it unset for a public client.")
                        .withoutDefault()
                        .asSensitive(),
                broker(
                        "oauth.console.scope",
                        STRING,
                        "openid",
                        any(),
                        "The space-separated scopes to request from the identity provider. They must include openid."),
                text(
                        "oauth.console.url",
                        "The external URL of the console if it is behind a proxy, for example"
                                + " https://example.org/millrace. If not set, it is taken from the browser's request."),
                text(
                        "oauth.console.authorization.url",
                        "The authorization endpoint of the identity provider. If not set, it is discovered from"
                                + " sasl.oauthbearer.expected.issuer."),
                text(
                        "oauth.console.token.url",
                        "The token endpoint of the identity provider. If not set, it is discovered from"
                                + " sasl.oauthbearer.expected.issuer."),
                broker(
                        "oauth.console.session.ms",
                        LONG,
                        "0",
                        between(0, 2_592_000_000L),
                        "The duration of a single sign-on session in the console. If 0, the session ends when its"
                                + " token expires, which can be within minutes. A user who is disabled at the identity provider"
                                + " keeps access until the session ends."));
    }

    private static ConfigKey text(String name, String documentation) {
        return broker(name, STRING, "", any(), documentation).withoutDefault();
    }

    static List<ConfigKey> all() {
        return List.of(
                broker(
                                "sasl.oauthbearer.jwks.endpoint.url",
                                STRING,
                                "",
                                any(),
                                "The location of the identity provider's JSON Web Key Set (JWKS): an HTTPS URL, an HTTP URL"
                                        + " on localhost, or a file. Setting it enables SASL/OAUTHBEARER, and bearer tokens over HTTP"
                                        + " if http.login is enabled.")
                        .withoutDefault(),
                broker(
                                "sasl.oauthbearer.expected.issuer",
                                STRING,
                                "",
                                any(),
                                "The required issuer of a token. It must match the iss claim exactly.")
                        .withoutDefault(),
                broker(
                        "sasl.oauthbearer.expected.audience",
                        LIST,
                        "",
                        any(),
                        "The accepted audiences of a token. The aud claim must contain at least one of them."),
                broker(
                        "sasl.oauthbearer.allow.unverified.issuer",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether sasl.oauthbearer.expected.issuer can be left unset. The broker then accepts tokens"
                                + " from any issuer that signs with the same keys."),
                broker(
                        "sasl.oauthbearer.allow.unverified.audience",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether sasl.oauthbearer.expected.audience can be left unset. The broker then accepts tokens"
                                + " that were issued for other applications."),
                broker(
                        "sasl.oauthbearer.clock.skew.seconds",
                        INT,
                        "30",
                        between(0, 86_400),
                        "The maximum allowed clock skew between the identity provider and this broker."),
                broker(
                        "sasl.oauthbearer.sub.claim.name",
                        STRING,
                        "sub",
                        any(),
                        "The token claim that holds the user name."),
                broker(
                        "sasl.oauthbearer.scope.claim.name",
                        STRING,
                        "scope",
                        any(),
                        "The token claim that holds the scopes. Scopes do not grant permissions. As in Kafka, a token"
                                + " whose list of scopes has an empty or duplicate entry is rejected."),
                broker(
                        "oauth.groups.claim",
                        STRING,
                        "groups",
                        any(),
                        "The token claim that holds the user's groups, for ACLs with Group:NAME principals. Use a dot"
                                + " to select a nested claim, as in realm_access.roles. If empty, groups are ignored."),
                broker(
                                "oauth.truststore.location",
                                STRING,
                                "",
                                any(),
                                "The truststore (JKS, PKCS12 or PEM) with the CA certificates used to verify the identity"
                                        + " provider. If not set, the JDK's default truststore is used.")
                        .withoutDefault(),
                broker(
                                "oauth.truststore.password",
                                PASSWORD,
                                "",
                                any(),
                                "The password for oauth.truststore.location. It is not used for PEM files.")
                        .withoutDefault()
                        .asSensitive(),
                broker(
                                "oauth.jwks.token.location",
                                STRING,
                                "",
                                any(),
                                "The file with a bearer token for JWKS requests, such as the token of a Kubernetes"
                                        + " service account. It is read for every request.")
                        .withoutDefault(),
                broker(
                        "sasl.oauthbearer.jwks.endpoint.refresh.ms",
                        LONG,
                        "3600000",
                        atLeast(1_000),
                        "The interval at which the JWKS is refreshed. A token signed with an unknown key triggers an"
                                + " immediate refresh, at most once every 4 seconds."),
                broker(
                        "sasl.oauthbearer.jwks.endpoint.retry.backoff.ms",
                        LONG,
                        "100",
                        atLeast(1),
                        "The initial backoff before a failed JWKS request is retried. It doubles with each failure."),
                broker(
                        "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms",
                        LONG,
                        "10000",
                        atLeast(1),
                        "The maximum backoff before a failed JWKS request is retried."));
    }
}
