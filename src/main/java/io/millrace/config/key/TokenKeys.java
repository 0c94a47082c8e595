package io.millrace.config.key;

import static io.millrace.config.key.ConfigKey.broker;
import static io.millrace.config.key.ConfigType.BOOLEAN;
import static io.millrace.config.key.ConfigType.INT;
import static io.millrace.config.key.ConfigType.LIST;
import static io.millrace.config.key.ConfigType.LONG;
import static io.millrace.config.key.ConfigType.PASSWORD;
import static io.millrace.config.key.ConfigType.STRING;
import static io.millrace.config.key.ValueRule.any;
import static io.millrace.config.key.ValueRule.atLeast;
import static io.millrace.config.key.ValueRule.between;

import java.util.List;

/**
 * Definitions of the keys about tokens of an issuer (OAuth, OpenID Connect), with Kafka's names and meaning where Kafka has them. Each
 * may also be set for one listener alone: see {@link PortKeys}.
 */
final class TokenKeys {
    private TokenKeys() {}

    /** How people log in to the console at the issuer. */
    static List<ConfigKey> ofConsole() {
        return List.of(
                text(
                        "oauth.console.client.id",
                        "What the issuer calls this cluster. Set, people log in to the console at the issuer, beside those who have a"
                                + " password (http.login). The issuer has to allow the address /console/login/issuer/back."),
                broker(
                                "oauth.console.client.secret",
                                PASSWORD,
                                "",
                                any(),
                                "Secret of oauth.console.client.id; unset for a client without one.")
                        .unset()
                        .confidential(),
                broker(
                        "oauth.console.scope",
                        STRING,
                        "openid",
                        any(),
                        "What the issuer is asked for, separated by spaces; openid has to be among it."),
                text(
                        "oauth.console.url",
                        "Address of the console as browsers know it, where a proxy stands in front of it: https://millrace.example."
                                + " Unset: as they ask for it."),
                text(
                        "oauth.console.authorization.url",
                        "Where the issuer has its login page. Unset: the issuer is asked, below sasl.oauthbearer.expected.issuer."),
                text(
                        "oauth.console.token.url",
                        "Where the issuer changes codes into tokens. Unset: the issuer is asked."),
                broker(
                        "oauth.console.session.ms",
                        LONG,
                        "0",
                        between(0, 2_592_000_000L),
                        "How long a login at the issuer lasts in the console; 0: as long as its token, which is minutes with some"
                                + " issuers. Whoever is shut out there stays in here for that long."));
    }

    private static ConfigKey text(String name, String documentation) {
        return broker(name, STRING, "", any(), documentation).unset();
    }

    static List<ConfigKey> all() {
        return List.of(
                broker(
                                "sasl.oauthbearer.jwks.endpoint.url",
                                STRING,
                                "",
                                any(),
                                "Where the issuer of tokens publishes its keys (JWKS): an address with https, or with http on this"
                                        + " machine, or a file. Set, clients may log in with tokens (OAUTHBEARER), and over HTTP"
                                        + " where http.login asks for a login.")
                        .unset(),
                broker(
                                "sasl.oauthbearer.expected.issuer",
                                STRING,
                                "",
                                any(),
                                "Who must have issued a token: its claim iss, letter by letter.")
                        .unset(),
                broker(
                        "sasl.oauthbearer.expected.audience",
                        LIST,
                        "",
                        any(),
                        "Whom a token must be for: one of these has to be in its claim aud."),
                broker(
                        "sasl.oauthbearer.allow.unverified.issuer",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether the node may do without sasl.oauthbearer.expected.issuer. Whoever else signs with the same keys is"
                                + " let in then."),
                broker(
                        "sasl.oauthbearer.allow.unverified.audience",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether the node may do without sasl.oauthbearer.expected.audience. Tokens that are meant for other programs"
                                + " are taken then."),
                broker(
                        "sasl.oauthbearer.clock.skew.seconds",
                        INT,
                        "30",
                        between(0, 86_400),
                        "How far the issuer's clock may be from that of this node."),
                broker("sasl.oauthbearer.sub.claim.name", STRING, "sub", any(), "Claim that has the name of the user."),
                broker(
                        "sasl.oauthbearer.scope.claim.name",
                        STRING,
                        "scope",
                        any(),
                        "Claim that has the scopes. They give no rights here; a token with a scope that is empty or there twice is"
                                + " refused, as by Kafka."),
                broker(
                        "oauth.groups.claim",
                        STRING,
                        "groups",
                        any(),
                        "Claim that has the groups of the user, for rules about Group:NAME; a dot goes into an object, as in"
                                + " realm_access.roles. Empty: groups are not looked at."),
                broker(
                                "oauth.truststore.location",
                                STRING,
                                "",
                                any(),
                                "File with the certificates of the authorities that vouch for the issuer's own certificate: JKS,"
                                        + " PKCS12 or PEM. Unset: those that the JDK knows.")
                        .unset(),
                broker(
                                "oauth.truststore.password",
                                PASSWORD,
                                "",
                                any(),
                                "Password of oauth.truststore.location; a PEM file has none.")
                        .unset()
                        .confidential(),
                broker(
                        "sasl.oauthbearer.jwks.endpoint.refresh.ms",
                        LONG,
                        "3600000",
                        atLeast(1_000),
                        "Time after which the issuer's keys are fetched again. A token with a key that is not known has them fetched"
                                + " at once, every 4 seconds at most."),
                broker(
                        "sasl.oauthbearer.jwks.endpoint.retry.backoff.ms",
                        LONG,
                        "100",
                        atLeast(1),
                        "Time until the next try when the issuer's keys cannot be had; doubled with each one."),
                broker(
                        "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms",
                        LONG,
                        "10000",
                        atLeast(1),
                        "Longest time between two tries to fetch the issuer's keys."));
    }
}
