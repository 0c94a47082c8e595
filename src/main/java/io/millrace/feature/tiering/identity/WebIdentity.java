package io.millrace.feature.tiering.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.millrace.common.Secret;
import io.millrace.feature.tiering.s3.StoreAddress;
import io.millrace.feature.tiering.s3.XmlFields;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Exchanges an OIDC token for the credentials of an IAM role with {@code AssumeRoleWithWebIdentity}. Immutable. */
record WebIdentity(URI endpoint, String roleArn, String sessionName, Path tokenFile) implements Issuer {
    static final String ROLE = "AWS_ROLE_ARN";
    static final String TOKEN_FILE = "AWS_WEB_IDENTITY_TOKEN_FILE";

    /** Uses the STS endpoint of the region in which the process runs, or else that of the bucket's region. */
    static WebIdentity of(IdentitySettings settings, String bucketRegion) throws IOException {
        Optional<URI> endpoint = settings.endpoint("AWS_ENDPOINT_URL_STS");
        String session = settings.variable("AWS_ROLE_SESSION_NAME").orElse("millrace");
        return new WebIdentity(
                endpoint.isPresent()
                        ? endpoint.get()
                        : StoreAddress.awsEndpoint("sts", settings.region().orElse(bucketRegion)),
                settings.config()
                        .roleArn()
                        .or(() -> settings.variable(ROLE))
                        .orElseThrow(() -> missing("remote.store.role.arn", ROLE)),
                session,
                Path.of(settings.config()
                        .tokenFile()
                        .or(() -> settings.variable(TOKEN_FILE))
                        .orElseThrow(() -> missing("remote.store.web.identity.token.file", TOKEN_FILE))));
    }

    private static IOException missing(String key, String variable) {
        return new IOException("A web identity for remote storage requires " + key + " or " + variable
                + ". On EKS, annotate the service account with eks.amazonaws.com/role-arn and recreate the pod.");
    }

    @Override
    public String description() {
        return "STS at " + endpoint + " (role " + roleArn + ")";
    }

    @Override
    public String advice() {
        return "Check that STS is reachable, that the token in " + tokenFile
                + " is current, and that the role's trust policy accepts it.";
    }

    @Override
    public Future<Issued> fetch(IssuerClient client) {
        Map<String, String> headers = Map.of("content-type", "application/x-www-form-urlencoded; charset=utf-8");
        return client.token(tokenFile)
                .compose(token -> client.send(HttpMethod.POST, endpoint, headers, form(token))
                        .map(response -> read(response, token)));
    }

    private String form(Secret token) {
        return "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleArn=" + URLEncoder.encode(roleArn, UTF_8)
                + "&RoleSessionName=" + URLEncoder.encode(sessionName, UTF_8)
                + "&WebIdentityToken=" + URLEncoder.encode(token.reveal(), UTF_8);
    }

    private static Issued read(IssuerResponse response, Secret token) {
        XmlFields fields = XmlFields.of(response.body());
        if (response.status() == 200) {
            return IssuerResponse.awsCredentials(fields::first, "SessionToken");
        }
        String code = fields.first("Code");
        // The service's message for an expired token contains the time, so it would be logged again for each attempt.
        String message =
                code.startsWith("ExpiredToken") ? "the web identity token has expired" : fields.first("Message");
        throw response.rejection(
                message.isEmpty() ? code : code + ": " + message,
                token,
                code.matches("IDPCommunicationError|InvalidIdentityToken|Throttling"));
    }
}
