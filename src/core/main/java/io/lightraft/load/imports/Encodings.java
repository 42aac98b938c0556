package io.lightraft.load.imports;

import io.lightraft.sql.text.AsciiCase;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives the names of encodings the meaning that they have in browsers and on Windows. Java takes many of them for an
 * IBM code page, or for a standard that Windows has since extended. See https://encoding.spec.whatwg.org/.
 */
final class Encodings {

    /**
     * @param names a pattern for names in lower case, without punctuation
     * @param charsets Java's names; a later one is for files that the earlier ones can't read
     */
    private record Alias(String names, String charsets) {}

    private static final String CODE_PAGE = "(?:x?cp|ms|x?windows|win|dos)?";

    private static final List<Alias> ALIASES = List.of(
            new Alias(CODE_PAGE + "932|x?sjis(win)?|(cs)?shiftjis|mskanji", "windows-31j"),
            new Alias(
                    CODE_PAGE + "936|x?gbk|(cs)?gb2312(80)?|chinese|euccn|(cs)?iso(ir58|58gb231280)",
                    "GB18030 x-mswin-936"),
            new Alias(CODE_PAGE + "949|(cs)?euckr|uhc|korean|(cs)?ksc5601(1987|1989)?|isoir149", "x-windows-949"),
            new Alias(CODE_PAGE + "950", "x-windows-950"),
            new Alias("(cn|cs|xx)?big5(hkscs)?", "x-MS950-HKSCS Big5-HKSCS"),
            new Alias(CODE_PAGE + "874|tis620|iso885911", "x-windows-874"),
            new Alias(CODE_PAGE + "51932|x?eucjp|cseucpkdfmtjapanese", "EUC-JP x-eucJP-Open"),
            new Alias(CODE_PAGE + "5022[01]|(cs)?iso2022jp", "ISO-2022-JP x-windows-50221"),
            new Alias(
                    "(cs)?(iso)?latin1|l1|iso88591(1987)?|isoir100|(cp|ibm)819|(us)?ascii|ansix341968",
                    "windows-1252 ISO-8859-1"),
            new Alias("(cs)?(iso)?latin5|l5|iso88599(1989)?|isoir148", "windows-1254 ISO-8859-9"),
            new Alias("iso88598[ie]|logical|visual", "ISO-8859-8"),
            new Alias(CODE_PAGE + "10000|(cs)?macintosh|mac|x?macroman", "x-MacRoman"),
            new Alias(CODE_PAGE + "10007|x?mac(cyrillic|ukrainian)", "x-MacCyrillic"),
            new Alias(CODE_PAGE + "20866|koi8?", "KOI8-R"),
            new Alias(CODE_PAGE + "65001|utf8(sig|bom|mb4)?", "UTF-8"),
            new Alias(CODE_PAGE + "1200|utf16|(cs)?unicode(feff)?|(iso10646)?ucs2", "UTF-16LE"),
            new Alias(CODE_PAGE + "1201|unicodefffe", "UTF-16BE"),
            new Alias(CODE_PAGE + "(125[0-8])", "windows-$1"));

    private Encodings() {}

    /** Returns the character sets that a name may mean, the likeliest first; none if it is unknown. */
    static List<Charset> named(String name) {
        String plain = AsciiCase.lower(name).replaceAll("[^a-z0-9]", "");
        String charsets = ALIASES.stream()
                .filter(alias -> plain.matches(alias.names))
                .map(alias -> plain.replaceFirst("^(?:" + alias.names + ")$", alias.charsets))
                .findFirst()
                .orElse(name.strip());
        return Stream.of(charsets.split(" ", -1)).flatMap(Encodings::ofJava).toList();
    }

    private static Stream<Charset> ofJava(String name) {
        try {
            return Stream.of(Charset.forName(name));
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }
}
