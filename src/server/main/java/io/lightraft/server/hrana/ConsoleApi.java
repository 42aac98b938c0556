package io.lightraft.server.hrana;

import io.lightraft.common.NodeId;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.User;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.hrana.request.HranaRequestBody;
import io.lightraft.server.http.CsvDownload;
import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.schema.SqlDialect;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.web.HttpRequestHandler;

/**
 * The paths on which the console's editor runs SQL. A tab is one Hrana stream, so it has that protocol's batons and bodies,
 * and other nodes forward its requests.
 *
 * @param handlers makes the handler for a kind of reply
 * @param directory where a long download waits until it is complete
 */
record ConsoleApi(
        Function<StreamHandler.Replies, HttpRequestHandler> handlers,
        ClientStreams streams,
        StreamForwarding forwarding,
        BodyReader bodies,
        ClientWatch clients,
        DriverSql.Factory drivers,
        Path directory) {

    static final String SQL = "/console/sql";
    static final String CSV = "/console/csv";

    static final Parameter<String> DIALECT =
            Parameter.choice("dialect", SqlDialect.SQLITE.toString(), SqlDialect.POSTGRESQL.toString());
    static final Parameter<Long> ROWS = Parameter.count("rows");

    List<Route> routes() {
        HttpRequestHandler editor = (request, response) -> {
            ReplyWriter.Kind reply = (body, stream, baton, json) -> new ConsoleReply(
                    body.batch(), stream, stream.console(drivers), RequestOptions.arguments(request), baton, json);
            handlers.apply(new StreamHandler.Replies(reply, "text/plain", true)).handleRequest(request, response);
        };
        return List.of(new Route(SQL, UserRole.READ, editor), new Route(CSV, UserRole.READ, this::download));
    }

    /** Gives a session the dialect that a request names, or else its database's. */
    static void chooseDialect(ConsoleSession session, Arguments arguments) {
        SqlDialect.named(arguments.getOr(DIALECT, "")).ifPresentOrElse(session::choose, session.dialect::look);
    }

    private void download(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try (RequestMemory.Share memory = bodies.share(ReadOptions.DEFAULT.timeout())) {
            byte[] bytes = bodies.read(request, memory);
            memory.heap().add(JsonCost.ofBody(bytes), ReadOptions.DEFAULT.timeout());
            HranaRequestBody body = Json.readRequest(bytes);
            NodeId otherNode = streams.otherNode(body.baton());
            if (otherNode == null) {
                download(body, request, response);
            } else {
                forwarding.forward(otherNode, bytes, request, response);
            }
        } catch (RuntimeException e) {
            if (response.isCommitted()) {
                throw e;
            }
            StreamHandler.refuse(response, e);
        }
    }

    /** CSV has no place for a new baton, so the stream keeps its old one. Only a query can therefore run twice. */
    private void download(HranaRequestBody body, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        RequestOptions options = RequestOptions.of(request);
        if (body.batch().steps().size() != 1) {
            throw new HranaException("CSV holds one result. Send one query.", "ARGS_INVALID");
        }
        clients.checkCapacity();
        String baton = body.baton();
        ClientStream stream = streams.take(baton);
        Runnable stopWatching = clients.watch(request, stream::cancel);
        try {
            User.applyTo(stream.session, request);
            stream.beginRequest(options, null);
            Arguments arguments = RequestOptions.arguments(request);
            ConsoleSession session = stream.console(drivers);
            chooseDialect(session, arguments);
            Statement query = stream.given(body.batch().steps().get(0).stmt());
            if (!session.prepare(query)) {
                throw new HranaException("only the rows of a query can be downloaded.", "ARGS_INVALID");
            }
            CsvDownload.send(arguments, response, directory, csv -> session.run(query, new AsResult(csv)));
        } finally {
            stopWatching.run();
            if (baton == null || PortableBaton.isPortable(baton)) {
                stream.end();
            } else {
                streams.keep(ClientStreams.withoutSuffix(baton), stream);
            }
        }
    }

    private record AsResult(ResultSink sink) implements StepSink {

        @Override
        public void columns(int step, List<Column> columns) throws IOException {
            sink.columns(columns);
        }

        @Override
        public void row(@Nullable Object[] values) throws IOException {
            sink.row(values);
        }

        @Override
        public void done(long rowsAffected, @Nullable Long insertedRowid) throws IOException {
            sink.endOfRows();
        }

        @Override
        public void failed(int step, HranaError error) throws IOException {
            sink.failed(SqlErrors.ERROR, error.message());
        }
    }
}
