package io.millrace.server;

import io.millrace.feature.BrokerServices;
import io.millrace.feature.tiering.runtime.Tiering;
import java.util.Optional;

/** The services of the features that do not implement {@code Feature} yet. Immutable. */
record FeatureServices(BrokerServices core, TableServices tables, Optional<Tiering> tiering) {}
