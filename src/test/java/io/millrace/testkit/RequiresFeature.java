package io.millrace.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Marks a test of how several features work together, which cannot be in the folders of all of them. It always runs in
 * the full build, and is left out of a build that lacks one of the named features.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RequiresFeature.Condition.class)
public @interface RequiresFeature {

    /** The package names of the features, such as {@code schemas}. */
    String[] value();

    /** Evaluates the annotation. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return AnnotationSupport.findAnnotation(context.getElement(), RequiresFeature.class)
                    .filter(required -> !InstalledFeatures.contains(required.value()))
                    .map(required ->
                            ConditionEvaluationResult.disabled("requires the features " + List.of(required.value())))
                    .orElseGet(() -> ConditionEvaluationResult.enabled("the required features are installed"));
        }
    }
}
