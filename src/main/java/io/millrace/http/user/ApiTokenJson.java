package io.millrace.http.user;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Page;
import io.millrace.http.json.Doc;
import io.millrace.http.json.OneOf;
import io.millrace.http.json.Required;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.access.TokenScope;
import io.millrace.security.delegation.ApiToken;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The bodies of the routes for API tokens. */
public final class ApiTokenJson {
    private ApiTokenJson() {}

    /** The request to create a token. */
    public record NewApiToken(
            @Doc("A label, which is also the client ID in the list of clients")
            String name,

            @Required @OneOf({"read", "write"}) List<String> operations,

            @Required @Doc("Topic names. A name that ends with * is a prefix")
            List<String> topics,

            @Doc("The groups that the token can read with, in the same form. Default: none") @Nullable
            List<String> groups,

            @Doc("A duration such as 15min or 90d. Default: 30d, or the maximum if that is less") @Nullable
            String expiresIn,

            @Doc("The user on whose behalf the token acts. Default: the caller") @Nullable
            String owner) {}

    /** A token. Only the response to its creation has the secret. */
    public record ApiTokenDescription(
            String id,
            String name,
            String owner,
            String createdBy,
            List<String> operations,
            List<String> topics,
            List<String> groups,
            long createdMs,
            long expiresMs,

            @Doc("The bearer token. It cannot be retrieved later") @JsonInclude(NON_NULL) @Nullable
            String token,

            @Doc("Reasons why a new token may not work as intended") @JsonInclude(NON_NULL) @Nullable
            List<String> warnings) {
        /** Of another user's token, omits the topics and groups that the reader may not describe. */
        static ApiTokenDescription of(ApiToken token, CallerPermissions reader) {
            boolean isOwn = token.isOwnerOrRequester(reader.caller().principal());
            return of(
                    token,
                    (kind, name) -> isOwn || name.equals(ResourcePattern.WILDCARD) || reader.canSee(kind, name),
                    null,
                    null);
        }

        static ApiTokenDescription ofNew(ApiToken token, @Nullable String secret, List<String> warnings) {
            return of(token, (kind, name) -> true, secret, warnings);
        }

        private static ApiTokenDescription of(
                ApiToken token,
                BiPredicate<ResourceKind, String> isShown,
                @Nullable String secret,
                @Nullable List<String> warnings) {
            TokenScope scope = token.scope();
            return new ApiTokenDescription(
                    token.id(),
                    token.name(),
                    token.owner().principal(),
                    token.requester(),
                    scope.operations().stream()
                            .map(operation -> operation.name().toLowerCase(Locale.ROOT))
                            .toList(),
                    scope.topics().stream()
                            .filter(topic -> isShown.test(ResourceKind.TOPIC, topic))
                            .toList(),
                    scope.groups().stream()
                            .filter(group -> isShown.test(ResourceKind.GROUP, group))
                            .toList(),
                    token.createdMs(),
                    token.expiryMs(),
                    secret,
                    warnings);
        }

        @Override
        public String toString() {
            return id;
        }
    }

    /** A page of tokens. */
    public record ApiTokenList(@JsonUnwrapped Page.Position position, List<ApiTokenDescription> tokens) {}
}
