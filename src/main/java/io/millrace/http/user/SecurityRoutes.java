package io.millrace.http.user;

import io.millrace.common.Clock;
import io.millrace.http.RouteTable;
import io.millrace.metadata.access.AccessService;
import io.millrace.metadata.service.UserService;
import io.millrace.security.access.AclAuthorizer;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;

/** Assembles the routes for users, roles and ACLs. Confined to broker startup. */
public final class SecurityRoutes {
    private final UserResource users;
    private final AclResource acls;
    private final RoleResource roles;
    private final ExplainResource explanations;

    /**
     * Creates the routes. The services reject changes if the broker's HTTP API is read-only.
     *
     * @param open the ports that accept unauthenticated clients
     * @param protocol the security protocol of an authenticated listener; empty if there is none
     */
    public SecurityRoutes(
            Vertx vertx,
            UserService users,
            AccessService access,
            AclAuthorizer control,
            List<String> open,
            Optional<String> protocol,
            Clock clock) {
        KnownPrincipals knownPrincipals = new KnownPrincipals(users::users, open, protocol);
        this.users = new UserResource(vertx, users, access, control, knownPrincipals, clock);
        this.acls = new AclResource(access, control, knownPrincipals);
        this.roles = new RoleResource(access, control, knownPrincipals);
        this.explanations = new ExplainResource(access);
    }

    public void addTo(RouteTable.Builder routes) {
        users.addTo(routes);
        acls.addTo(routes);
        roles.addTo(routes);
        explanations.addTo(routes);
        OwnPermissionsResource.addTo(routes);
    }
}
