package io.lightraft.load.imports;

import io.lightraft.load.imports.RowSource.Quoted;
import io.lightraft.load.imports.RowSource.Syntax;
import io.lightraft.load.imports.RowSource.Typed;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.TableColumn;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A column of a text file. Converts its values as was decided last, and gathers the facts for the next decision. */
final class FileColumn {

    /** The length of the prefix of a blob in hexadecimal. */
    private static final int HEX_PREFIX_CHARS = 2;

    private static final Pattern SCALE = Pattern.compile("NUMERIC\\(\\d+, (\\d{1,4})\\)");

    final String name;

    /** Null if the table is new, or has no such column. */
    final @Nullable TableColumn target;

    /** That of the target; BLOB, which converts nothing, if there is none. */
    final Affinity affinity;

    final TargetKind kind;
    private final Syntax syntax;

    private final ValueForm form;
    private final Optional<TimeLimit> timeLimit;
    private final OptionalInt scale;
    private ColumnProfile profile;
    private ColumnDecision decision = ColumnDecision.TEXT;

    FileColumn(
            String name,
            @Nullable TableColumn target,
            Affinity affinity,
            TargetKind kind,
            Syntax syntax,
            ValueForm form,
            Optional<TimeLimit> timeLimit) {
        this.timeLimit = timeLimit;
        this.name = name;
        this.target = target;
        this.affinity = affinity;
        this.kind = kind;
        this.syntax = syntax;
        this.form = form;
        scale = target != null && kind == TargetKind.DECIMAL ? scaleOf(target.type()) : OptionalInt.empty();
        profile = new ColumnProfile(kind);
    }

    private static OptionalInt scaleOf(String type) {
        Matcher parts = SCALE.matcher(type);
        return parts.matches() ? OptionalInt.of(Integer.parseInt(parts.group(1))) : OptionalInt.empty();
    }

    /** What is known about the values since {@link #forgetValues}. */
    ColumnProfile profile() {
        return profile;
    }

    ColumnDecision decision() {
        return decision;
    }

    /** Converts later values as decided. Returns whether that differs from the conversion so far. */
    boolean follow(ColumnDecision next) {
        boolean changesConversion = next.conversion() != decision.conversion();
        decision = next;
        return changesConversion;
    }

    void forgetValues() {
        profile = new ColumnProfile(kind);
    }

    /** Returns what is stored for a String, Quoted or Typed of the {@link RowSource}. */
    @Nullable
    Object convert(long line, Object value) {
        Object converted =
                asDecided(line, timeLimit.map(limit -> fitted(value, limit)).orElse(value));
        return form != ValueForm.NONE && converted != null ? form.apply(inForm(line, converted)) : converted;
    }

    private static Object fitted(Object value, TimeLimit limit) {
        if (value instanceof Quoted quoted) {
            return new Quoted(limit.fit(quoted.text()));
        } else if (value instanceof Typed typed) {
            return typed.value() instanceof String text ? Typed.text(limit.fit(text)) : typed;
        }
        return limit.fit((String) value);
    }

    /** What can't be given the form stays as it is, for the column's CHECK to refuse. */
    private Object inForm(long line, Object value) {
        if (value instanceof String text) {
            Object stored = kind == TargetKind.BOOLEAN
                    ? kind.truthValue(text)
                    : kind.toDriverForm().apply(text, /* isQuoted= */ false);
            return Objects.requireNonNullElse(stored, text);
        } else if (value instanceof Double real && Double.isFinite(real) && scale.isPresent()) {
            double rounded = BigDecimal.valueOf(real)
                    .setScale(scale.getAsInt(), RoundingMode.HALF_UP)
                    .doubleValue();
            if (rounded != real) {
                profile.addRounded(line, real.toString());
            }
            return rounded;
        }
        return value;
    }

    private @Nullable Object asDecided(long line, Object value) {
        if (value instanceof Typed typed) {
            return convertTyped(line, typed);
        }
        String text = value instanceof Quoted quoted ? quoted.text() : (String) value;
        if (text.isBlank()) {
            return decision.conversion().readsNumbers() ? null : text;
        }
        boolean mayBeBlob = kind != TargetKind.AS_WRITTEN && kind != TargetKind.TEXT && !(value instanceof Quoted);
        byte[] blob = mayBeBlob ? Literals.blob(text) : null;
        if (blob != null) {
            profile.addTyped(line, blob, text);
            return blob;
        } else if (kind == TargetKind.AS_WRITTEN || kind == TargetKind.TEXT) {
            profile.count(line, text);
            return text;
        }
        return interpret(line, text, value instanceof Quoted);
    }

    private Object convertTyped(long line, Typed typed) {
        boolean keepsText =
                kind == TargetKind.AS_WRITTEN || (kind == TargetKind.TEXT && !(typed.value() instanceof byte[]));
        if (keepsText) {
            profile.count(line, typed.written());
            return typed.written();
        }
        // JSON has no blobs, and often holds amounts in strings.
        if (syntax == Syntax.JSON && kind.interpretsText() && typed.value() instanceof String text && !text.isBlank()) {
            return interpret(line, text, false);
        }
        profile.addTyped(line, typed.value(), typed.written());
        return typed.value();
    }

    private Object interpret(long line, String text, boolean isQuoted) {
        boolean mayBeHex = kind == TargetKind.BYTES && hasHexPrefix(text);
        byte[] bytes = mayBeHex ? Literals.hex(text, HEX_PREFIX_CHARS, text.length()) : null;
        if (bytes != null) {
            profile.addTyped(line, bytes, text);
            return bytes;
        }
        Long truth = kind.truthValue(text);
        if (truth != null) {
            profile.addTruthValue(line, text);
            return truth;
        }
        String digits = kind.isNumeric() ? LedgerNumbers.normalize(text) : text;
        profile.addText(line, text, digits, isQuoted);
        Object converted = decision.conversion().apply(digits, isQuoted);
        return converted != null ? converted : text;
    }

    private boolean hasHexPrefix(String text) {
        return text.startsWith("\\x") || (syntax != Syntax.JSON && text.startsWith("0x"));
    }
}
