package io.millrace.kafka.api.admin;

import static io.millrace.security.access.Operation.DESCRIBE;
import static io.millrace.security.access.ResourceKind.CLUSTER;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.RequestContext;
import io.millrace.kafka.api.RequestDeniedException;
import io.millrace.metadata.service.UserService;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.Users;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeUserScramCredentials (key 50), version 0 (KIP-554): returns the mechanisms and iteration counts of the named
 * users, or of all users if none is named. No known difference from Kafka.
 */
final class DescribeUserScramCredentialsHandler
        implements ApiHandler<DescribeUserScramCredentialsRequestData, DescribeUserScramCredentialsResponseData> {
    private final UserService users;

    DescribeUserScramCredentialsHandler(UserService users) {
        this.users = users;
    }

    @Override
    public Future<DescribeUserScramCredentialsResponseData> handle(
            RequestContext context, DescribeUserScramCredentialsRequestData request) {
        Optional<RequestDeniedException> missing =
                context.authorizationError(DESCRIBE, CLUSTER, ResourcePattern.CLUSTER_NAME);
        if (missing
                .isPresent()) { // Built here because Kafka's request class fails to build an error response if no user
            // is named.
            return Future.succeededFuture(new DescribeUserScramCredentialsResponseData()
                    .setErrorCode(missing.get().error().code())
                    .setErrorMessage(missing.get().getMessage()));
        }
        Users known = users.users();
        Map<String, Integer> asked = new TreeMap<>();
        if (request.users() == null || request.users().isEmpty()) {
            known.credentials().keySet().forEach(user -> asked.put(user, 1));
        } else {
            request.users().forEach(user -> asked.merge(user.name(), 1, Integer::sum));
        }
        return Future.succeededFuture(new DescribeUserScramCredentialsResponseData()
                .setResults(asked.entrySet().stream()
                        .map(user -> result(
                                user.getKey(),
                                user.getValue(),
                                known.credentials().getOrDefault(user.getKey(), List.of())))
                        .toList()));
    }

    private static DescribeUserScramCredentialsResult result(
            String user, int times, List<ScramCredential> credentials) {
        DescribeUserScramCredentialsResult result = new DescribeUserScramCredentialsResult().setUser(user);
        if (times > 1) {
            return result.setErrorCode(Errors.DUPLICATE_RESOURCE.code())
                    .setErrorMessage("User '" + user + "' appears " + times + " times in the request.");
        }
        if (credentials.isEmpty()) {
            return result.setErrorCode(Errors.RESOURCE_NOT_FOUND.code())
                    .setErrorMessage("User '" + user + "' has no SCRAM credentials.");
        }
        return result.setCredentialInfos(credentials.stream()
                .map(credential -> new CredentialInfo()
                        .setMechanism((byte) credential.mechanism().code())
                        .setIterations(credential.iterations()))
                .toList());
    }
}
