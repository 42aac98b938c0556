package io.lightraft.load.imports;

import io.lightraft.load.imports.ColumnProfile.Reading;
import io.lightraft.load.imports.ColumnProfile.Sample;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the numeric columns of a file show about how it writes numbers. It helps with a column whose own values can be
 * read in two ways.
 *
 * @param styles those that some column proves
 * @param groupSeparators the characters between the thousands in those columns
 */
record FileNumbers(Set<NumberStyle> styles, Set<Character> groupSeparators) {

    static FileNumbers of(List<FileColumn> columns) {
        Set<NumberStyle> styles = EnumSet.noneOf(NumberStyle.class);
        Set<Character> separators = new HashSet<>();
        for (FileColumn column : columns) {
            for (NumberStyle style : NumberStyle.values()) {
                Reading reading = column.profile().in(style);
                if (column.profile().proves(style)) {
                    styles.add(style);
                    if (reading.hasDecimalMark && reading.grouped != null) {
                        separators.add(separatorIn(reading.grouped));
                    }
                }
            }
        }
        return new FileNumbers(styles, separators);
    }

    boolean hasDecimalCommas() {
        return styles.contains(NumberStyle.COMMA);
    }

    /** Returns the style on which the columns agree. */
    Optional<NumberStyle> onlyStyle() {
        return styles.size() == 1 ? styles.stream().findAny() : Optional.empty();
    }

    /** Whether the file's amounts separate their thousands as this number does. */
    boolean groupsLike(Sample grouped) {
        return groupSeparators.contains(separatorIn(grouped));
    }

    private static char separatorIn(Sample grouped) {
        // The first character is a sign or a digit.
        return (char) grouped.text()
                .strip()
                .chars()
                .skip(1)
                .filter(c -> !Character.isDigit(c))
                .findFirst()
                .orElse(0);
    }
}
