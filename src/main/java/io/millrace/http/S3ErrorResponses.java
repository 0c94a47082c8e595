package io.millrace.http;

/** Maps problems to S3 errors, which S3 clients show to users. Stateless. */
final class S3ErrorResponses {
    private S3ErrorResponses() {}

    static String of(Problem problem) {
        return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<Error><Code>"
                + code(problem.code().status()) + "</Code><Message>" + escaped(problem.detail())
                + "</Message></Error>";
    }

    private static String code(int status) {
        return switch (status) {
            case 401, 403 -> "AccessDenied";
            case 404 -> "NoSuchKey";
            case 405 -> "MethodNotAllowed";
            case 503 -> "SlowDown";
            default -> "InternalError";
        };
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
