package io.millrace.feature.schemas.service;

import io.millrace.feature.schemas.coordinator.SchemaCatalog;

/**
 * A broker's view of the registry. Immutable except for the catalog, which keeps following the log.
 *
 * @param isCurrent whether it includes everything committed at the time of the request; false while the registry has no
 *     leader
 */
public record RegistryView(SchemaCatalog catalog, boolean isCurrent) {}
