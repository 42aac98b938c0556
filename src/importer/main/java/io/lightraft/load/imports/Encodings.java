package io.lightraft.load.imports;

import io.lightraft.sql.text.AsciiCase;
import java.nio.charset.Charset;
import java.util.Map;

/** Looks up the value of {@code --encoding}. */
final class Encodings {

    /**
     * The names that mean a code page of Windows in browsers and editors. Java takes them for an IBM code page or an
     * older standard, and would read other letters without an error. See https://encoding.spec.whatwg.org/.
     */
    private static final Map<String, String> OF_WINDOWS = Map.ofEntries(
            Map.entry("latin1", "windows-1252"),
            Map.entry("iso88591", "windows-1252"),
            Map.entry("latin5", "windows-1254"),
            Map.entry("iso88599", "windows-1254"),
            Map.entry("cp874", "x-windows-874"),
            Map.entry("cp932", "windows-31j"),
            Map.entry("shiftjis", "windows-31j"),
            Map.entry("cp936", "x-mswin-936"),
            Map.entry("gb2312", "GBK"),
            Map.entry("cp949", "x-windows-949"),
            Map.entry("euckr", "x-windows-949"),
            Map.entry("cp950", "x-windows-950"),
            Map.entry("big5", "x-windows-950"),
            Map.entry("macintosh", "x-MacRoman"),
            Map.entry("utf16", "UTF-16LE"));

    private Encodings() {}

    /** @throws IllegalArgumentException if the name is unknown */
    static Charset named(String name) {
        return Charset.forName(OF_WINDOWS.getOrDefault(AsciiCase.lower(name).replaceAll("[-_]", ""), name));
    }
}
