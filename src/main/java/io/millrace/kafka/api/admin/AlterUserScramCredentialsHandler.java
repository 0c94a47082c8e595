package io.millrace.kafka.api.admin;

import io.millrace.common.OperationError;
import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.controller.security.UserChange;
import io.millrace.metadata.service.UserService;
import io.millrace.security.audit.Activity;
import io.millrace.security.login.ScramCredential;
import io.millrace.security.login.ScramMechanism;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/**
 * AlterUserScramCredentials (key 51), version 0 (KIP-554). Applies one change per user; users fail independently.
 *
 * <p>Differs from Kafka: new credentials from another machine are rejected on unencrypted connections, because what the
 * client sends is equivalent to the password.
 */
final class AlterUserScramCredentialsHandler
        implements ApiHandler<AlterUserScramCredentialsRequestData, AlterUserScramCredentialsResponseData> {
    private static final ApiError NOTHING_TO_DELETE =
            new ApiError(Errors.RESOURCE_NOT_FOUND, "Attempt to delete a user credential that does not exist");

    private final UserService users;

    AlterUserScramCredentialsHandler(UserService users) {
        this.users = users;
    }

    @Override
    public Future<AlterUserScramCredentialsResponseData> handle(
            RequestContext context, AlterUserScramCredentialsRequestData request) {
        Map<String, ApiError> errors = new LinkedHashMap<>();
        Map<String, UserChange> changes = new LinkedHashMap<>();
        request.deletions()
                .forEach(deletion ->
                        collectChange(deletion.name(), deletion.mechanism(), Optional.empty(), changes, errors));
        request.upsertions()
                .forEach(wanted ->
                        collectChange(wanted.name(), wanted.mechanism(), Optional.of(wanted), changes, errors));
        if (!request.upsertions().isEmpty() && !context.isConfidential()) {
            changes.values().removeIf(change -> change.credential().isPresent() && rejectUser(change.user(), errors));
        }
        List<UserChange> wanted = List.copyOf(changes.values());
        wanted.forEach(change -> context.setAuditActivity(change.user(), activity(change)));
        return users.alter(wanted).map(outcome -> toResponse(wanted, outcome, errors));
    }

    /** A user is created with its first credential and deleted with its last one. */
    private Activity activity(UserChange change) {
        int existing = users.users().of(change.user()).size();
        if (change.credential().isPresent()) {
            return existing == 0 ? Activity.USER_CREATED : Activity.PASSWORD_CHANGED;
        }
        return existing > 1 ? Activity.PASSWORD_CHANGED : Activity.USER_DELETED;
    }

    private static boolean rejectUser(String user, Map<String, ApiError> errors) {
        errors.put(
                user,
                new ApiError(
                        Errors.UNACCEPTABLE_CREDENTIAL,
                        "Passwords can be changed only over TLS or from localhost. This connection is not encrypted."));
        return true;
    }

    private void collectChange(
            String user,
            byte code,
            Optional<ScramCredentialUpsertion> wanted,
            Map<String, UserChange> changes,
            Map<String, ApiError> errors) {
        Optional<ScramMechanism> mechanism = ScramMechanism.ofCode(code);
        if (errors.containsKey(user)) {
            return;
        }
        if (changes.remove(user) != null) {
            errors.put(
                    user,
                    new ApiError(
                            Errors.DUPLICATE_RESOURCE,
                            "A user credential cannot be altered twice in the same request"));
        } else if (user.isEmpty()) {
            errors.put(user, new ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "Username must not be empty"));
        } else if (mechanism.isEmpty()) {
            errors.put(user, new ApiError(Errors.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism"));
        } else if (wanted.isEmpty()
                && users.users().credential(user, mechanism.get()).isEmpty()) {
            errors.put(user, NOTHING_TO_DELETE);
        } else if (wanted.isPresent() && wanted.get().iterations() < ScramCredential.MIN_ITERATIONS) {
            errors.put(user, new ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "Too few iterations"));
        } else if (wanted.isPresent() && wanted.get().iterations() > ScramCredential.MAX_ITERATIONS) {
            errors.put(user, new ApiError(Errors.UNACCEPTABLE_CREDENTIAL, "Too many iterations"));
        } else {
            Optional<ScramCredential> credential = wanted.map(one ->
                    ScramCredential.ofSalted(mechanism.get(), one.saltedPassword(), one.salt(), one.iterations()));
            changes.put(user, new UserChange(user, mechanism.get(), credential));
        }
    }

    private static AlterUserScramCredentialsResponseData toResponse(
            List<UserChange> changes, Outcome<List<Boolean>> outcome, Map<String, ApiError> errors) {
        List<AlterUserScramCredentialsResult> results = new ArrayList<>();
        for (int index = 0; index < changes.size(); index++) {
            String user = changes.get(index).user();
            if (outcome instanceof Outcome.Done<List<Boolean>> done) {
                boolean made = done.value().get(index);
                results.add(result(user, made ? ApiError.NONE : NOTHING_TO_DELETE));
            } else {
                OperationError operationError = outcome.error();
                results.add(
                        result(user, new ApiError(ErrorCodes.of(operationError.reason()), operationError.message())));
            }
        }
        errors.forEach((user, error) -> results.add(result(user, error)));
        return new AlterUserScramCredentialsResponseData().setResults(results);
    }

    private static AlterUserScramCredentialsResult result(String user, ApiError error) {
        return new AlterUserScramCredentialsResult()
                .setUser(user)
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }
}
