package io.lightraft.server.tcp;

import io.lightraft.server.access.Login;
import io.lightraft.server.access.TooManyLoginsException;
import io.lightraft.server.access.User;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.access.UsersUnknownException;
import io.lightraft.server.tcp.table.TableWriter;
import io.lightraft.sql.Session;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** The login of an nc session. Confined to the session. */
final class SessionLogin {

    static final String COMMAND = ".login";
    static final String HOW = "log in with .login NAME PASSWORD, or .login TOKEN";

    private final Login login;
    private final Session session;
    private final String address;
    /** The login in the form of an {@code Authorization} header. */
    private String credentials = "";

    private @Nullable User user;

    SessionLogin(Login login, Session session, String address) {
        this.login = login;
        this.session = session;
        this.address = address;
        session.usedBy(() -> User.describe(user, address));
    }

    /** Whether the client has to log in before anything runs. Also true if its earlier login is no longer valid. */
    boolean isMissing() {
        try {
            return login.isNeeded() && (user == null || !user.equals(login.byHeader(credentials, address)));
        } catch (TooManyLoginsException | UsersUnknownException e) {
            return true;
        }
    }

    void run(String argument, TableWriter table) throws IOException {
        String[] words = argument.split("\\s+", 2);
        String header = words.length == 2 ? basic(words[0], words[1]) : "Bearer " + argument;
        User found;
        try {
            found = login.byHeader(header, address);
        } catch (TooManyLoginsException | UsersUnknownException e) {
            table.error(String.valueOf(e.getMessage()));
            return;
        }
        if (found == null) {
            table.error("wrong name, password or token");
        } else if (!found.role().includes(UserRole.READ)) {
            table.error(found.name() + " has the role " + found.role() + ", which runs no SQL");
        } else if (session.isInTransaction()) {
            table.error("a transaction is open. COMMIT or ROLLBACK it first.");
        } else {
            credentials = header;
            user = found;
            session.forbidWrites(!found.mayWrite());
            session.limitTo(found.limits());
        }
    }

    private static String basic(String name, String password) {
        byte[] both = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(both);
    }
}
