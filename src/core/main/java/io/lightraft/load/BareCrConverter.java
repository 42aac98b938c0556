package io.lightraft.load;

/**
 * Converts the line endings of SQL text from old Macs: replaces each CR with LF, except inside quotes. Unconverted, the
 * text would be one line, which a leading comment would swallow.
 */
final class BareCrConverter {

    private enum Context {
        CODE,
        STRING,
        QUOTED_NAME,
        LINE_COMMENT,
        BLOCK_COMMENT
    }

    private Context context = Context.CODE;
    private byte previous;

    /** Converts the next chunk of the text in place, and returns it. */
    byte[] convert(byte[] chunk) {
        for (int i = 0; i < chunk.length; i++) {
            byte next = chunk[i];
            if (next == '\r' && context != Context.STRING && context != Context.QUOTED_NAME) {
                chunk[i] = '\n';
            }
            advance(next);
        }
        return chunk;
    }

    private void advance(byte next) {
        Context after = switch (context) {
            case CODE -> openedBy(next);
            case STRING -> closedIf(next == '\'');
            case QUOTED_NAME -> closedIf(next == '"');
            case LINE_COMMENT -> closedIf(next == '\r');
            case BLOCK_COMMENT -> closedIf(previous == '*' && next == '/');
        };
        // The star that opens a comment must not also close it.
        boolean opensBlockComment = context == Context.CODE && after == Context.BLOCK_COMMENT;
        previous = opensBlockComment ? 0 : next;
        context = after;
    }

    private Context openedBy(byte next) {
        return switch (next) {
            case '\'' -> Context.STRING;
            case '"' -> Context.QUOTED_NAME;
            case '-' -> previous == '-' ? Context.LINE_COMMENT : Context.CODE;
            case '*' -> previous == '/' ? Context.BLOCK_COMMENT : Context.CODE;
            default -> Context.CODE;
        };
    }

    private Context closedIf(boolean closes) {
        return closes ? Context.CODE : context;
    }
}
