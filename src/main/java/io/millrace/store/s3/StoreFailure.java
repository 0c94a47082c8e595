package io.millrace.store.s3;

import java.util.Optional;

/** A request that came to nothing, with a sentence for people. Immutable. */
public final class StoreFailure extends RuntimeException {
    /** What it means for whoever asked. */
    public enum Kind {
        /** There is no such object or bucket. */
        MISSING,
        /** The object is there and cannot be what was written, or lies where nobody can read it. */
        SPOILT,
        /** The store says no and will go on to: wrong keys, no rights, no such bucket. */
        REFUSED,
        /** Something holds it up: it may be done or not, and may work the next time. */
        TEMPORARY
    }

    private final Kind kind;
    private final String sentence;
    private final boolean ofObject;

    /** What to say where the store does as it is asked with other objects; empty where that is clear without asking. */
    private final String alone;

    StoreFailure(Kind kind, String sentence) {
        this(kind, sentence, kind == Kind.MISSING || kind == Kind.SPOILT, "");
    }

    private StoreFailure(Kind kind, String sentence, boolean ofObject, String alone) {
        super(sentence, null, false, false);
        this.kind = kind;
        this.sentence = sentence;
        this.ofObject = ofObject;
        this.alone = alone;
    }

    /** For an object that came, and is not what was written. */
    public static StoreFailure spoilt(String sentence) {
        return new StoreFailure(Kind.SPOILT, sentence);
    }

    /** For a store that answers, and not as a store must. */
    public static StoreFailure unfit(String sentence) {
        return new StoreFailure(Kind.REFUSED, sentence);
    }

    /** The same from an answer about one object, which alone does not tell whether others fare better; they make it this sentence. */
    StoreFailure unlessAlone(String sentenceOfObject) {
        return new StoreFailure(kind, sentence, false, sentenceOfObject);
    }

    /** What happened, and what to do. */
    public String sentence() {
        return sentence;
    }

    public Kind kind() {
        return kind;
    }

    /** What this is if the store does as it is asked with other objects; empty where they make no difference. */
    public Optional<StoreFailure> alone() {
        return alone.isEmpty() ? Optional.empty() : Optional.of(new StoreFailure(kind, alone, true, ""));
    }

    /** Whether a failure says that an object is not there. */
    public static boolean missing(Throwable failure) {
        return failure instanceof StoreFailure said && said.kind == Kind.MISSING;
    }

    /** Whether a failure may be gone the next time. */
    public static boolean temporary(Throwable failure) {
        return failure instanceof StoreFailure said && said.kind == Kind.TEMPORARY;
    }

    /** Whether a failure is about one object, and says nothing about the store. */
    public static boolean ofObject(Throwable failure) {
        return failure instanceof StoreFailure said && said.ofObject;
    }
}
