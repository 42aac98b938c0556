package io.lightraft.embedded;

import io.lightraft.app.config.Limits;
import io.lightraft.app.config.Range;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.util.unit.DataSize;

/** Turns the {@code lightraft.limits.*} properties into a node's limits, with the ranges of {@code lightraft.toml}. */
final class EmbeddedLimits {

    private EmbeddedLimits() {}

    static Limits of(LightraftProperties.@Nullable Limits given) {
        Limits usual = Limits.DEFAULT;
        if (given == null) {
            return usual;
        }
        return new Limits(
                bytes("lineBytes", given.lineBytes(), usual.lineBytes()),
                bytes("statementBytes", given.statementBytes(), usual.statementBytes()),
                bytes("requestBytes", given.requestBytes(), usual.requestBytes()),
                number("sessions", given.sessions(), usual.sessions()),
                bytes("valueBytes", given.valueBytes(), usual.valueBytes()),
                bytes("returnedBytes", given.returnedBytes(), usual.returnedBytes()),
                number("steps", given.steps(), usual.steps()),
                number("keyLifetimeMs", given.keyLifetimeMs(), usual.keyLifetimeMs()),
                number("timeoutMs", given.timeoutMs(), usual.timeoutMs()),
                number("slowStatementMs", given.slowStatementMs(), usual.slowStatementMs()),
                number("transactionIdleMs", given.transactionIdleMs(), usual.transactionIdleMs()),
                number(
                        "transactionIdleContendedMs",
                        given.transactionIdleContendedMs(),
                        usual.transactionIdleContendedMs()),
                number("transactionMs", given.transactionMs(), usual.transactionMs()),
                number("workMs", given.workMs(), usual.workMs()),
                bytes("transactionBytes", given.transactionBytes(), usual.transactionBytes()));
    }

    private static int bytes(String key, @Nullable DataSize given, int usual) {
        return given == null ? usual : checked(key, given.toBytes());
    }

    private static int number(String key, @Nullable Integer given, int usual) {
        return given == null ? usual : checked(key, given);
    }

    private static int checked(String key, long value) {
        Range range = Limits.rangeOf(key);
        String property = "lightraft.limits." + key.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
        EmbeddedCluster.checkRange(property, value, range.min(), range.max());
        return (int) value;
    }
}
