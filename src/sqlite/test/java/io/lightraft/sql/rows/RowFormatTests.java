package io.lightraft.sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.feed.RowCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bytes of changed rows in the log. */
class RowFormatTests {

    private static final RecordedStatement PLAIN = new RecordedStatement(Statement.of("SELECT 1"), new Moment(3, 4));

    private static final List<RowChange> RECORDS = List.of(
            new RowChange.Table("t", 1, 2),
            new RowChange.Insert(
                    Arrays.asList(1L, null, 0.5, new RowCodec.Text(new byte[] {-1}), new byte[0]), column(1)),
            new RowChange.Update(List.of(2L), 3, column(9), List.of(Long.MIN_VALUE)),
            new RowChange.Delete(List.of(4L), 5),
            new RowChange.Lock(List.of(6L), 7),
            new RowChange.Sequence("t", 8));

    private static BitSet column(int position) {
        BitSet columns = new BitSet();
        columns.set(position);
        return columns;
    }

    private static byte[] encoded(List<RowChange> records) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (RowChange record : records) {
            record.writeTo(new DataOutputStream(bytes));
        }
        return bytes.toByteArray();
    }

    private static RecordedStatement withRows(byte[] bytes) {
        RowChanges rows = new RowChanges(
                List.of("t"), new StatementResult.Changed(5, 6), bytes.length, () -> new ByteArrayInputStream(bytes));
        return new RecordedStatement(Statement.of("DELETE FROM t"), new Moment(1, 2), rows);
    }

    private static byte[] entry(long base, RecordedStatement... statements) {
        return CommandCodec.encode(
                new Command.Transaction(SessionValues.NONE, null, base, 0, statements.length, List.of(statements)));
    }

    private static Iterable<RecordedStatement> statementsOf(byte[] entry) {
        return ((Command.Transaction) CommandCodec.decode(ByteBuffer.wrap(entry))).statements();
    }

    private static List<RecordedStatement> listed(byte[] entry) {
        List<RecordedStatement> statements = new ArrayList<>();
        statementsOf(entry).forEach(statements::add);
        return statements;
    }

    @Test
    void anEntryGivesBackItsStatementsAndTheirRecords() throws IOException {
        RecordedStatement sent = withRows(encoded(RECORDS));

        List<RecordedStatement> read = listed(entry(Command.Transaction.ANY_BASE, sent, PLAIN));

        assertThat(read)
                .usingRecursiveComparison()
                .ignoringFields("rows.value.bytes")
                .isEqualTo(List.of(sent, PLAIN));
        List<RowChange> records = new ArrayList<>();
        RowChange.allIn(read.get(0).rows().orElseThrow()).forEach(records::add);
        assertThat(records).usingRecursiveComparison().isEqualTo(RECORDS);
    }

    /** Logs and backups keep them. */
    @Test
    void theBytesOfRecordsAndTheHashOfARowNeverChange() throws IOException {
        assertThat(HexFormat.of().formatHex(encoded(RECORDS)))
                .isEqualTo("540174000000010002"
                        + "491a060000000100023fe00000000000000300000001ff04000000000102"
                        + "55050600000002000000000000000302000209018000000000000000"
                        + "440506000000040000000000000005"
                        + "4c0506000000060000000000000007"
                        + "5301740000000000000008");
        assertThat(StoredTable.hashOf(List.of(1L, 0.5), 2)).isEqualTo(-5260039372815337328L);
    }

    @Test
    void onlyRowsAndAnyBaseNeedTheNewFormat() {
        assertThat(entry(7, withRows(new byte[0]))[0]).isEqualTo((byte) 9);
        assertThat(entry(Command.Transaction.ANY_BASE, PLAIN)[0]).isEqualTo((byte) 9);
        assertThat(entry(7, PLAIN)[0]).isLessThan((byte) 8);
    }

    @Test
    void longRowsAreReadOnceOrSkipped() throws IOException {
        RecordedStatement large = withRows(new byte[Command.PART_BYTES + 1]);
        Iterator<RecordedStatement> read =
                statementsOf(entry(7, large, large, PLAIN)).iterator();

        RowChanges skipped = read.next().rows().orElseThrow();
        assertThat(read.next().rows().orElseThrow().bytes().get().readAllBytes().length)
                .isEqualTo(Command.PART_BYTES + 1);
        assertThat(read.next()).isEqualTo(PLAIN);
        assertThatThrownBy(() -> skipped.bytes().get()).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void anEntryThatIsCutOffAnywhereIsInvalid() throws IOException {
        byte[] whole = entry(7, withRows(encoded(RECORDS)));

        for (int length = 0; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> listed(cut)).as("%d bytes", length).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aNegativeLengthIsInvalid() {
        byte[] damaged = entry(7, withRows(new byte[0]));
        damaged[damaged.length - Long.BYTES] = -1;

        assertThatThrownBy(() -> listed(damaged)).isInstanceOf(IllegalArgumentException.class);
    }
}
