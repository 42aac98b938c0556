package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.lightraft.Seeds;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteConnection;

/** The expected answers come from libSQL's own regression tests. */
class VectorFunctionsTests {

    private Connection connection;

    @BeforeEach
    void open() throws SQLException {
        connection = DriverManager.getConnection("jdbc:sqlite::memory:");
        VectorFunctions.define((SQLiteConnection) connection);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    private @Nullable Object first(String expression, Object... values) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement("SELECT " + expression)) {
            for (int i = 0; i < values.length; i++) {
                select.setObject(i + 1, values[i]);
            }
            try (ResultSet row = select.executeQuery()) {
                row.next();
                return row.getObject(1);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vector_extract(vector('[]'))                                    | []
            vector_extract(vector(x''))                                     | []
            vector_extract(vector('  [  1  ,  2  ,  3  ]  '))               | [1,2,3]
            vector_extract(vector('[-1000000000000000000]'))                | [-1e+18]
            hex(vector('[1.10101010101010101010101010]'))                   | E6ED8C3F
            hex(vector32('[1.10101010101010101010101010]'))                 | E6ED8C3F
            hex(vector64('[1.10101010101010101010101010]'))                 | F37686C4BC9DF13F02
            vector_extract(x'E6ED8C3F')                                     | [1.10101]
            vector_extract(x'F37686C4BC9DF13F02')                           | [1.10101]
            vector_extract(vector(x'F37686C4BC9DF13F01'))                   | [-1075.72,1.88763]
            hex(vector64(vector32('[]')))                                   | 02
            hex(vector32(vector64('[-0.000001,1e-100,1e100,-1e10,1.5]')))   | BD3786B5000000000000807FF90215D00000C03F
            vector_extract(vector64('[-0.000001,1e-100,1e100,-1e10,1.5]'))  | [-1e-06,1e-100,1e+100,-1e+10,1.5]
            hex(vector1bit('[-0.000001,1e-100,1e100,-1e10,1e-10,0,1.5]'))   | 540903
            hex(vector1bit(vector64('[-1,1e-100,1e100,-1e10,1e-10,0,1]')))  | 560903
            hex(vector1bit('[-20,-35.44,1,1.5,2,3,10,100,105,110]'))        | FC03001603
            vector_extract(vector1bit('[-0.000001,1e-100,1e100]'))          | [-1,-1,1]
            hex(vector16('[-20,-35.44,1,1.5,2,3,10,100,105,110]'))          | 00CD6ED0003C003E00400042004940569056E05605
            vector_extract(vector16('[-0.000001,1e-100,1e100,-1e10,1.5]'))  | [-1.01328e-06,0,Inf,-Inf,1.5]
            hex(vectorb16('[-20,-35.44,1,1.5,2,3]'))                        | A0C10DC2803FC03F0040404006
            vector_extract(vectorb16('[-0.000001,-1e10,1e-10]'))            | [-9.98378e-07,-9.99922e+09,9.95897e-11]
            hex(vector8('[-20,-35.44,1,1.5,2,3,10,100,105,110]'))           | 1B004041424350EDF6FF0000A702123F8FC20DC2000204
            vector_extract(vector8('[-20,-35.44,1,1.5,2,3,10,100,105,110]')) | [-20.0405,-35.44,1.06259,1.63295,2.2033,2.77365,10.1882,99.7337,104.867,110]
            hex(vector8(vector1bit('[-2,-3,1,1,2,3,1,1,1,1]')))             | 0000FFFFFFFFFFFFFFFF00008180003C000080BF000204
            """)
    void giveAndTakeTheFormatsOfLibsql(String expression, String wanted) throws SQLException {
        assertThat(first(expression)).isEqualTo(wanted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vector_distance_cos('[1,1]', '[1,1]')                              | 0.0
            vector_distance_cos('[1,1]', '[-1,-1]')                            | 2.0
            vector_distance_cos('[1,2]', '[2,1]')                              | 0.200000002980232
            vector_distance_cos(vector64('[1,2]'), vector64('[2,1]'))          | 0.200000002980232
            vector_distance_cos(vector1bit('[10,-10]'), vector1bit('[-5,4]'))  | 2.0
            vector_distance_cos(vector1bit('[10,-10]'), vector1bit('[20,4]'))  | 1.0
            vector_distance_cos('[-21,-31,0,2,2.1,2.2,105]', '[-20,-30,0,1,1.1,1.2,100]')                       | 0.000117244853754528
            vector_distance_cos(vector16('[-21,-31,0,2,2.1,2.2,105]'), vector16('[-20,-30,0,1,1.1,1.2,100]'))   | 0.000117182018584572
            vector_distance_cos(vectorb16('[-21,-31,0,2,2.1,2.2,105]'), vectorb16('[-20,-30,0,1,1.1,1.2,100]')) | 0.000116735325718764
            vector_distance_cos('[-20,-30,0,1,1.1,1.2,100]', '[-20,-30,0,1,1.1,1.2,10000]')                     | 0.0582110174000263
            vector_distance_l2('[1,2,2,3,4,1,5]', '[2,3,1,-1,2,4,5]')                                           | 5.65685415267944
            vector_distance_l2(vector8('[1,2,2,3,4,1,5]'), vector8('[2,3,1,-1,2,4,5]'))                         | 5.65413522720337
            """)
    void measureWhatLibsqlMeasures(String expression, double wanted) throws SQLException {
        assertThat((Double) first(expression)).isCloseTo(wanted, within(1e-15 * Math.max(1, wanted)));
    }

    /** libSQL uses fewer operations, so its last digits differ. */
    @Test
    void measureAnglesOfVectorsWithOneByteANumber() throws SQLException {
        String expression =
                "vector_distance_cos(vector8('[-21,-31,0,2,2.1,2.2,105]'), vector8('[-20,-30,0,1,1.1,1.2,100]'))";
        assertThat((Double) first(expression)).isCloseTo(0.000111237335659098, within(1e-6));
    }

    @Test
    void giveNullWhereThereIsNoAngle() throws SQLException {
        assertThat(first("vector_distance_cos('[0,0]', '[1,1]')")).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            vector(1.2)                | vector: unexpected value type: got FLOAT, expected TEXT or BLOB
            vector(10)                 | vector: unexpected value type: got INTEGER, expected TEXT or BLOB
            vector(NULL)               | vector: unexpected value type: got NULL, expected TEXT or BLOB
            vector('')                 | vector: must start with '['
            vector('test')             | vector: must start with '['
            vector('[1]]')             | vector: non-space symbols after closing ']' are forbidden
            vector('[[1]')             | vector: invalid float at position 0: '[1'
            vector('[1, 2, 1.1.1, 4]') | vector: invalid float at position 2: '1.1.1'
            vector('[1,,2]')           | vector: invalid float at position 1: ''
            vector('[1.2')             | vector: must end with ']'
            vector('[')                | vector: must end with ']'
            vector(x'0000000000')      | vector: unexpected binary type: 0
            vector(x'00ff')            | vector: a blob of 2 bytes can't be a float32 vector
            vector(x'03')              | vector: a blob of 1 bytes can't be a float1bit vector
            vector(x'0000000004')      | vector: a blob of 5 bytes can't be a float8 vector
            vector_distance_cos('[1,2,3]', '[1,2]')                        | vector_distance: vectors must have the same length: 3 != 2
            vector_distance_cos(vector32('[1,2,3]'), vector64('[1,2,3]'))  | vector_distance: vectors must have the same type: 1 != 2
            vector_distance_l2(vector1bit('[1,2]'), vector1bit('[2,3]'))   | vector_distance: l2 distance is not supported for float1bit vectors
            """)
    void complainAsLibsqlDoes(String expression, String message) {
        assertThatThrownBy(() -> first(expression)).hasMessageContaining("(" + message + ")");
    }

    @Test
    void takeNoMoreThanAVectorMayHave() {
        assertThatThrownBy(() -> first("vector('[' || replace(hex(zeroblob(65536)), '00', '1,') || '1]')"))
                .hasMessageContaining("vector: max size exceeded: 65537 > 65536");
        assertThatThrownBy(() -> first("vector(zeroblob(1000000))"))
                .hasMessageContaining("vector: max size exceeded: 250000 > 65536");
        // This vector has one bit per element. As numbers it would take gigabytes.
        byte[] signs = new byte[10_000_003];
        signs[signs.length - 1] = 3;
        assertThatThrownBy(() -> first("vector(?)", signs))
                .hasMessageContaining("vector: max size exceeded: 80000016 > 65536");
        assertThatThrownBy(() -> first("vector(hex(zeroblob(2000000)))"))
                .hasMessageContaining("string or blob too big");
    }

    @Test
    void writeNumbersAsFormatDoes() throws SQLException {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        for (int i = 0; i < 1_000; i++) {
            double number = i % 2 == 0
                    ? random.nextInt(2_000_000) / 2.0 // tests ties in rounding to six digits
                    : Double.longBitsToDouble(random.nextLong());
            if (Double.isNaN(number)) {
                continue; // SQLite turns NaN into NULL
            }
            assertThat(VectorFunctions.text(number)).as("seed %d", seed).isEqualTo(first("format('%g', ?)", number));
        }
    }
}
