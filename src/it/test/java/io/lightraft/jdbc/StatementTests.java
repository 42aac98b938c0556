package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Escapes, scrolling, and other parts of JDBC that the driver implements itself. */
class StatementTests extends StatementFixture {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {d '2026-12-22'}                                          | 2026-12-22
            {t '10:11:12'}                                            | 10:11:12
            '{fn x}' /* {d} */                                        | {fn x}
            'a_' LIKE 'a!_'{escape '!'}                               | 1
            count(*) FROM {oj (SELECT 1) a LEFT OUTER JOIN (SELECT 2) b ON {fn abs(0)}} | 1
            column1 FROM (VALUES(1), (2), (3)) {limit 1 offset 1}     | 2
            {FN UCASE({fn concat('a', {fn lcase('B')})})}             | AB
            2 * {fn mod(-7, 2 + 2)}                                   | -6
            {fn truncate(0.29, 2)}                                    | 0.29
            {fn round({fn log({fn exp(2)})}, 3)}                      | 2.0
            {fn round({fn cot({fn pi()} / 4)}, 3)}                    | 1.0
            {fn rand()} BETWEEN 0 AND 1                               | 1
            {fn ascii('A')} + {fn length('ab ')} + {fn char_length('ab ')} | 70
            {fn insert('abcd', 2, 2, 'X')}                            | aXd
            {fn concat({fn left('abc', 1)}, {fn right('abc', 2)})}    | abc
            {fn locate('b', 'abab', 3)} * 10 + {fn locate('x', 'abab', 3)} | 40
            {fn position('b' IN 'ab')}                                | 2
            {fn concat({fn repeat('ab', 2)}, {fn concat({fn space(1)}, '.')})} | abab .
            {fn curdate()} = {fn current_date} AND {fn now()} > {fn curdate()} | 1
            {fn dayname({d '2026-12-22'})}                            | Tuesday
            {fn monthname({d '2026-12-22'})}                          | December
            {fn dayofweek('2026-12-22')} * 10 + {fn quarter('2026-12-22')} | 34
            {fn extract(MONTH FROM '2026-08-09')}                     | 8
            {fn timestampadd(SQL_TSI_MONTH, 1, '2026-01-31')}         | 2026-02-28
            {fn timestampadd(SQL_TSI_WEEK, 1, {d '2026-01-31'})} = {d '2026-02-07'} | 1
            {fn timestampadd(SQL_TSI_DAY, 1, '2026-01-31 10:00:00')}  | 2026-02-01 10:00:00.000
            {fn round(1251, -2)} = 1300 AND {fn round(1.26, 1)} = 1.3 | 1
            {fn timestampadd(SQL_TSI_HOUR, -1, '2026-01-31')}         | 2026-01-30 23:00:00.000
            {fn timestampdiff(SQL_TSI_DAY, '2026-01-01', '2026-01-03 23:00')} | 2
            {fn timestampdiff(SQL_TSI_MONTH, '2027-03-15', '2026-01-01')} | -14
            {fn convert('12', SQL_INTEGER)} = 12                      | 1
            {fn convert('2026-12-22 10:11', SQL_DATE)}                | 2026-12-22
            """)
    void translatesEscapes(String expression, String expected) throws SQLException {
        assertThat(query("SELECT " + expression)).isEqualTo(expected);
    }

    @Test
    void escapesKeepTheOrderOfParameters() throws SQLException {
        PreparedStatement select = connection.prepareStatement("SELECT {fn locate(?, ?)} || ?");
        select.setString(1, "c");
        select.setString(2, "abc");
        select.setString(3, "!");

        assertThat(text(select.executeQuery())).isEqualTo("3!");
    }

    @Test
    void aTimestampLiteralEqualsTheSameParameter() throws SQLException {
        statement.execute("CREATE TABLE t(at TIMESTAMP); INSERT INTO t VALUES({ts '2026-12-22 10:11:12'})");
        Timestamp same = Timestamp.valueOf("2026-12-22 10:11:12");
        run("INSERT INTO t VALUES(?)", same);

        assertThat(run("SELECT count(*) FROM t WHERE at = ? AND {ts '2026-12-22 10:11:12.0'} = at", same))
                .isEqualTo("2");
    }

    @Test
    void refusesInvalidEscapes() throws SQLException {
        assertThatThrownBy(() -> query("SELECT {d '2026-02-30'}")).isInstanceOf(SQLDataException.class);
        assertThatThrownBy(() -> query("{call p()}")).isInstanceOf(SQLFeatureNotSupportedException.class);
        for (String invalid :
                List.of("{}", "{d}", "{fn}", "{fn abs(1}", "{fn unknown(1)}", "{fn left(,)}", "{oj}", "}{")) {
            assertThatThrownBy(() -> query("SELECT " + invalid))
                    .as(invalid)
                    .isInstanceOf(SQLSyntaxErrorException.class);
        }
        statement.setEscapeProcessing(false);
        assertThatThrownBy(() -> query("SELECT {fn abs(1)}")).isInstanceOf(SQLSyntaxErrorException.class);
    }

    @Test
    void scrollsInBothDirections() throws SQLException {
        PreparedStatement select = connection.prepareStatement(
                "VALUES(1), (2), (3), (4)", ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_READ_ONLY);
        select.setFetchSize(1);
        select.setMaxRows(3);
        ResultSet rows = select.executeQuery();

        assertThat(rows.getType()).isEqualTo(ResultSet.TYPE_SCROLL_INSENSITIVE);
        assertThat(rows.absolute(2) && rows.previous() && rows.isFirst() && rows.getInt(1) == 1)
                .isTrue();
        assertThat(rows.last() && rows.isLast() && rows.getRow() == 3).isTrue();
        assertThat(!rows.relative(5) && rows.isAfterLast() && rows.previous() && rows.getInt(1) == 3)
                .isTrue();
        assertThat(!rows.absolute(-4) && rows.isBeforeFirst()).isTrue();
        assertThat(text(rows)).isEqualTo("1 2 3");
        assertThatThrownBy(() -> firstRow("SELECT 1").previous()).hasMessageContaining("TYPE_SCROLL_INSENSITIVE");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t VALUES('RETURNING')",
                "WITH x AS (SELECT 1) DELETE FROM t",
                "UPDATE t SET v = 2; DROP TABLE t"
            })
    void executeQueryRunsNoStatementWithoutRows(String sql) throws SQLException {
        statement.execute("CREATE TABLE t(v)");
        assertThat(query("INSERT INTO t VALUES(1) RETURNING v")).isEqualTo("1");

        assertThatThrownBy(() -> query(sql)).hasMessageContaining("was not run");
        assertThat(query("SELECT v FROM t")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"user_version", "main.APPLICATION_ID", "recursive_triggers", "query_only"})
    void executeQueryRunsNoPragmaThatSetsSomething(String name) throws SQLException {
        assertThatThrownBy(() -> query("PRAGMA " + name + " = 1")).hasMessageContaining("was not run");
        assertThatThrownBy(() -> query("PRAGMA " + name + "(1)")).hasMessageContaining("was not run");

        assertThat(query("PRAGMA " + name)).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"journal_mode = WAL", "table_info(sqlite_schema)", "table_info = sqlite_schema"})
    void executeQueryRunsPragmasThatTakeAnArgumentAndReturnRows(String pragma) throws SQLException {
        assertThat(statement.executeQuery("PRAGMA " + pragma).next()).isTrue();
    }

    @Test
    void closesOnCompletionOnlyAfterTheLastResultSet() throws SQLException {
        statement.closeOnCompletion();
        statement.executeQuery("SELECT 0");
        statement.execute("SELECT 1; SELECT 2");

        assertThat(statement.getMoreResults()).isTrue();
        ResultSet last = statement.getResultSet();
        assertThat(text(last)).isEqualTo("2");
        last.close();
        assertThat(statement.isClosed()).isTrue();
    }

    @Test
    void closesTheResultSetsThatItHasKept() throws SQLException {
        statement.execute("SELECT 1; SELECT 2; SELECT 3; SELECT 4");
        ResultSet first = statement.getResultSet();
        statement.getMoreResults(Statement.KEEP_CURRENT_RESULT);
        assertThat(text(first)).isEqualTo("1");

        statement.getMoreResults(Statement.CLOSE_ALL_RESULTS);
        assertThat(first.isClosed()).isTrue();

        ResultSet third = statement.getResultSet();
        statement.getMoreResults(Statement.KEEP_CURRENT_RESULT);
        statement.close();
        assertThat(third.isClosed()).isTrue();
    }

    @Test
    void aBatchDiscardsTheResultsOfAnEarlierRun() throws SQLException {
        statement.execute("SELECT 1; SELECT 2");
        statement.addBatch("CREATE TABLE t(v)");
        statement.executeBatch();

        assertThat(statement.getMoreResults()).isFalse();
    }

    @Test
    void abortWithoutAnExecutorLeavesTheConnectionOpen() throws SQLException {
        assertThatThrownBy(() -> connection.abort(null)).isInstanceOf(SQLException.class);

        assertThat(query("SELECT 1")).isEqualTo("1");
    }

    @Test
    void aClosedConnectionSelectsNoSchema() throws SQLException {
        connection.close();

        assertThatThrownBy(() -> connection.setSchema("north")).hasMessageContaining("closed");
        assertThatThrownBy(() -> connection.setCatalog("shop")).hasMessageContaining("closed");
    }

    @Test
    void isValidDoesNotWaitForAnotherThreadsStatement() throws Exception {
        FutureTask<String> endless = new FutureTask<>(
                () -> query("WITH RECURSIVE c(x) AS (VALUES(1) UNION ALL SELECT x + 1 FROM c) SELECT max(x) FROM c"));
        Thread thread = new Thread(endless);
        thread.start();
        await().until(() -> Arrays.toString(thread.getStackTrace()).contains("jdbc.hrana."));

        assertThat(connection.isValid(5)).isTrue();
        assertThat(endless).isNotDone();
        statement.cancel();
        thread.join();
    }
}
