package io.lightraft.server.http.result;

import io.lightraft.common.LargeJson;
import java.io.OutputStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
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
 * @param errorCodes with a code beside each error
 */
public record ReplyFormat(boolean timings, boolean associative, boolean blobArray, boolean pretty, boolean errorCodes) {

    JsonGenerator generator(OutputStream out) {
        return LargeJson.FACTORY.createGenerator(pretty ? new IndentingPrinter() : ObjectWriteContext.empty(), out);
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
