package io.lightraft.node.transport.frame;

import static java.util.Map.entry;

import io.lightraft.raft.api.Message;
import java.util.Map;

/** The short names that messages, frames and their fields have in a line of JSON, as every line repeats them. */
public final class WireNames {

    /** The value of a line's field {@code t}, by the type of its content. */
    public static final Map<Class<? extends Record>, String> KINDS = Map.ofEntries(
            entry(Message.AppendEntries.class, "app"),
            entry(Message.AppendEntriesResponse.class, "appr"),
            entry(Message.Heartbeat.class, "hb"),
            entry(Message.HeartbeatResponse.class, "hbr"),
            entry(Message.RequestVote.class, "vote"),
            entry(Message.RequestVoteResponse.class, "voter"),
            entry(Message.RequestPreVote.class, "pre"),
            entry(Message.RequestPreVoteResponse.class, "prer"),
            entry(Message.InstallSnapshot.class, "snap"),
            entry(Message.ReadIndex.class, "read"),
            entry(Message.ReadIndexResponse.class, "readr"),
            entry(Message.TimeoutNow.class, "now"),
            entry(Message.Committed.class, "comm"),
            entry(Message.TransferLeadership.class, "xfer"),
            entry(Message.Propose.class, "prop"),
            entry(Frame.Proposals.class, "cmds"),
            entry(Frame.ProposalReplies.class, "verd"),
            entry(Frame.Hash.class, "hash"),
            entry(Frame.Trusted.class, "trust"),
            entry(Frame.StateWanted.class, "want"),
            entry(Frame.NotMember.class, "out"),
            entry(Frame.Presence.class, "pres"),
            entry(Frame.Join.class, "join"),
            entry(Frame.Admission.class, "adm"),
            entry(Frame.Clock.class, "clock"),
            entry(Frame.Progress.class, "prog"),
            entry(Frame.EntryFate.class, "fate"),
            entry(Frame.Stamp.class, "stamp"),
            entry(Frame.StampAnswer.class, "stampr"),
            entry(Frame.LeaseRequest.class, "lease"),
            entry(Frame.LeaseAnswer.class, "leaser"),
            entry(Frame.Receipt.class, "rcpt"));

    /** The short JSON keys, by the names of the records' components. */
    static final Map<String, String> FIELDS = Map.ofEntries(
            entry("from", "f"),
            entry("to", "d"),
            entry("term", "m"),
            entry("logTerm", "lt"),
            entry("prevLogTerm", "lt"),
            entry("lastLogTerm", "lt"),
            entry("prevLogIndex", "li"),
            entry("lastLogIndex", "li"),
            entry("lastIndex", "li"),
            entry("commit", "c"),
            entry("index", "i"),
            entry("leastIndex", "i"),
            entry("reject", "r"),
            entry("hint", "h"),
            entry("hintTerm", "ht"),
            entry("context", "x"),
            entry("transfer", "tr"),
            entry("transferee", "te"),
            entry("entries", "e"),
            entry("snapshot", "s"),
            entry("incarnation", "in"),
            entry("firstNumber", "n"),
            entry("number", "n"),
            entry("settled", "st"),
            entry("timeoutMillis", "pa"),
            entry("commands", "cm"),
            entry("replies", "v"),
            entry("content", "co"),
            entry("hash", "ha"),
            entry("engine", "en"),
            entry("standing", "sd"),
            entry("member", "mb"),
            entry("millis", "ms"));

    /** The key of {@link Frame.Raft#waitMillis}. It comes before {@code t}, and is left out if the value is 0. */
    static final String WAIT = "w";

    private WireNames() {}
}
