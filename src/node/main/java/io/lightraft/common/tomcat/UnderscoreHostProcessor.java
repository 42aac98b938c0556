package io.lightraft.common.tomcat;

import java.nio.charset.StandardCharsets;
import org.apache.coyote.Adapter;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.apache.coyote.http11.Http11Processor;
import org.apache.tomcat.util.buf.MessageBytes;
import org.jspecify.annotations.Nullable;

/**
 * Tomcat's reader of requests, except that the Host header may have underscores, as the names of Docker Compose do.
 * Tomcat answers them with 400, and has no setting for it.
 */
final class UnderscoreHostProcessor extends Http11Processor {

    UnderscoreHostProcessor(AbstractHttp11Protocol<?> protocol, Adapter adapter) {
        super(protocol, adapter);
    }

    @Override
    protected void parseHost(@Nullable MessageBytes header) {
        if (header == null || header.isNull() || header.getByteChunk().indexOf('_', 0) < 0) {
            super.parseHost(header);
            return;
        }
        // Tomcat checks all else, with a letter in place of each underscore.
        String given = header.getByteChunk().toString();
        byte[] letters = given.replace('_', 'x').getBytes(StandardCharsets.ISO_8859_1);
        MessageBytes substitute = MessageBytes.newInstance();
        substitute.setBytes(letters, 0, letters.length);
        super.parseHost(substitute);
        MessageBytes name = request.serverName();
        if (!name.isNull()) {
            name.setString(given.substring(0, name.getLength()));
        }
    }
}
