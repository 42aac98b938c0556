package io.lightraft.jdbc.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.hrana.TransactionState;
import io.lightraft.jdbc.text.SqlKind;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The driver takes a transaction's state from the replies, and assumes the most where a node doesn't say. */
class TransactionTests {

    @ParameterizedTest
    @CsvSource({
        "CONCURRENT, WRITE, WRITING, true, false",
        "CONCURRENT, WRITE, LOCKED, true, true",
        "CONCURRENT, READ, LOCKED, true, true",
        "DEFERRED, WRITE, READING, false, false",
        "IMMEDIATE, WRITE, LOCKED, true, false",
        "CONCURRENT, READ, OPEN, false, false",
        "CONCURRENT, WRITE, OPEN, true, true",
        "DEFERRED, LOCKING_READ, OPEN, true, true"
    })
    void theReplyDecidesWhatIsToCommitAndToRelease(
            BeginMode mode, SqlKind first, TransactionState reported, boolean hasWritten, boolean mayReleaseLock) {
        Transaction transaction = new Transaction(() -> {});
        transaction.begin(first, mode, null);

        transaction.updateFromNode(reported, null, null);

        assertThat(transaction.hasWritten()).isEqualTo(hasWritten);
        assertThat(transaction.mayReleaseLock()).isEqualTo(mayReleaseLock);
    }
}
