package io.millrace.http.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Adds empty defaults for collections and Vert.x's JSON trees to Jackson. */
final class ApiModule extends SimpleModule {
    private static final long serialVersionUID = 1L;

    ApiModule() {
        addTree(JsonObject.class, JsonObject::getMap, Map.class, ApiModule::toObject);
        addTree(JsonArray.class, JsonArray::getList, List.class, JsonArray::new);
    }

    private static JsonObject toObject(Map<?, ?> fields) {
        JsonObject object = new JsonObject();
        fields.forEach((name, value) -> object.put((String) name, value));
        return object;
    }

    private <T, C> void addTree(Class<T> tree, Function<T, Object> unwrap, Class<C> contents, Function<C, T> wrap) {
        addSerializer(tree, new JsonSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                provider.defaultSerializeValue(unwrap.apply(value), out);
            }
        });
        addDeserializer(tree, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                return wrap.apply(context.readValue(in, contents));
            }
        });
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.insertAnnotationIntrospector(new ReadRules());
    }

    private static final class ReadRules extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        /** A missing list or map is empty, unless its component is nullable. */
        @Override
        public JsonSetter.Value findSetterInfo(Annotated member) {
            if (member instanceof AnnotatedParameter parameter
                    && parameter.getType().isContainerType()
                    && parameter.getDeclaringClass().isRecord()) {
                RecordComponent component = parameter.getDeclaringClass().getRecordComponents()[parameter.getIndex()];
                if (!component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                    return JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);
                }
            }
            return JsonSetter.Value.empty();
        }
    }
}
