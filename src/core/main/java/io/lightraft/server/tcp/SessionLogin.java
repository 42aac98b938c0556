package io.lightraft.server.tcp;

import io.lightraft.server.access.Login;
import io.lightraft.server.access.TooManyLoginsException;
import io.lightraft.server.access.User;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.access.UsersUnknownException;
import io.lightraft.server.tcp.table.TableWriter;
import io.lightraft.sql.Session;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The login of an nc session. Confined to the session. */
final class SessionLogin {

    static final String COMMAND = ".login";
    static final String HOW = "log in with .login NAME PASSWORD, or .login TOKEN";

    private static final Pattern NAME_AND_PASSWORD = Pattern.compile("\\S+\\s+(\\S+)\\s(.+)", Pattern.DOTALL);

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

    /**
     * Logs in. A semicolon or a space around a password is usually typed out of habit, but may belong to it. So the
     * password is tried without them first, and then exactly as typed. Each try counts as a guess.
     *
     * @param argument what follows the command, without spaces around it and semicolons at its end
     * @param line the whole command, as typed
     */
    void run(String argument, String line, TableWriter table) throws IOException {
        String[] words = argument.split("\\s+", 2);
        String header = words.length == 2 ? Login.basicHeader(words[0], words[1]) : "Bearer " + argument;
        User found;
        try {
            found = login.byHeader(header, address);
            Matcher typed = NAME_AND_PASSWORD.matcher(line);
            if (found == null && typed.matches()) {
                header = Login.basicHeader(typed.group(1), typed.group(2));
                found = login.byHeader(header, address); // if it is the same login, Login remembers the answer
            }
        } catch (TooManyLoginsException | UsersUnknownException e) {
            table.error(String.valueOf(e.getMessage()));
            return;
        }
        if (found == null) {
            table.error("wrong name, password or token");
        } else if (!found.role().includes(UserRole.READ)) {
            table.error(found.name() + " has the role " + found.role() + ", which is not allowed to run SQL");
        } else if (session.isInTransaction()) {
            table.error("a transaction is open. COMMIT or ROLLBACK it first.");
        } else {
            credentials = header;
            user = found;
            session.forbidWrites(!found.mayWrite());
            session.limitTo(found.limits());
        }
    }
}
