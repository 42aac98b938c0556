package io.lightraft.backup.store.s3;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * An XML response from an S3 store, flattened into maps from element name to text.
 *
 * @param root the name of the root element; empty if the response is not XML
 * @param items the children of each repeated element
 */
record Xml(String root, Map<String, String> values, List<Map<String, String>> items) {

    /**
     * Parses a response.
     *
     * @param item the name of the repeated element; empty if there is none
     */
    static Xml parse(byte[] content, String item) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        Map<String, String> values = new HashMap<>();
        List<Map<String, String>> items = new ArrayList<>();
        String root = "";
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new ByteArrayInputStream(content));
            Map<String, String> current = values;
            StringBuilder text = new StringBuilder();
            while (reader.hasNext()) {
                int event = reader.next();
                if (event == XMLStreamConstants.START_ELEMENT) {
                    String name = reader.getLocalName();
                    root = root.isEmpty() ? name : root;
                    if (name.equals(item)) {
                        current = new HashMap<>();
                        items.add(current);
                    }
                    text.setLength(0);
                } else if (event == XMLStreamConstants.CHARACTERS || event == XMLStreamConstants.CDATA) {
                    text.append(reader.getText());
                } else if (event == XMLStreamConstants.END_ELEMENT) {
                    if (reader.getLocalName().equals(item)) {
                        current = values;
                    } else {
                        current.putIfAbsent(reader.getLocalName(), text.toString());
                    }
                    text.setLength(0);
                }
            }
            return new Xml(root, values, items);
        } catch (XMLStreamException e) {
            return new Xml("", Map.of(), List.of());
        }
    }

    String value(String name) {
        return values.getOrDefault(name, "");
    }
}
