package io.lightraft.sql.text;

/** How the releases of SQLite treat an {@link AlterConstraint}, from the oldest to the newest. */
public enum AlterDialect {

    /** It is a syntax error. */
    BEFORE_3_53,

    /** ADD CHECK refuses rows for which its condition is NULL, and a foreign key can't be dropped. */
    OF_3_53,

    OF_3_55;

    /** Returns the dialect of a version of SQLite or its driver, such as {@code 3.53.4.0}. */
    public static AlterDialect of(String version) {
        String[] numbers = version.split("\\.");
        int minor = Integer.parseInt(numbers[1]);
        if (minor < 53) {
            return BEFORE_3_53;
        }
        return minor == 53 ? OF_3_53 : OF_3_55;
    }
}
