package io.millrace.metadata.service;

import io.millrace.common.Outcome;
import io.millrace.metadata.TopicRegistration;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Runs a request that may define views in three steps: a dry run, which includes authorization; the validation of each
 * view that would result; and the commands that passed both. Stateless.
 */
final class ViewCommands {
    /** Submits commands, and returns one outcome for each. */
    @FunctionalInterface
    interface Submitter<C, T> {
        Future<List<Outcome<T>>> submit(List<C> commands, boolean validateOnly);
    }

    private ViewCommands() {}

    /** Runs the commands. {@code viewOf} returns the view that a result defines, if any. */
    static <C, T> Future<List<Outcome<T>>> run(
            List<C> commands,
            boolean validateOnly,
            Submitter<C, T> submitter,
            Function<T, Optional<TopicRegistration>> viewOf,
            ViewValidator validator) {
        return submitter
                .submit(commands, true)
                .compose(planned -> validate(planned, viewOf, validator))
                .compose(validated ->
                        validateOnly ? Future.succeededFuture(validated) : commit(commands, validated, submitter));
    }

    private static <T> Future<List<Outcome<T>>> validate(
            List<Outcome<T>> planned, Function<T, Optional<TopicRegistration>> viewOf, ViewValidator validator) {
        List<Future<Outcome<T>>> validated = new ArrayList<>();
        for (Outcome<T> outcome : planned) {
            Optional<TopicRegistration> view =
                    outcome instanceof Outcome.Done<T> done ? viewOf.apply(done.value()) : Optional.empty();
            validated.add(
                    view.isEmpty()
                            ? Future.succeededFuture(outcome)
                            : validator
                                    .validate(view.get())
                                    .map(error -> error.<Outcome<T>>map(Outcome.Refused::new)
                                            .orElse(outcome)));
        }
        return Future.all(validated)
                .map(all -> validated.stream().map(Future::result).toList());
    }

    private static <C, T> Future<List<Outcome<T>>> commit(
            List<C> commands, List<Outcome<T>> validated, Submitter<C, T> submitter) {
        List<C> valid = IntStream.range(0, commands.size())
                .filter(index -> validated.get(index) instanceof Outcome.Done<T>)
                .mapToObj(commands::get)
                .toList();
        return submitter.submit(valid, false).map(committed -> {
            Iterator<Outcome<T>> next = committed.iterator();
            List<Outcome<T>> all = new ArrayList<>();
            validated.forEach(outcome -> all.add(outcome instanceof Outcome.Done<T> ? next.next() : outcome));
            return all;
        });
    }
}
