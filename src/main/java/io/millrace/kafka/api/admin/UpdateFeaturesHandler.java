package io.millrace.kafka.api.admin;

import io.millrace.kafka.api.ApiHandler;
import io.millrace.kafka.api.Features;
import io.millrace.kafka.api.RequestContext;
import io.vertx.core.Future;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * UpdateFeatures (key 57), versions 0-2 (KIP-584): v1 adds validate-only, v2 drops the per-feature results. No feature
 * can be changed on this broker. An update to a feature's current level succeeds, as in Kafka, where an unknown feature
 * has level 0. Any other update is rejected and changes nothing.
 */
final class UpdateFeaturesHandler implements ApiHandler<UpdateFeaturesRequestData, UpdateFeaturesResponseData> {
    private static final short NO_FEATURE_RESULTS_SINCE = 2;

    @Override
    public Future<UpdateFeaturesResponseData> handle(RequestContext context, UpdateFeaturesRequestData request) {
        UpdateFeaturesResponseData response = new UpdateFeaturesResponseData().setErrorMessage(null);
        request.featureUpdates().stream()
                .filter(update -> update.maxVersionLevel() != Features.level(update.feature()))
                .findFirst()
                .ifPresent(update -> response.setErrorCode(Errors.INVALID_UPDATE_VERSION.code())
                        .setErrorMessage(errorMessage(update.feature())));
        if (response.errorCode() == Errors.NONE.code() && context.apiVersion() < NO_FEATURE_RESULTS_SINCE) {
            request.featureUpdates()
                    .forEach(update -> response.results()
                            .add(new UpdatableFeatureResult()
                                    .setFeature(update.feature())
                                    .setErrorMessage(null)));
        }
        return Future.succeededFuture(response);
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
