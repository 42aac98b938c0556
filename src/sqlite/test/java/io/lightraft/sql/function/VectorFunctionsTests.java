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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteConnection;

/**
 * The expected answers come from running these inputs in libSQL 0.5.29. Only the messages about a blob's length
 * differ from it.
 */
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
            vector32   | [ ]                              | []                         | ''
            vector32   | [ -40.0 , 98.6,0.0625 ]          | [-40,98.6,0.0625]          | 000020C23333C5420000803D
            vector32   | [6.02214076e23,-1.602176634e-19] | [6.02214e+23,-1.60218e-19] | 2E0CFF66D1263DA0
            vector32   | [-2e-60,0,4e70]                  | [0,0,Inf]                  | 00000080000000000000807F
            vector64   | [ ]                              | []                         | 02
            vector64   | [ -40.0 , 98.6,0.0625 ]          | [-40,98.6,0.0625]          | 00000000000044C06666666666A65840000000000000B03F02
            vector64   | [6.02214076e23,-1.602176634e-19] | [6.02214e+23,-1.60218e-19] | 17C557CA85E1DF4453160C29DAA407BC02
            vector64   | [-2e-60,0,4e70]                  | [-2e-60,0,4e+70]           | 26A6ACAA04B689B300000000000000003DC7DDD6BA2E974E02
            vector16   | [ ]                              | []                         | 05
            vector16   | [ -40.0 , 98.6,0.0625 ]          | [-40,98.625,0.0625]        | 00D12A56002C05
            vector16   | [6.02214076e23,-1.602176634e-19] | [Inf,0]                    | 007C008005
            vector16   | [-2e-60,0,4e70]                  | [0,0,Inf]                  | 00800000007C05
            vectorb16  | [ ]                              | []                         | 06
            vectorb16  | [ -40.0 , 98.6,0.0625 ]          | [-40,98.5,0.0625]          | 20C2C542803D06
            vectorb16  | [6.02214076e23,-1.602176634e-19] | [6.02102e+23,-1.60089e-19] | FF663DA006
            vectorb16  | [-2e-60,0,4e70]                  | [0,0,Inf]                  | 00800000807F06
            vector8    | [ ]                              | []                         | 0000000000000000000004
            vector8    | [ -40.0 , 98.6,0.0625 ]          | [-40,98.6,0.22118]         | 00FF4A00BF240B3F000020C2000104
            vector8    | [6.02214076e23,-1.602176634e-19] | [6.02214e+23,-1.60218e-19] | FF0000001D060063D1263DA0000204
            vector1bit | [ ]                              | []                         | 001003
            vector1bit | [ -40.0 , 98.6,0.0625 ]          | [-1,1,1]                   | 060D03
            vector1bit | [6.02214076e23,-1.602176634e-19] | [1,-1]                     | 010E03
            vector1bit | [-2e-60,0,4e70]                  | [-1,-1,1]                  | 040D03
            """)
    void storeAndReadEachFormat(String function, String given, String read, String hex) throws SQLException {
        assertThat(first("hex(" + function + "(?))", given)).isEqualTo(hex);
        assertThat(first("vector_extract(unhex(?))", hex)).isEqualTo(read);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hex(vector('[ -40.0 , 98.6,0.0625 ]'))                          | 000020C23333C5420000803D
            hex(vector32(vector64('[9.80665,-3e55]')))                      | 0AE81C41000080FF
            hex(vector64(vector32('[9.80665,-3e55]')))                      | 00000040019D2340000000000000F0FF02
            hex(vector1bit(vector64('[5e-70,-8,0]')))                       | 010D03
            hex(vector1bit('[5e-70,-8,0]'))                                 | 000D03
            vector_extract(x'0000C8420000A0BE')                             | [100,-0.3125]
            vector_extract(zeroblob(0))                                     | []
            vector_extract(vector(x'0000C8420000A0BE01'))                   | [100,-0.3125]
            hex(vector32(vector64('[3e-7,-2e-60,-4e70,6e12,0.375]')))       | B00FA13400000080000080FF7C9FAE540000C03E
            vector_extract(vector64('[3e-7,-2e-60,-4e70,6e12,0.375]'))      | [3e-07,-2e-60,-4e+70,6e+12,0.375]
            hex(vector1bit('[3e-7,2e-60,-4e70,6e12,0]'))                    | 090B03
            hex(vector1bit(vector64('[3e-7,2e-60,-4e70,6e12,0]')))          | 0B0B03
            hex(vector1bit('[-7.25,12.6,0,3.3,48,-0.4,19.9,91,2,64.5,33]')) | DA07001503
            vector_extract(vector1bit('[9,2e-60,-3e-7,4e70]'))              | [1,-1,-1,1]
            hex(vector16('[-7.25,12.6,0,3.3,48,-0.4,19.9,91,2,64.5,33]'))   | 40C74D4A00009A42005266B6FA4CB05500400854205005
            vector_extract(vector16('[3e-7,2e-60,-4e70,7e4,0.375]'))        | [2.98023e-07,0,-Inf,Inf,0.375]
            hex(vectorb16('[4.5,-18,0.7,26,3.1,-9]'))                       | 904090C1333FD041464010C106
            vector_extract(vectorb16('[3e-7,6e12,-0.7]'))                   | [2.99886e-07,5.97859e+12,-0.699219]
            hex(vector8('[-7.25,12.6,0,3.3,48,-0.4,19.9,91,2,64.5,33]'))    | 0034131B8F1246FF18BA68004545C53E0000E8C0000104
            vector_extract(vector8('[4.5,-18,0.7,26,3.1,-9]'))              | [4.43137,-18,0.635294,26,3.05098,-9.02745]
            hex(vector8(vector1bit('[6,-1,-8,2]')))                         | FF0000FF8180003C000080BF000004
            """)
    void convertAndRoundAsLibsqlDoes(String expression, String wanted) throws SQLException {
        assertThat(first(expression)).isEqualTo(wanted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vector_distance_cos('[3,4]', '[6,8]')                            | 0
            vector_distance_cos('[3,4]', '[-3,-4]')                          | 2
            vector_distance_cos('[5,12]', '[12,5]')                          | 0.28994083404541016
            vector_distance_cos(vector64('[5,12]'), vector64('[12,5]'))      | 0.28994083404541016
            vector_distance_cos(vector1bit('[7,-2,3]'), vector1bit('[-1,6,-9]')) | 3
            vector_distance_cos(vector1bit('[7,-2,3]'), vector1bit('[1,6,9]')) | 1
            vector_distance_cos('[4.5,-18,0.7,26,3.1,-9]', '[5,-16.5,1.2,24,2.6,-11]') | 0.0038811545819044113
            vector_distance_cos(vector16('[4.5,-18,0.7,26,3.1,-9]'), vector16('[5,-16.5,1.2,24,2.6,-11]')) | 0.003881041193380952
            vector_distance_cos(vectorb16('[4.5,-18,0.7,26,3.1,-9]'), vectorb16('[5,-16.5,1.2,24,2.6,-11]')) | 0.0038792314007878304
            vector_distance_cos('[4.5,-18,0.7,26,3.1,-9]', '[4.5,-18,0.7,26,3.1,-7500]') | 0.7259105443954468
            vector_distance_l2('[4.5,-18,0.7,26,3.1,-9]', '[5,-16.5,1.2,24,2.6,-11]') | 3.316624879837036
            vector_distance_l2(vector8('[4.5,-18,0.7,26,3.1,-9]'), vector8('[5,-16.5,1.2,24,2.6,-11]')) | 3.264753818511963
            """)
    void measureWhatLibsqlMeasures(String expression, double wanted) throws SQLException {
        assertThat((Double) first(expression)).isCloseTo(wanted, within(1e-15 * Math.max(1, wanted)));
    }

    /** libSQL uses fewer operations, so its last digits differ. */
    @Test
    void measureAnglesOfVectorsWithOneByteANumber() throws SQLException {
        String expression =
                "vector_distance_cos(vector8('[4.5,-18,0.7,26,3.1,-9]'), vector8('[5,-16.5,1.2,24,2.6,-11]'))";
        assertThat((Double) first(expression)).isCloseTo(0.0036794275511056185, within(1e-6));
    }

    @Test
    void giveNullWhereThereIsNoAngle() throws SQLException {
        assertThat(first("vector_distance_cos('[0,0]', '[1,1]')")).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            vector(0.25)                                                 | vector: unexpected value type: got FLOAT, expected TEXT or BLOB
            vector(42)                                                   | vector: unexpected value type: got INTEGER, expected TEXT or BLOB
            vector(NULL)                                                 | vector: unexpected value type: got NULL, expected TEXT or BLOB
            vector('  ')                                                 | vector: must start with '['
            vector('north')                                              | vector: must start with '['
            vector('[6,7] 8')                                            | vector: non-space symbols after closing ']' are forbidden
            vector('[[6,7]')                                             | vector: invalid float at position 0: '[6'
            vector('[6, 7, 8-9, 10]')                                    | vector: invalid float at position 2: '8-9'
            vector('[6,,7]')                                             | vector: invalid float at position 1: ''
            vector('[6.5')                                               | vector: must end with ']'
            vector('[')                                                  | vector: must end with ']'
            vector(x'0000803F00')                                        | vector: unexpected binary type: 0
            vector_distance_cos('[6,7]', '[6,7,8,9]')                    | vector_distance: vectors must have the same length: 2 != 4
            vector_distance_cos(vector32('[6,7]'), vector64('[6,7]'))    | vector_distance: vectors must have the same type: 1 != 2
            vector_distance_l2(vector1bit('[6,7]'), vector1bit('[8,9]')) | vector_distance: l2 distance is not supported for float1bit vectors
            vector(x'7f01')                                              | vector: a blob of 2 bytes can't be a float32 vector
            vector(x'03')                                                | vector: a blob of 1 bytes can't be a float1bit vector
            vector(x'0102030404')                                        | vector: a blob of 5 bytes can't be a float8 vector
            """)
    void failAsLibsqlDoes(String expression, String message) {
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
    @Timeout(30)
    void rejectALongInvalidNumberQuickly() {
        assertThatThrownBy(() -> first("vector(?)", "[" + "1".repeat(200_000) + "x]"))
                .hasMessageContaining("vector: invalid float at position 0");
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
