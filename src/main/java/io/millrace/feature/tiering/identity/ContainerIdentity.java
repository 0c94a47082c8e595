package io.millrace.feature.tiering.identity;

import io.millrace.common.IpAddress;
import io.millrace.common.Secret;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Requests credentials from the agent of ECS or EKS Pod Identity. Immutable.
 *
 * @param tokenFile holds the authorization token, and takes precedence over {@code token}
 */
record ContainerIdentity(URI endpoint, Optional<Path> tokenFile, Secret token) implements Issuer {
    static final String RELATIVE_URI = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";
    static final String FULL_URI = "AWS_CONTAINER_CREDENTIALS_FULL_URI";

    private static final String TOKEN = "AWS_CONTAINER_AUTHORIZATION_TOKEN";
    private static final String ECS_AGENT = "169.254.170.2";

    /** The hosts other than loopback to which the AWS SDKs send plain HTTP. */
    private static final Set<String> AGENTS = Set.of(ECS_AGENT, "169.254.170.23", IpAddress.canonical("fd00:ec2::23"));

    static ContainerIdentity of(IdentitySettings settings) throws IOException {
        URI endpoint = locate(settings);
        if (!StoreIdentity.isConfidential(endpoint)
                && !AGENTS.contains(IpAddress.canonical(IdentitySettings.host(endpoint)))) {
            throw new IOException("The container credentials endpoint " + endpoint + " is not allowed: plain HTTP is"
                    + " limited to loopback addresses and the agents of ECS and EKS. Use an https:// URL in " + FULL_URI
                    + " or " + IdentitySettings.ENDPOINT + ".");
        }
        Optional<String> token = settings.variable(TOKEN);
        if (!token.map(IssuerResponse::isHeaderValue).orElse(true)) {
            throw new IOException("Invalid value for " + TOKEN + ": it must be one line of ASCII text.");
        }
        return new ContainerIdentity(
                endpoint, settings.variable(TOKEN + "_FILE").map(Path::of), Secret.of(token.orElse("")));
    }

    private static URI locate(IdentitySettings settings) throws IOException {
        Optional<String> path = settings.variable(RELATIVE_URI);
        if (path.isPresent() && settings.config().credentialsEndpoint().isEmpty()) {
            if (!path.get().startsWith("/")) {
                throw new IOException("Invalid value for " + RELATIVE_URI + ": it must start with a slash.");
            }
            return IdentitySettings.url(RELATIVE_URI, "http://" + ECS_AGENT + path.get());
        }
        return settings.endpoint(FULL_URI)
                .orElseThrow(() -> new IOException("Container credentials for remote storage require " + FULL_URI
                        + " or " + RELATIVE_URI + ". Create a pod identity association or set a task role, and recreate"
                        + " the container."));
    }

    /** Omits the path, which on ECS is all that a caller needs to obtain the credentials. */
    @Override
    public String description() {
        return "the container credentials endpoint at " + endpoint.getScheme() + "://" + endpoint.getRawAuthority();
    }

    @Override
    public String advice() {
        return "Check that the agent is running, and check the pod identity association or the task role.";
    }

    @Override
    public Future<Issued> fetch(IssuerClient client) {
        return tokenFile
                .map(client::token)
                .orElseGet(() -> Future.succeededFuture(token))
                .compose(sent -> client.send(HttpMethod.GET, endpoint, headers(sent), "")
                        .map(response -> response.requireOk(sent).jsonFields()))
                .map(fields -> IssuerResponse.awsCredentials(fields, "Token"));
    }

    private static Map<String, String> headers(Secret token) {
        return token.isEmpty()
                ? Map.of("accept", "application/json")
                : Map.of("accept", "application/json", "authorization", token.reveal());
    }
}
