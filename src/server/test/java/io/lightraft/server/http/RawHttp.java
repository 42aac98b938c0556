package io.lightraft.server.http;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A hand-written HTTP client that sends exactly what it is given. */
final class RawHttp {

    /** An HTTP response. The header names are in lower case. */
    record Reply(int status, Map<String, String> headers, String body) {

        String header(String name) {
            return headers.getOrDefault(name.toLowerCase(Locale.ROOT), "");
        }
    }

    private final int port;

    RawHttp(int port) {
        this.port = port;
    }

    Reply get(String target) throws IOException {
        return send("GET " + target + " HTTP/1.1", "", "");
    }

    Reply post(String target, String body) throws IOException {
        return send("POST " + target + " HTTP/1.1", "", body);
    }

    /**
     * @param charset the body's encoding, which Content-Type states only if {@code named} is true
     */
    Reply postText(String target, String body, Charset charset, boolean named) throws IOException {
        String type = "text/plain" + (named ? ";charset=" + charset : "");
        String head = "POST " + target + " HTTP/1.1\r\nHost: n\r\nContent-Type: " + type + "\r\nContent-Length: "
                + body.getBytes(charset).length + "\r\n\r\n";
        return exchange((head + body).getBytes(charset), false);
    }

    /**
     * @param headers header lines, each with its CRLF; Host and Content-Length are added
     */
    Reply send(String requestLine, String headers, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        String length = bytes.length == 0 ? "" : "Content-Length: " + bytes.length + "\r\n";
        return exchange(requestLine + "\r\nHost: n\r\n" + length + headers + "\r\n" + body);
    }

    Reply exchange(String request) throws IOException {
        return exchange(request, false);
    }

    /**
     * @param ends whether the client sends nothing more, whatever the request has announced
     */
    Reply exchange(String request, boolean ends) throws IOException {
        return exchange(request.getBytes(StandardCharsets.UTF_8), ends);
    }

    private Reply exchange(byte[] request, boolean ends) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(request);
            if (ends) {
                socket.shutdownOutput();
            }
            return reply(new BufferedInputStream(socket.getInputStream()));
        }
    }

    private static Reply reply(InputStream in) throws IOException {
        int status = Integer.parseInt(line(in).split(" ")[1]);
        Map<String, String> headers = new TreeMap<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            int colon = line.indexOf(':');
            headers.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        if (headers.getOrDefault("transfer-encoding", "").equals("chunked")) {
            int size;
            do {
                size = Integer.parseInt(line(in), 16);
                body.write(in.readNBytes(size));
                line(in);
            } while (size > 0);
        } else {
            body.write(in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0"))));
        }
        return new Reply(status, headers, body.toString(StandardCharsets.UTF_8));
    }

    private static String line(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new IOException("the server closed the connection within a line: " + line);
            }
            if (b != '\r') {
                line.write(b);
            }
        }
        return line.toString(StandardCharsets.ISO_8859_1);
    }
}
