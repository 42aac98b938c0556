package io.lightraft.jdbc.hibernate;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

/** Starts persistence units on a database, and runs plain JDBC beside them. */
final class Units {

    private final String url;

    Units(String url) {
        this.url = url;
    }

    SessionFactory open(String action, Class<?>... entities) {
        return open(action, Map.of(), entities);
    }

    SessionFactory open(String action, Map<String, String> settings, Class<?>... entities) {
        Configuration configuration = new Configuration()
                .setProperty("hibernate.connection.url", url)
                .setProperty("hibernate.type.java_time_use_direct_jdbc", "true")
                .setProperty("hibernate.hbm2ddl.auto", action);
        List.of(entities).forEach(configuration::addAnnotatedClass);
        settings.forEach(configuration::setProperty);
        return configuration.buildSessionFactory();
    }

    /** Returns the first column of each row, if there are any. */
    List<String> sql(String sql, Object... values) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            List<String> column = new ArrayList<>();
            if (statement.execute()) {
                for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
                    column.add(rows.getString(1));
                }
            }
            return column;
        }
    }

    static List<Object> hql(SessionFactory db, String query) {
        return db.fromTransaction(
                session -> session.createQuery(query, Object.class).list());
    }
}
