package io.lightraft.jdbc.hibernate;

import static io.lightraft.jdbc.hibernate.Units.hql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;
import java.util.Map;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("thorough")
class HqlJsonTests {

    @Entity(name = "Item")
    static class Item {
        @Id
        long id;

        @Column(columnDefinition = "jsonb")
        String doc = "{\"name\": \"it's\", \"price\": 1.50, \"sold\": true, \"none\": null, \"a b\": [7, 8]}";
    }

    private static SessionFactory open(OneNode node, String options) {
        SessionFactory db = new Units(node.url + options)
                .open("create", Map.of("hibernate.query.hql.json_functions_enabled", "true"), Item.class);
        db.inTransaction(session -> session.persist(new Item()));
        return db;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?compatibility=postgresql-15"})
    void valuesAreFoundByKeysAndIndexes(String options) {
        try (OneNode node = OneNode.shared();
                SessionFactory db = open(node, options)) {
            Object[] row = (Object[]) hql(db, """
                    select json_value(doc, '$.name'), json_value(doc, '$.price'), json_value(doc, '$.sold'),
                        json_value(doc, '$.none'), json_value(doc, '$.missing'), json_value(doc, '$."a b"[1]' returning Integer),
                        json_value(doc, '$.sold' returning Boolean), json_value(doc, '$.price' returning Double)
                    from Item
                    where json_value(doc, '$."a b"[0]') = '7' and json_exists(doc, '$.none') and not json_exists(doc, '$.missing')
                    """).get(0);

            assertThat(row).containsExactly("it's", "1.50", "true", null, null, 8, true, 1.5);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?compatibility=postgresql-15"})
    void theRestIsRefusedByName(String options) {
        try (OneNode node = OneNode.shared();
                SessionFactory db = open(node, options)) {
            for (String value : List.of(
                    "json_value(doc, '$.*')",
                    "json_value(doc, '$.name' default 'x' on empty)",
                    "json_query(doc, '$.name')",
                    "json_array(id)",
                    "json_arrayagg(id)")) {
                assertThatThrownBy(() -> hql(db, "select " + value + " from Item"))
                        .hasStackTraceContaining("Lightraft doesn't support");
            }
        }
    }
}
