package io.lightraft.server.console;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.springframework.core.io.ClassPathResource;

/**
 * A static file of the console, kept gzipped in memory.
 *
 * @param tag the ETag, which changes with the content
 */
record StaticFile(String type, String tag, byte[] packed) {

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    static StaticFile read(String name, String resource) throws IOException {
        CRC32 checksum = new CRC32();
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (InputStream in = new ClassPathResource(resource).getInputStream();
                GZIPOutputStream out = new GZIPOutputStream(packed)) {
            byte[] content = in.readAllBytes();
            checksum.update(content);
            out.write(content);
        }
        String type = String.valueOf(TYPES.get(name.substring(name.lastIndexOf('.') + 1)));
        return new StaticFile(type, "\"" + Long.toHexString(checksum.getValue()) + "\"", packed.toByteArray());
    }

    void send(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setHeader("ETag", tag);
        // Browsers revalidate each time, which costs a few bytes: after an upgrade all files must be of one version.
        response.setHeader("Cache-Control", "no-cache");
        response.setHeader("Vary", "Accept-Encoding");
        if (tag.equals(request.getHeader("If-None-Match"))) {
            response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
            return;
        }
        response.setContentType(type);
        String encodings = request.getHeader("Accept-Encoding");
        if (encodings != null && encodings.contains("gzip")) {
            response.setHeader("Content-Encoding", "gzip");
            response.setContentLength(packed.length);
            response.getOutputStream().write(packed);
        } else {
            new GZIPInputStream(new ByteArrayInputStream(packed)).transferTo(response.getOutputStream());
        }
    }
}
