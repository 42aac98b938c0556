package io.lightraft.common;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/** The mapper for JSON with users' statements and values. All other JSON uses {@link JsonMapper#shared}. */
public final class LargeJson {

    /**
     * A string may be as long as its body, whose length is limited earlier. Generators write each top-level value on a
     * line of its own. They neither close nor flush their stream, so that short replies get a Content-Length and can
     * still be discarded.
     */
    public static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
            .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT)
            .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
            .rootValueSeparator("\n")
            .build();

    public static final JsonMapper MAPPER = new JsonMapper(FACTORY);

    private LargeJson() {}
}
