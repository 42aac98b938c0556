package io.lightraft.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.io.StringReader;
import java.sql.SQLException;
import java.time.ZoneOffset;
import javax.sql.rowset.serial.SerialBlob;
import javax.sql.rowset.serial.SerialClob;
import org.junit.jupiter.api.Test;

class ParametersTests {

    private static final DateTimes TEXT = new DateTimes(ZoneOffset.UTC, false);

    @Test
    void emptyLobsAreEmptyValues() throws SQLException {
        assertThat(Parameters.toSqlite(new SerialBlob(new byte[0]), TEXT, null)).isEqualTo(new byte[0]);
        assertThat(Parameters.toSqlite(new SerialClob(new char[0]), TEXT, null)).isEqualTo("");
    }

    @Test
    void aNegativeLengthIsAnSqlException() {
        assertThatThrownBy(() -> Parameters.bytes(InputStream.nullInputStream(), -1))
                .isInstanceOf(SQLException.class);
        assertThatThrownBy(() -> Parameters.text(new StringReader("a"), -1)).isInstanceOf(SQLException.class);
    }
}
