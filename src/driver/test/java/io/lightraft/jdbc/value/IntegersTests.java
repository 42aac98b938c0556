package io.lightraft.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers that are bound or read as integers. */
class IntegersTests {

    private static final DateTimes MOMENTS = new DateTimes(ZoneOffset.UTC, false);
    private static final List<Integer> SQL_TYPES = List.of(Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT);
    private static final List<Class<?>> JAVA_TYPES =
            List.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class);

    @ParameterizedTest
    @CsvSource({"1E+2, 100", "1e2, 100", "-1.25E+1, -12", ".5e1, 5", "1E-7, 0", "120e-1, 12", "0E+3, 0", "12.9, 12"})
    void theExponentCountsWhenANumberIsBoundAndWhenItIsRead(String text, long whole) throws SQLException {
        for (Object value : List.of(text, new BigDecimal(text), Double.valueOf(text), Float.valueOf(text))) {
            for (int type : SQL_TYPES) {
                boolean hasFraction = Double.parseDouble(text) != whole;
                assertThat(TargetTypes.convert(value, type)).isEqualTo(hasFraction ? value : whole);
            }
            Object stored = Parameters.toSqlite(value, MOMENTS, null);
            for (Class<?> type : JAVA_TYPES) {
                assertThat(Conversions.to(type, stored, MOMENTS)).hasToString(Long.toString(whole));
            }
            assertThat(Values.truth(stored)).isEqualTo(whole != 0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"9.223372036854775808E+18", "-1e19", "1e999999999", "1e99999999999"})
    void aNumberThatItsExponentMakesTooLargeIsRefused(String text) {
        assertThatThrownBy(() -> TargetTypes.convert(text, Types.BIGINT)).isInstanceOf(SQLDataException.class);
        assertThatThrownBy(() -> Conversions.to(Long.class, text, MOMENTS)).isInstanceOf(SQLDataException.class);
    }

    @ParameterizedTest
    @CsvSource({"9.223372036854775807E+18, 9223372036854775807", "1e-99999999999, 0", "12e3f, 12", "abc, 0"})
    void noDigitIsLostAndOtherTextGivesTheIntegerThatItBeginsWith(String text, long whole) throws SQLException {
        assertThat(Conversions.to(Long.class, text, MOMENTS)).isEqualTo(whole);
    }
}
