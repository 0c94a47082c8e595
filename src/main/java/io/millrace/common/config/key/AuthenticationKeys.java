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

/** Defines the authentication configs. Each can also be set per listener; see {@link PortKeys}. */
final class AuthenticationKeys {
    private AuthenticationKeys() {}

    static List<ConfigKey> all() {
        return List.of(
                broker(
                                "sasl.enabled.mechanisms",
                                LIST,
                                "",
                                any(),
                                "The SASL mechanisms enabled on SASL_SSL and SASL_PLAINTEXT listeners: SCRAM-SHA-512,"
                                        + " SCRAM-SHA-256, PLAIN, OAUTHBEARER if sasl.oauthbearer.jwks.endpoint.url is set, and GSSAPI"
                                        + " if the listener's JAAS configuration has a Krb5LoginModule. If not"
                                        + " set, all of them are enabled, but PLAIN and OAUTHBEARER only over TLS or from localhost.")
                        .withoutDefault(),
                broker(
                                "sasl.jaas.config",
                                PASSWORD,
                                "",
                                any(),
                                "The JAAS configuration that defines SASL/PLAIN users in addition to those created with"
                                        + " 'millrace user create'. For example,"
                                        + " org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\"password\";"
                                        + " defines the user ann. For GSSAPI, it names the broker's keytab and principal.")
                        .withoutDefault()
                        .asSensitive(),
                broker(
                        "sasl.jaas.file.users.enable",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether the users of a PlainLoginModule in the static JAAS file (java.security.auth.login.config) can"
                                + " authenticate, on listeners that have no sasl.jaas.config for PLAIN and over HTTP."),
                broker(
                                "sasl.kerberos.service.name",
                                STRING,
                                "",
                                any(),
                                "The first component of the broker's Kerberos principal, such as kafka. The broker warns if"
                                        + " its principal has another one. With principal=\"*\", it selects the principals of"
                                        + " the keytab.")
                        .withoutDefault(),
                broker(
                        "sasl.kerberos.principal.to.local.rules",
                        LIST,
                        "DEFAULT",
                        any(),
                        "The rules that map a Kerberos principal to a user name. The first rule that applies is used."
                                + " DEFAULT maps a principal of the default realm to its first component."),
                broker(
                        "connections.max.reauth.ms",
                        LONG,
                        "0",
                        atLeast(0),
                        "The time after which a client must re-authenticate on an open connection. If 0,"
                                + " re-authentication is not required."),
                broker(
                        "connection.failed.authentication.delay.ms",
                        INT,
                        "100",
                        between(0, 60_000),
                        "The delay before the broker responds to a failed authentication. It doubles with each"
                                + " failure from the same IP address, up to 5 seconds."),
                broker(
                        "sasl.server.max.receive.size",
                        INT,
                        "524288",
                        atLeast(1024),
                        "The maximum size of a request from a client that has not yet authenticated."),
                broker(
                        "security.open.acknowledged",
                        BOOLEAN,
                        "false",
                        any(),
                        "Whether the broker is intentionally reachable from the network without authentication. If"
                                + " false, such a broker shows a warning at startup, at /ready and in the console. If its clients must"
                                + " authenticate, it does not start with an open cluster port."),
                broker(
                                "security.secrets.dir",
                                STRING,
                                "",
                                any(),
                                "The directory with the CA and the initial credentials that 'millrace cluster init' or"
                                        + " 'millrace start --listen' generated. A TLS port without a keystore gets a"
                                        + " certificate from this CA, which renews itself.")
                        .withoutDefault(),
                broker(
                        "login.timeout.ms",
                        INT,
                        "10000",
                        between(100, 3_600_000),
                        "The maximum time for a client to complete the TLS handshake and authentication."));
    }
}
