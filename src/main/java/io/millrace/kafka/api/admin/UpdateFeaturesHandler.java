package io.millrace.kafka.api.admin;

import io.millrace.common.OperationError;
import io.millrace.common.OperationError.Reason;
import io.millrace.common.Outcome;
import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.ErrorCodes;
import io.millrace.kafka.api.Features;
import io.millrace.kafka.api.RequestContext;
import io.millrace.metadata.controller.FeatureLevelDecisions;
import io.millrace.metadata.runtime.MetadataCommands;
import io.millrace.metadata.service.DryRunMetadata;
import io.vertx.core.Future;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * UpdateFeatures (key 57), versions 0-2 (KIP-584): v1 adds validate-only, v2 drops the per-feature results. Only {@link
 * Features#METADATA_LEVEL} can be raised. An update to a feature's current level succeeds, as in Kafka, where an unknown
 * feature has level 0. Any other update is rejected and changes nothing.
 */
final class UpdateFeaturesHandler implements ApiHandler<UpdateFeaturesRequestData, UpdateFeaturesResponseData> {
    private static final short NO_FEATURE_RESULTS_SINCE = 2;

    private final MetadataCommands metadata;

    UpdateFeaturesHandler(MetadataCommands metadata) {
        this.metadata = metadata;
    }

    @Override
    public Future<UpdateFeaturesResponseData> handle(RequestContext context, UpdateFeaturesRequestData request) {
        return update(request).map(outcome -> {
            UpdateFeaturesResponseData response = new UpdateFeaturesResponseData().setErrorMessage(null);
            if (outcome instanceof Outcome.Refused<Boolean> refused) {
                OperationError error = refused.error();
                Errors code = error.reason() == Reason.UNSUPPORTED_VERSION
                        ? Errors.INVALID_UPDATE_VERSION
                        : ErrorCodes.of(error.reason());
                return response.setErrorCode(code.code()).setErrorMessage(error.message());
            }
            if (context.apiVersion() < NO_FEATURE_RESULTS_SINCE) {
                request.featureUpdates()
                        .forEach(update -> response.results()
                                .add(new UpdatableFeatureResult()
                                        .setFeature(update.feature())
                                        .setErrorMessage(null)));
            }
            return response;
        });
    }

    private Future<Outcome<Boolean>> update(UpdateFeaturesRequestData request) {
        for (FeatureUpdateKey update : request.featureUpdates()) {
            if (!update.feature().equals(Features.METADATA_LEVEL)
                    && update.maxVersionLevel() != Features.level(update.feature())) {
                return Future.succeededFuture(
                        Outcome.refused(Reason.UNSUPPORTED_VERSION, errorMessage(update.feature())));
            }
        }
        FeatureUpdateKey level = request.featureUpdates().find(Features.METADATA_LEVEL);
        if (level == null) {
            return Future.succeededFuture(Outcome.done(false));
        }
        return (request.validateOnly() ? new DryRunMetadata(metadata) : metadata)
                .submit(state -> FeatureLevelDecisions.finalizeUpgrade(
                        state, level.maxVersionLevel(), metadata.supportedLevels(state)))
                .map(Outcome::flatten);
    }

    private static String errorMessage(String feature) {
        short level = Features.level(feature);
        return "No features were updated: this broker "
                + (level == 0
                        ? "does not support feature " + feature
                        : "supports feature " + feature + " only at level " + level)
                + ".";
    }
}
