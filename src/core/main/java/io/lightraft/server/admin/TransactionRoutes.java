package io.lightraft.server.admin;

import io.lightraft.sql.activity.TransactionReport.Transaction;
import io.lightraft.sql.transaction.TransactionServer;
import java.util.List;
import java.util.UUID;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * The calls below {@code /admin} about interactive transactions. The leader answers them, as it runs all of those.
 *
 * <pre>
 *   GET    /admin/transactions       the open transactions, the lock's holder, conflicts and commit groups
 *   DELETE /admin/transactions/{id}  rolls one back
 * </pre>
 */
record TransactionRoutes(TransactionServer transactions) {

    List<AdminRoute> all() {
        return List.of(
                new AdminRoute(HttpMethod.GET, "transactions", true, request -> transactions.report()),
                new AdminRoute(HttpMethod.DELETE, "transactions/{id}", true, this::rollBack));
    }

    private Transaction rollBack(AdminRequest request) {
        String id = request.path("id");
        if (!id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            throw Problem.badRequest("invalid transaction id. Use an id from GET /admin/transactions.");
        }
        Transaction ended = transactions.rollBack(UUID.fromString(id));
        if (ended == null) {
            throw new ResponseStatusException(
                    HttpStatus.NOT_FOUND, "transaction " + id + " is not open. It may have ended already.");
        }
        return ended;
    }
}
