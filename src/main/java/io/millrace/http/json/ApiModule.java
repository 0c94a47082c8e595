package io.millrace.http.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Adds legacy names, empty defaults for collections, and Vert.x's JSON trees to Jackson. */
final class ApiModule extends SimpleModule {
    private static final long serialVersionUID = 1L;

    ApiModule() {
        addTree(JsonObject.class, JsonObject::getMap, Map.class, ApiModule::toObject);
        addTree(JsonArray.class, JsonArray::getList, List.class, JsonArray::new);
        setSerializerModifier(new LegacyNameWriter());
        setDeserializerModifier(new LegacyNameReader());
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

        @Override
        public @Nullable List<PropertyName> findPropertyAliases(Annotated member) {
            LegacyName legacy = member.getAnnotation(LegacyName.class);
            return legacy == null ? null : List.of(PropertyName.construct(legacy.value()));
        }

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

    /** Jackson builds a record as soon as it has all components, and would fail on a second name that follows. */
    private static final class LegacyNameReader extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public BeanDeserializerBuilder updateBuilder(
                DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
            builder.getProperties().forEachRemaining(property -> {
                if (property instanceof CreatorProperty component) {
                    component.setFallbackSetter(new AlreadySet(component));
                }
            });
            return builder;
        }
    }

    private static final class AlreadySet extends SettableBeanProperty.Delegating {
        private static final long serialVersionUID = 1L;

        AlreadySet(SettableBeanProperty component) {
            super(component);
        }

        @Override
        protected SettableBeanProperty withDelegate(SettableBeanProperty component) {
            return new AlreadySet(component);
        }

        @Override
        public void set(Object instance, Object value) {}

        @Override
        public void fixAccess(DeserializationConfig config) {}
    }

    private static final class LegacyNameWriter extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
            List<BeanPropertyWriter> all = new ArrayList<>();
            for (BeanPropertyWriter property : properties) {
                all.add(property);
                LegacyName legacy = property.getAnnotation(LegacyName.class);
                if (legacy != null) {
                    all.add(new Renamed(property, legacy.value()));
                }
            }
            return all;
        }
    }

    private static final class Renamed extends BeanPropertyWriter {
        private static final long serialVersionUID = 1L;

        Renamed(BeanPropertyWriter original, String name) {
            super(original, PropertyName.construct(name));
        }
    }
}
