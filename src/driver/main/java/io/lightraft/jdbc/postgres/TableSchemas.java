package io.lightraft.jdbc.postgres;

/** Tells JDBC's metadata in which schema a table is. */
public final class TableSchemas {

    private TableSchemas() {}

    /** Returns the name, in lower case, by which a connection knows the schema of the table or view with this definition. */
    public static String of(String definition, SessionVariables connection) {
        return connection.searchPath().schemaNameOf(definition);
    }
}
