package io.millrace.http.people;

import io.millrace.http.RouteTable;
import io.millrace.security.access.AccessControl;
import io.millrace.service.AccessService;
import io.millrace.service.metadata.UserService;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;

/** Assembles the routes for users, roles and ACLs. Confined to broker startup. */
public final class PeopleRoutes {
    private final UserResource users;
    private final RuleResource rules;
    private final RoleResource roles;
    private final ExplainResource explanations;

    /**
     * Creates the routes. The services reject changes if the broker's HTTP API is read-only.
     *
     * @param open the ports that accept unauthenticated clients
     * @param protocol the security protocol of an authenticated listener; empty if there is none
     */
    public PeopleRoutes(
            Vertx vertx,
            UserService users,
            AccessService access,
            AccessControl control,
            List<String> open,
            Optional<String> protocol) {
        People people = new People(users::users, open, protocol);
        this.users = new UserResource(vertx, users, access, control, people);
        this.rules = new RuleResource(access, control, people);
        this.roles = new RoleResource(access, control, people);
        this.explanations = new ExplainResource(access);
    }

    public void addTo(RouteTable.Builder routes) {
        users.addTo(routes);
        rules.addTo(routes);
        roles.addTo(routes);
        explanations.addTo(routes);
        OwnRights.addTo(routes);
    }
}
