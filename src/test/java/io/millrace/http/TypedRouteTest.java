package io.millrace.http;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.millrace.http.json.ApiJson;
import io.millrace.http.json.Range;
import io.millrace.http.openapi.OpenApi;
import io.millrace.testkit.OpenApiValidator;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedRouteTest {
    enum Color {
        @JsonProperty("red")
        RED
    }

    record Part(@Range(min = 0) int partNumber) {}

    record Order(
            String name,
            @JsonInclude(NON_NULL) @Nullable Long count,
            boolean urgent,
            List<Part> parts,
            Map<String, @Nullable String> configs,
            @JsonInclude(NON_NULL) @Nullable List<Color> colors,
            @JsonInclude(NON_NULL) @Nullable JsonObject extra,
            @Nullable String reason) {
        Order {
            if (name.isEmpty()) {
                throw new RequestRejectedException(ProblemCode.BAD_REQUEST, "empty name");
            }
        }

        public boolean isLarge() {
            return parts.size() > 1;
        }
    }

    record Receipt(@JsonUnwrapped Order order, boolean isCaller, List<Integer> missing) {}

    private static RouteTable table(UnaryOperator<RouteDeclaration> options) {
        RouteTable.Builder routes = RouteTable.builder();
        options.apply(routes.post("/orders", RequiredPermissions.NONE, "Places an order"))
                .handle(
                        Order.class,
                        Receipt.class,
                        (request, order) -> Future.succeededFuture(new Receipt(order, true, List.of(2))));
        return routes.build();
    }

    private static ApiReply post(UnaryOperator<RouteDeclaration> options, String body) {
        return table(options)
                .routes()
                .get(0)
                .handler()
                .handle(new ApiRequest(
                        HttpMethod.POST,
                        "/orders",
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        json(body),
                        CallerPermissions.INTERNAL))
                .result();
    }

    private static Buffer json(String text) {
        return Buffer.buffer(text.replace('\'', '"'));
    }

    @Test
    void appliesDefaults() {
        assertThat(post(route -> route, "{'name':'a','parts':null}").body().toJsonObject())
                .isEqualTo(json("{'name':'a','urgent':false,'parts':[],'configs':{},'reason':null,"
                                + "'is_caller':true,'missing':[2]}")
                        .toJsonObject());
    }

    @Test
    void readsWhatItWrites() {
        ApiReply reply = post(
                route -> route,
                "{'name':'a','count':' 7','urgent':'true','parts':[{'part_number':1}],'configs':{'k':5},"
                        + "'colors':['red'],'extra':{'a':[1]},'reason':'b'}");

        Order order = new Order(
                "a",
                7L,
                true,
                List.of(new Part(1)),
                Map.of("k", "5"),
                List.of(Color.RED),
                JsonObject.of("a", JsonArray.of(1)),
                "b");
        assertThat(reply.bodyAs(Receipt.class)).isEqualTo(new Receipt(order, true, List.of(2)));
        assertThat(ApiJson.convert(order, Order.class)).isEqualTo(order);
    }

    @Test
    void readsTheResponseOfAnotherVersion() {
        Receipt receipt = ApiJson.read(json("{'name':'a','reason':'b','missing':[3],'later':1}"), Receipt.class);

        assertThat(receipt.missing()).containsExactly(3);
        assertThat(receipt.order().reason()).isEqualTo("b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'nmae':'a'}                              | UNPROCESSABLE | contains 'nmae'
            {'name':1}                                | UNPROCESSABLE | a string
            {'name':'a','count':1.5}                  | UNPROCESSABLE | 'count'
            {'name':'a','urgent':1}                   | UNPROCESSABLE | true or false
            {'name':'a','parts':[null]}               | UNPROCESSABLE | parts[0]
            {'name':'a','parts':[{'part_number':-1}]} | UNPROCESSABLE | between 0 and 2147483647
            {'name':'a','configs':{'k':[]}}           | UNPROCESSABLE | configs.k
            {'name':'a','colors':[0]}                 | UNPROCESSABLE | one of red
            {'name':'a','why':'b','reason':'c'}       | UNKNOWN_FIELD | Unknown field 'why'
            {'name':'a','dry_run':true}               | UNKNOWN_FIELD | ?dry_run=true
            {'name':''}                               | BAD_REQUEST   | empty name
            {'name':'a'}}                             | BAD_JSON      | not valid JSON
            []                                        | BAD_JSON      | JSON object
            """)
    void rejectsAnInvalidBodyWithItsCause(String body, ProblemCode code, String cause) {
        assertThatThrownBy(() -> post(route -> route, body))
                .hasMessageContaining(cause)
                .isInstanceOfSatisfying(
                        RequestRejectedException.class,
                        rejected -> assertThat(rejected.problem().code()).isEqualTo(code));
    }

    @Test
    void externalApisIgnoreUnknownFields() {
        String body = "{'name':'a','later':1}";

        assertThat(post(RouteDeclaration::inRegistry, body).status()).isEqualTo(200);
        assertThat(post(route -> route.destructive().inRegistry(), body).status())
                .isEqualTo(200);
    }

    @Test
    void theDocumentDescribesExactlyWhatIsWritten() {
        OpenApiValidator validator = new OpenApiValidator(
                OpenApi.document(table(route -> route), "1").encode());
        JsonObject reply = post(route -> route, "{'name':'a','parts':[{'part_number':1}]}")
                .body()
                .toJsonObject();

        validator.check("POST", "/orders", 200, ApiReply.JSON, reply.encode());
        for (JsonObject wrong : List.of(
                reply.copy().putNull("name"),
                reply.copy().put("count", "1"),
                reply.copy().put("other", 1),
                new JsonObject())) {
            assertThatThrownBy(() -> validator.check("POST", "/orders", 200, ApiReply.JSON, wrong.encode()))
                    .hasMessageContaining("violates");
        }
    }
}
