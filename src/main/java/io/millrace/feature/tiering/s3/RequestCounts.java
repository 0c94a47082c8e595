package io.millrace.feature.tiering.s3;

/**
 * Requests that were sent, retries included, in the classes that providers bill. Immutable.
 *
 * @param writes PUT and POST
 */
public record RequestCounts(long writes, long lists, long reads, long deletes) {
    public static final RequestCounts NONE = new RequestCounts(0, 0, 0, 0);

    static RequestCounts one(Operation operation) {
        return switch (operation) {
            case PUT_OBJECT, CREATE_UPLOAD, UPLOAD_PART, COMPLETE_UPLOAD -> new RequestCounts(1, 0, 0, 0);
            case LIST -> new RequestCounts(0, 1, 0, 0);
            case GET_OBJECT, GET_RANGE -> new RequestCounts(0, 0, 1, 0);
            case DELETE -> new RequestCounts(0, 0, 0, 1);
        };
    }

    /**
     * Returns the cost, given prices per 1,000 requests. As on AWS, a listing costs as much as a write and a deletion
     * is free.
     */
    public double cost(double writePrice, double readPrice) {
        return ((writes + lists) * writePrice + reads * readPrice) / 1_000;
    }

    public RequestCounts plus(RequestCounts other) {
        return new RequestCounts(
                writes + other.writes, lists + other.lists, reads + other.reads, deletes + other.deletes);
    }

    public RequestCounts minus(RequestCounts other) {
        return plus(other.times(-1));
    }

    public RequestCounts times(double factor) {
        return new RequestCounts(
                Math.round(writes * factor),
                Math.round(lists * factor),
                Math.round(reads * factor),
                Math.round(deletes * factor));
    }
}
