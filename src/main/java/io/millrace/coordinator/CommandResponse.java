package io.millrace.coordinator;

import io.millrace.common.Outcome;

/** The single response to a command. Immutable. */
public record CommandResponse<R>(ReplyToken<R> to, Outcome<R> outcome) {}
