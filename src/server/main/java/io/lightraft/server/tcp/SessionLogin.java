package io.lightraft.server.tcp;

import io.lightraft.server.access.Login;
import io.lightraft.server.access.TooManyLoginsException;
import io.lightraft.server.access.User;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.access.UsersUnknownException;
import io.lightraft.server.dialect.DriverSql;
import io.lightraft.server.shell.DotCommand;
import io.lightraft.server.shell.ResultPrinter;
import io.lightraft.sql.Session;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The login of an nc session. Confined to the session. */
final class SessionLogin {

    static final String HOW = "log in with .login NAME PASSWORD, or .login TOKEN";

    private final Login login;
    private final Session session;
    private final DriverSql driver;
    private final String address;
    /** The login in the form of an {@code Authorization} header. */
    private String credentials = "";

    private @Nullable User user;

    SessionLogin(Login login, Session session, DriverSql driver, String address) {
        this.driver = driver;
        this.login = login;
        this.session = session;
        this.address = address;
        session.usedBy(() -> User.describe(user, address));
        session.checkLoginWith(() -> !isMissing());
    }

    /** Whether the client has to log in before anything runs. Also true if its earlier login is no longer valid. */
    boolean isMissing() {
        try {
            return login.isNeeded() && (user == null || !user.equals(login.byHeader(credentials, address)));
        } catch (TooManyLoginsException | UsersUnknownException e) {
            return true;
        }
    }

    /** Logs in. Each spelling of the password that is tried counts as a guess. */
    void run(DotCommand command, ResultPrinter table) throws IOException {
        String header = "";
        User found = null;
        try {
            for (String candidate : command.credentials()) {
                if (found == null) {
                    header = candidate;
                    found = login.byHeader(header, address);
                }
            }
        } catch (TooManyLoginsException | UsersUnknownException e) {
            table.error(String.valueOf(e.getMessage()));
            return;
        }
        if (found == null) {
            table.error("wrong name, password or token");
        } else if (!found.role().includes(UserRole.READ)) {
            table.error(found.name() + " has the role " + found.role() + ", which is not allowed to run SQL");
        } else if (session.isInTransaction() || driver.isInTransaction()) {
            table.error("a transaction is open. COMMIT or ROLLBACK it first.");
        } else {
            credentials = header;
            user = found;
            session.forbidWrites(!found.mayWrite());
            session.limitTo(found.limits());
        }
    }
}
