package io.millrace.feature.schemas.http;

import io.millrace.feature.schemas.coordinator.RegistryMode;
import io.millrace.feature.schemas.coordinator.SchemaCommand;
import io.millrace.feature.schemas.coordinator.SchemaContent;
import io.millrace.feature.schemas.coordinator.SubjectName;
import io.millrace.feature.schemas.http.SchemaJson.SchemaSubmission;
import io.millrace.feature.schemas.http.SettingResource.RegistryModeSetting;
import io.millrace.feature.schemas.service.Registrations;
import io.millrace.feature.schemas.service.SchemaService;
import io.millrace.http.cluster.BrokerCall;
import io.millrace.http.cluster.BrokerCall.None;
import io.vertx.core.Future;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The changes that the broker makes to the registry for itself. They run on the registry leader. Immutable. */
record RegistryWrites(SchemaService schemas, Registrations registrations, RegistryLeader leader) {
    static final String REGISTER = "schema-register";
    static final String DELETE_SUBJECT = "schema-delete-subject";
    static final String CONFIGURE = "schema-configure";
    static final String SET_MODE = "schema-set-mode";
    static final String DELETE_CONFIG = "schema-forget-config";
    static final String DELETE_MODE = "schema-forget-mode";

    record Registered(int id, int version) {}

    private record Change(String subject, Object body) {}

    Future<Registered> register(SubjectName subject, SchemaContent content) {
        SchemaSubmission schema = new SchemaSubmission(
                content.text(),
                content.type(),
                content.references(),
                content.metadata(),
                content.ruleSet(),
                null,
                null);
        return leader.change(
                call(REGISTER, Registered.class),
                new Change(subject.qualifiedName(), schema),
                true,
                () -> registrations
                        .register(subject, content, 0, 0, false)
                        .map(RegistryProblems::valueOf)
                        .map(stored -> new Registered(stored.id(), stored.version())));
    }

    Future<None> deleteSubject(SubjectName subject) {
        return submit(DELETE_SUBJECT, false, subject, Map.of(), new SchemaCommand.DeleteSubject(subject, false));
    }

    /** Changes the given configs, which have the names that requests use. Null removes a config. */
    Future<None> configure(SubjectName scope, Map<String, @Nullable Object> configs) {
        return submit(
                CONFIGURE, true, scope, configs, new SchemaCommand.UpdateConfig(scope, RequestedSettings.of(configs)));
    }

    Future<None> setMode(SubjectName scope, RegistryMode mode) {
        return submit(
                SET_MODE, true, scope, new RegistryModeSetting(mode), new SchemaCommand.SetMode(scope, mode, false));
    }

    Future<None> deleteConfig(SubjectName scope) {
        return submit(DELETE_CONFIG, false, scope, Map.of(), new SchemaCommand.DeleteConfig(scope));
    }

    Future<None> deleteMode(SubjectName scope) {
        return submit(DELETE_MODE, false, scope, Map.of(), new SchemaCommand.DeleteMode(scope, false));
    }

    private Future<None> submit(
            String name, boolean repeatable, SubjectName scope, Object body, SchemaCommand<?> command) {
        return leader.change(
                call(name, None.class),
                new Change(scope.qualifiedName(), body),
                repeatable,
                () -> schemas.submit(command).map(RegistryProblems::valueOf).map(BrokerCall.NONE));
    }

    private static <R> BrokerCall<Change, R> call(String name, Class<R> result) {
        return BrokerCall.of(name, Change.class, result).inPath("subject").asBody("body");
    }
}
