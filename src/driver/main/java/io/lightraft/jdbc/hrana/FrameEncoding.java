package io.lightraft.jdbc.hrana;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Binary {@link Frames} on an upgraded socket. The session on the node lasts as long as the socket. */
final class FrameEncoding implements Encoding {

    private final RemoteStream stream;
    private final StreamState state;
    private final NodeSocket socket;
    private final FrameOutput out = new FrameOutput();
    private final FrameInput in;

    private FrameEncoding(RemoteStream stream, NodeSocket socket) {
        this.stream = stream;
        this.socket = socket;
        state = stream.state;
        in = new FrameInput(socket.frameInput(), socket.watch);
    }

    /**
     * Opens the session of a socket that was just upgraded. The answer also shows that frames get through.
     *
     * @param portableBaton the state to continue from, or null for a new session
     */
    static FrameEncoding open(RemoteStream stream, NodeSocket socket, @Nullable String portableBaton, Deadline deadline)
            throws IOException {
        FrameEncoding frames = new FrameEncoding(stream, socket);
        frames.out.begin(Frames.OPEN);
        frames.out.text(stream.level);
        frames.out.optionalText(portableBaton);
        frames.out.text(Features.NAMES);
        frames.exchange(deadline);
        if (frames.in.next() != Frames.WELCOME || !Features.areAmong(frames.in.text())) {
            throw new IOException("the node did not open a session");
        }
        socket.markAnswered();
        return frames;
    }

    @Override
    public ReplyReader run(List<Step> steps, boolean whole, @Nullable String key, Call call) throws IOException {
        begin(Frames.RUN, call);
        out.optionalText(key);
        out.number(steps.size());
        for (Step step : steps) {
            out.put(
                    switch (step.when()) {
                        case ALWAYS -> Frames.ALWAYS;
                        case AFTER_SUCCESS -> Frames.AFTER_SUCCESS;
                        case AFTER_FAILURE -> Frames.AFTER_FAILURE;
                    });
            out.text(step.sql());
            out.values(step.values());
        }
        ReplyReader reply = send(call);
        return whole ? RecordedReply.of(reply, stream, call) : reply;
    }

    @Override
    public ReplyReader describe(String sql, Call call) throws IOException {
        begin(Frames.DESCRIBE, call);
        out.text(sql);
        return send(call);
    }

    private void begin(byte type, Call call) {
        out.begin(type);
        out.flag(state.takeDeferredCommit());
        Deadline deadline = call.deadline();
        out.number(deadline.isNone() ? 0 : Math.max(1, deadline.remainingMillis()));
    }

    private ReplyReader send(Call call) throws IOException {
        state.baton = StreamState.TIED_TO_SOCKET;
        exchange(call.answerDeadline());
        return new FrameReply(stream, socket, in, call);
    }

    /** Sends the request, and waits for the beginning of its answer. */
    private void exchange(Deadline deadline) throws IOException {
        try {
            socket.exchange(out.finish(), out.length(), deadline, in::peekPart);
        } finally {
            out.release();
        }
    }

    @Override
    public void sendDeferredCommit(Call call) throws IOException {
        end(call);
    }

    @Override
    public void end(Call call) throws IOException {
        state.hasDeferredCommit = false;
        socket.watch.holdsTransaction(false);
        out.begin(Frames.END_TRANSACTION);
        if (!confirmed(call.answerDeadline())) {
            throw new IOException("the node did not end the transaction");
        }
    }

    @Override
    public boolean isNodeReady(Call call) throws IOException {
        out.begin(Frames.PING);
        return confirmed(call.answerDeadline());
    }

    /** Sends a request whose whole answer is yes or no. */
    private boolean confirmed(Deadline deadline) throws IOException {
        exchange(deadline);
        if (in.next() != Frames.CONFIRMATION) {
            throw FrameInput.invalid();
        }
        boolean yes = in.flag();
        socket.markAnswered();
        return yes;
    }

    @Override
    public Optional<IOException> loginRefusal(Call call) {
        return Optional.empty(); // the upgrade has checked the login
    }
}
