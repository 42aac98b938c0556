package io.lightraft.node.transport.frame;

import io.lightraft.node.transport.frame.Frame.ProposalReply;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.util.StdConverter;

/** Writes a leader's replies to proposals as a string, with one letter for each. */
final class ReplyLetters {

    private static final Map<ProposalReply, Character> LETTERS = new EnumMap<>(Map.of(
            ProposalReply.APPENDED, 'a',
            ProposalReply.BUSY, 'b',
            ProposalReply.TRANSFERRING, 't',
            ProposalReply.HELD, 'h',
            ProposalReply.DISK_FULL, 'f'));

    private ReplyLetters() {}

    static final class Writer extends StdConverter<List<ProposalReply>, String> {
        @Override
        public String convert(List<ProposalReply> replies) {
            StringBuilder letters = new StringBuilder(replies.size());
            replies.forEach(reply -> letters.append(LETTERS.get(reply)));
            return letters.toString();
        }
    }

    static final class Reader extends StdConverter<String, List<ProposalReply>> {
        @Override
        public List<ProposalReply> convert(String letters) {
            return letters.chars().mapToObj(letter -> reply((char) letter)).toList();
        }

        private static ProposalReply reply(char letter) {
            return LETTERS.entrySet().stream()
                    .filter(each -> each.getValue() == letter)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("unknown proposal reply code " + letter))
                    .getKey();
        }
    }
}
