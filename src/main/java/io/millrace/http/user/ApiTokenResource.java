package io.millrace.http.user;

import static io.millrace.http.RequiredPermissions.CHECKED_BY_RESOURCE;

import io.millrace.common.text.Durations;
import io.millrace.common.text.Whitespace;
import io.millrace.http.ApiRequest;
import io.millrace.http.CallerPermissions;
import io.millrace.http.Page;
import io.millrace.http.ProblemCode;
import io.millrace.http.Problems;
import io.millrace.http.RequestRejectedException;
import io.millrace.http.RoutePermission;
import io.millrace.http.RouteTable;
import io.millrace.http.user.ApiTokenJson.ApiTokenDescription;
import io.millrace.http.user.ApiTokenJson.ApiTokenList;
import io.millrace.http.user.ApiTokenJson.NewApiToken;
import io.millrace.metadata.service.ApiTokenService;
import io.millrace.security.access.Access;
import io.millrace.security.access.AclAuthorizer;
import io.millrace.security.access.Caller;
import io.millrace.security.access.Operation;
import io.millrace.security.access.ResourceKind;
import io.millrace.security.access.ResourcePattern;
import io.millrace.security.delegation.ApiToken;
import io.millrace.security.delegation.ApiTokenSecret;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Serves API tokens. Users manage their own tokens without any permission. Thread-safe because it has no state of its own. */
public final class ApiTokenResource {
    private static final int MAX_PATTERNS = 100;
    private static final int MAX_NAME_CHARS = 255;
    private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]*\\*?");
    private static final Pattern GROUP = Pattern.compile("[^*]*\\*?");

    private final ApiTokenService tokens;
    private final AclAuthorizer authorizer;

    public ApiTokenResource(ApiTokenService tokens, AclAuthorizer authorizer) {
        this.tokens = tokens;
        this.authorizer = authorizer;
    }

    public void addTo(RouteTable.Builder routes) {
        routes.get("/admin/tokens", CHECKED_BY_RESOURCE, "Lists the names and limits of API tokens")
                .description("The tokens of other users require DESCRIBE on the cluster.")
                .query(Page.QUERY)
                .handleSync(ApiTokenList.class, this::list);
        routes.post("/admin/tokens", CHECKED_BY_RESOURCE, "Creates a token for the application API")
                .description("A token for another user requires CREATE_TOKENS on that user.")
                .creates()
                .handle(NewApiToken.class, ApiTokenDescription.class, this::create);
        routes.delete("/admin/tokens/{id}", CHECKED_BY_RESOURCE, "Revokes an API token and ends its streams")
                .description("The token of another user requires ALTER on the cluster.")
                .destructive()
                .handle(ApiTokenDescription.class, this::revoke);
    }

    private Stream<ApiToken> visibleTo(CallerPermissions permissions) {
        boolean seesAll = permissions.has(RoutePermission.onCluster(Operation.DESCRIBE));
        return tokens.list()
                .filter(token ->
                        seesAll || token.isOwnerOrRequester(permissions.caller().principal()));
    }

    private ApiTokenList list(ApiRequest request) {
        Page page = Page.of(request);
        List<ApiToken> found = visibleTo(request.permissions())
                .filter(token -> Stream.of(
                                token.name(), token.id(), token.owner().user())
                        .anyMatch(page::matches))
                .sorted(Comparator.comparing(ApiToken::name).thenComparing(ApiToken::id))
                .toList();
        return new ApiTokenList(
                page.in(found),
                page.of(found).stream()
                        .map(token -> ApiTokenDescription.of(token, request.permissions()))
                        .toList());
    }

    private Future<ApiTokenDescription> create(ApiRequest request, NewApiToken body) {
        Caller caller = request.permissions().caller();
        if (caller.principal().equals(Caller.ANONYMOUS)) {
            throw invalid(
                    "Only an authenticated user can create API tokens. Set http.login=true. Without it, requests need no token.");
        }
        if (SecureTransportCheck.rejection(request).isPresent()) {
            throw new RequestRejectedException(
                    ProblemCode.NOT_PRIVATE,
                    "API tokens can only be created over HTTPS or from the broker's own host. Set http.tls=true to enable HTTPS.");
        }
        ApiTokenService.Request parsed = parse(body, caller);
        String owner = KnownPrincipals.principal(parsed.user());
        if (!owner.equals(caller.principal())) {
            request.permissions().require(new RoutePermission(Operation.CREATE_TOKENS, ResourceKind.USER, owner));
        }
        ApiTokenService.Issued issued = Problems.valueOf(tokens.generate(parsed, caller));
        List<String> warnings = warnings(issued.token(), caller);
        return request.dryRun()
                ? Future.succeededFuture(ApiTokenDescription.ofNew(issued.token(), null, warnings))
                : tokens.store(issued.token())
                        .map(Problems::valueOf)
                        .map(token -> ApiTokenDescription.ofNew(
                                token, issued.secret().text().reveal(), warnings));
    }

    /** These are not errors, because users and ACLs can be created later, and an ACL can depend on the client's host. */
    private List<String> warnings(ApiToken token, Caller requester) {
        List<String> warnings = new ArrayList<>();
        String owner = token.owner().principal();
        if (!token.owner().hasPassword() && !owner.equals(requester.principal())) {
            warnings.add(
                    owner
                            + " has no password in this cluster, so check the spelling. Its groups are unknown, and the DENY ACLs of all groups apply.");
        }
        Access access = authorizer.of(token.callerAt(requester.host()));
        for (Operation operation : token.scope().operations()) {
            token.scope().topics().stream()
                    .filter(topic -> !topic.endsWith(ResourcePattern.WILDCARD))
                    .flatMap(topic -> RoutePermission.onTopic(operation, topic).denial(access, owner).stream())
                    .forEach(denial -> warnings.add(denial.detail()));
        }
        return warnings;
    }

    private static ApiTokenService.Request parse(NewApiToken body, Caller caller) {
        List<Operation> operations =
                body.operations().stream().map(ApiTokenResource::operation).toList();
        if (operations.isEmpty()) {
            throw invalid("The token has no operations. Specify read, write or both.");
        }
        List<String> groups = Objects.requireNonNullElse(body.groups(), List.of());
        if (!groups.isEmpty() && !operations.contains(Operation.READ)) {
            throw invalid("Groups apply only to the operation read. Add it, or omit the groups.");
        }
        String owner = body.owner() == null ? caller.principal() : checkName("owner", body.owner());
        return new ApiTokenService.Request(
                checkName("name", body.name()),
                owner.replaceFirst("^User:", ""),
                operations,
                checkPatterns("topic", body.topics(), TOPIC),
                groups.isEmpty() ? groups : checkPatterns("group", groups, GROUP),
                Optional.ofNullable(body.expiresIn()).map(ApiTokenResource::lifetimeMs));
    }

    private static Operation operation(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "read" -> Operation.READ;
            case "write" -> Operation.WRITE;
            default -> throw invalid("A token cannot allow '" + name + "'. Use write to produce, and read to consume.");
        };
    }

    private static long lifetimeMs(String text) {
        return Durations.parse(text)
                .map(Duration::toMillis)
                .filter(ms -> ms > 0)
                .orElseThrow(() -> invalid(
                        "The token's lifetime must be a positive duration such as " + Durations.EXAMPLES + "."));
    }

    private static List<String> checkPatterns(String kind, List<String> patterns, Pattern valid) {
        if (patterns.isEmpty() || patterns.size() > MAX_PATTERNS) {
            throw invalid(
                    "A token must have 1 to " + MAX_PATTERNS + " " + kind + "s. Use a prefix such as shop.* for more.");
        }
        for (String pattern : patterns) {
            if (!valid.matcher(checkName(kind, pattern)).matches()) {
                throw invalid("'" + pattern + "' is neither a " + kind + " name nor a prefix that ends with *.");
            }
        }
        return patterns;
    }

    private static String checkName(String kind, String name) {
        if (name.isBlank() || name.length() > MAX_NAME_CHARS || name.chars().anyMatch(Character::isISOControl)) {
            throw invalid("A token's " + kind + " must have 1 to " + MAX_NAME_CHARS + " printable characters.");
        }
        Whitespace.validationError(name).ifPresent(error -> {
            throw invalid(error);
        });
        return name;
    }

    private static RequestRejectedException invalid(String message) {
        return new RequestRejectedException(ProblemCode.UNPROCESSABLE, message);
    }

    private Future<ApiTokenDescription> revoke(ApiRequest request) {
        CallerPermissions permissions = request.permissions();
        String id = ApiTokenSecret.idOf(request.pathParameter("id"));
        ApiToken token = visibleTo(permissions)
                .filter(visible -> visible.id().equals(id))
                .findAny()
                .orElseThrow(() -> new RequestRejectedException(
                        ProblemCode.TOKEN_NOT_FOUND,
                        "No API token has the ID '" + id + "'. Run 'millrace token list' to see the IDs."));
        if (!token.isOwnerOrRequester(permissions.caller().principal())) {
            permissions.require(RoutePermission.onCluster(Operation.ALTER));
        }
        ApiTokenDescription description = ApiTokenDescription.of(token, permissions);
        return request.dryRun()
                ? Future.succeededFuture(description)
                : tokens.revoke(id).map(Problems::valueOf).map(description);
    }
}
