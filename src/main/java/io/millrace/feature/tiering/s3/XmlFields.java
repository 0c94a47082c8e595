package io.millrace.feature.tiering.s3;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** The text values of an XML response, by element name. Immutable. */
public record XmlFields(String root, Map<String, List<String>> texts) {
    private static final XmlFields NONE = new XmlFields("", Map.of());
    private static final int START_BYTES = 4096;
    private static final Pattern ROOT = Pattern.compile("(?:<\\?xml[^>]*>\\s*)?<(\\w+)[\\s/>]");

    /** The first characters of a body without leading whitespace, which stores send to keep a connection open. */
    static String start(Buffer body) {
        int from = skipWhitespace(body);
        return body.getString(from, Math.min(body.length(), from + START_BYTES), "ISO-8859-1");
    }

    /** The name of the first element, also of a document that is incomplete; empty for other content. */
    static String rootOf(Buffer body) {
        Matcher root = ROOT.matcher(start(body));
        return root.lookingAt() ? root.group(1) : "";
    }

    private static int skipWhitespace(Buffer body) {
        int from = 0;
        while (from < body.length() && Character.isWhitespace(body.getByte(from))) {
            from++;
        }
        return from;
    }

    /** Parses as much of the body as possible. The result has no fields if the body is not XML. */
    public static XmlFields of(Buffer body) {
        Map<String, List<String>> texts = new HashMap<>();
        String root = "";
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(
                    new ByteArrayInputStream(body.getBytes(skipWhitespace(body), body.length())));
            StringBuilder text = new StringBuilder();
            while (reader.hasNext()) {
                int event = reader.next();
                switch (event) {
                    case XMLStreamConstants.START_ELEMENT -> {
                        root = root.isEmpty() ? reader.getLocalName() : root;
                        text.setLength(0);
                    }
                    case XMLStreamConstants.CHARACTERS -> text.append(reader.getText());
                    case XMLStreamConstants.END_ELEMENT -> {
                        texts.computeIfAbsent(reader.getLocalName(), name -> new ArrayList<>())
                                .add(text.toString());
                        text.setLength(0);
                    }
                    default -> {}
                }
            }
        } catch (XMLStreamException noXml) {
            return NONE;
        }
        return new XmlFields(root, Map.copyOf(texts));
    }

    List<String> all(String name) {
        return texts.getOrDefault(name, List.of());
    }

    /** Returns the text of the first element with the name, or an empty string. */
    public String first(String name) {
        List<String> found = all(name);
        return found.isEmpty() ? "" : found.get(0);
    }
}
