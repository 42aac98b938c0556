package io.lightraft.load;

/**
 * Converts the line endings of SQL text from old Macs: replaces each CR with LF, except inside quotes. Unconverted, the
 * text would be one line, which a leading comment would swallow.
 */
final class BareCrConverter {

    private enum Context {
        CODE,
        /** In a string or a quoted name. */
        QUOTED,
        LINE_COMMENT,
        BLOCK_COMMENT
    }

    private Context context = Context.CODE;
    private byte previous;
    private byte closingQuote;

    /** Converts the next chunk of the text in place, and returns it. */
    byte[] convert(byte[] chunk) {
        for (int i = 0; i < chunk.length; i++) {
            byte next = chunk[i];
            if (next == '\r' && context != Context.QUOTED) {
                chunk[i] = '\n';
            }
            advance(next);
        }
        return chunk;
    }

    private void advance(byte next) {
        Context after = switch (context) {
            case CODE -> openedBy(next);
            case QUOTED -> closedIf(next == closingQuote);
            case LINE_COMMENT -> closedIf(next == '\r' || next == '\n');
            case BLOCK_COMMENT -> closedIf(previous == '*' && next == '/');
        };
        if (context == Context.CODE && after == Context.QUOTED) {
            closingQuote = next == '[' ? (byte) ']' : next;
        }
        // A byte that has opened or closed a comment must not begin another delimiter too.
        previous = after == context ? next : 0;
        context = after;
    }

    private Context openedBy(byte next) {
        return switch (next) {
            case '\'', '"', '`', '[' -> Context.QUOTED;
            case '-' -> previous == '-' ? Context.LINE_COMMENT : Context.CODE;
            case '*' -> previous == '/' ? Context.BLOCK_COMMENT : Context.CODE;
            default -> Context.CODE;
        };
    }

    private Context closedIf(boolean closes) {
        return closes ? Context.CODE : context;
    }
}
