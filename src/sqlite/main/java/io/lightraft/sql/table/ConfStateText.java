package io.lightraft.sql.table;

import io.lightraft.raft.api.ConfState;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/** A Raft configuration as it is stored, in lists of ids: {@code voters|learners|votersOutgoing|learnersNext|autoLeave}. */
public final class ConfStateText {

    private ConfStateText() {}

    public static String format(ConfState conf) {
        return ids(conf.voters()) + "|" + ids(conf.learners()) + "|" + ids(conf.votersOutgoing()) + "|"
                + ids(conf.learnersNext()) + "|" + conf.autoLeave();
    }

    public static ConfState parse(String text) {
        String[] parts = text.split("\\|", -1);
        return new ConfState(
                ids(parts[0]), ids(parts[1]), ids(parts[2]), ids(parts[3]), Boolean.parseBoolean(parts[4]));
    }

    static String ids(List<Long> ids) {
        return StringUtils.collectionToCommaDelimitedString(ids);
    }

    private static List<Long> ids(String text) {
        return Stream.of(StringUtils.commaDelimitedListToStringArray(text))
                .map(Long::valueOf)
                .toList();
    }
}
