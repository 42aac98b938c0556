package io.lightraft.server.http.result;

import java.io.OutputStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;

/**
 * The options by which a client chooses the form of its results.
 *
 * @param timings with the seconds each result took
 * @param associative rows as objects instead of arrays
 * @param blobArray blobs as arrays of numbers instead of base64
 * @param pretty indented
 */
public record ReplyFormat(boolean timings, boolean associative, boolean blobArray, boolean pretty) {

    /**
     * Creates generators that neither close nor flush their stream, so that short replies get a Content-Length and can
     * still be discarded.
     */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
            .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
            .build();

    JsonGenerator generator(OutputStream out) {
        return JSON.createGenerator(pretty ? new IndentingPrinter() : ObjectWriteContext.empty(), out);
    }

    private static final class IndentingPrinter extends ObjectWriteContext.Base {

        @Override
        public boolean hasPrettyPrinter() {
            return true;
        }

        @Override
        public PrettyPrinter getPrettyPrinter() {
            DefaultIndenter indenter = new DefaultIndenter("    ", "\n");
            return new DefaultPrettyPrinter(Separators.createDefaultInstance()
                            .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                            .withObjectEmptySeparator("")
                            .withArrayEmptySeparator(""))
                    .withObjectIndenter(indenter)
                    .withArrayIndenter(indenter);
        }
    }
}
