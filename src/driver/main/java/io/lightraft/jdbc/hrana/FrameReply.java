package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The reply of a node on an upgraded socket, decoded as it arrives. */
final class FrameReply extends ReplyReader {

    private final RemoteStream stream;
    private final NodeSocket socket;
    private final FrameInput in;
    private final Call call;

    FrameReply(RemoteStream stream, NodeSocket socket, FrameInput in, Call call) {
        super(stream, call);
        this.stream = stream;
        this.socket = socket;
        this.in = in;
        this.call = call;
    }

    @Override
    protected Part readPart() throws IOException {
        switch (in.nextPart()) {
            case Frames.COLUMNS -> {
                step = in.count();
                columns = readColumns();
                return Part.BEGIN;
            }
            case Frames.FAILED -> {
                readFailure();
                return Part.FAILURE;
            }
            case Frames.END -> {
                readEnd();
                return Part.END_OF_REPLY;
            }
            case Frames.REFUSED -> throw new RefusedException(readRefusal());
            case Frames.GO_AWAY -> throw new NodeException(Reason.NOT_SENT, socket.node + " is stopping", null);
            default -> throw FrameInput.invalid();
        }
    }

    private List<Column> readColumns() throws IOException {
        List<Column> read = new ArrayList<>();
        for (int left = in.count(); left > 0; left--) {
            read.add(new Column(in.text(), in.optionalText(), in.optionalText()));
        }
        return read;
    }

    private void readFailure() throws IOException {
        step = in.count();
        error = readError();
    }

    private ServerError readError() throws IOException {
        return new ServerError(in.text(), in.text(), in.optionalText());
    }

    private ServerError readRefusal() throws IOException {
        ServerError refusal = readError();
        boolean lacksLogin = refusal.is(ServerError.NO_LOGIN.code()) && stream.cluster.authorization() == null;
        return lacksLogin ? ServerError.NO_LOGIN : refusal;
    }

    private void readEnd() throws IOException {
        transaction = TransactionState.of(in.next());
        socket.watch.holdsTransaction(isInTransaction());
        stream.state.mayDeferCommit = in.flag();
        stream.state.portableBaton = in.optionalText();
        socket.markAnswered();
    }

    @Override
    protected @Nullable Object @Nullable [] readRow() throws IOException {
        switch (in.nextPart()) {
            case Frames.ROW -> {
                @Nullable Object[] row = new Object[columns.size()];
                for (int i = 0; i < row.length; i++) {
                    row[i] = in.value();
                }
                return row;
            }
            case Frames.DONE -> {
                changedRows = in.number();
                insertedRowid = in.flag() ? in.number() : null;
            }
            case Frames.FAILED -> readFailure();
            default -> throw FrameInput.invalid();
        }
        return null;
    }

    @Override
    protected IOException failure(IOException e) {
        return stream.failure(e, call);
    }

    @Override
    public void deadline(Deadline deadline) {
        socket.deadline(deadline);
    }
}
