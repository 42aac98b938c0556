package io.lightraft.load.imports;

import io.lightraft.sql.text.AsciiCase;
import java.nio.charset.Charset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
    private record Alias(String names, List<String> charsets) {
        Alias(String names, String... charsets) {
            this(names, List.of(charsets));
        }
    }

    private static final String CODE_PAGE = "(?:x?cp|ms|x?windows|win|dos)?";

    private static final List<Alias> ALIASES = List.of(
            new Alias(CODE_PAGE + "932|x?sjis(win)?|(cs)?shiftjis|mskanji", "windows-31j"),
            new Alias(
                    CODE_PAGE + "936|x?gbk|(cs)?gb2312(80)?|chinese|euccn|(cs)?iso(ir58|58gb231280)",
                    "GB18030",
                    "x-mswin-936"),
            new Alias(CODE_PAGE + "949|(cs)?euckr|uhc|korean|(cs)?ksc5601(1987|1989)?|isoir149", "x-windows-949"),
            new Alias(CODE_PAGE + "950", "x-windows-950"),
            new Alias("(cn|cs|xx)?big5(hkscs)?", "x-MS950-HKSCS", "Big5-HKSCS"),
            new Alias(CODE_PAGE + "874|tis620|iso885911", "x-windows-874"),
            new Alias(CODE_PAGE + "51932|x?eucjp|cseucpkdfmtjapanese", "EUC-JP", "x-eucJP-Open"),
            new Alias(CODE_PAGE + "5022[01]|(cs)?iso2022jp", "ISO-2022-JP", "x-windows-50221"),
            new Alias(
                    "(cs)?(iso)?latin1|l1|iso88591(1987)?|isoir100|(cp|ibm)819|(us)?ascii|ansix341968",
                    "windows-1252",
                    "ISO-8859-1"),
            new Alias("(cs)?(iso)?latin5|l5|iso88599(1989)?|isoir148", "windows-1254", "ISO-8859-9"),
            new Alias("iso88598[ie]|logical|visual", "ISO-8859-8"),
            new Alias(CODE_PAGE + "10000|(cs)?macintosh|mac|x?macroman", "x-MacRoman"),
            new Alias(CODE_PAGE + "10007|x?mac(cyrillic|ukrainian)", "x-MacCyrillic"),
            new Alias(CODE_PAGE + "20866|koi8?", "KOI8-R"),
            new Alias(CODE_PAGE + "65001|utf8(sig|bom|mb4)?", "UTF-8"),
            new Alias(CODE_PAGE + "1200|utf16|(cs)?unicode(feff)?|(iso10646)?ucs2", "UTF-16LE"),
            new Alias(CODE_PAGE + "1201|unicodefffe", "UTF-16BE"));

    /** The code pages that Java knows by their numbers, such as windows-1250. */
    private static final Pattern NUMBERED = Pattern.compile(CODE_PAGE + "(?<number>125[0-8])");

    private Encodings() {}

    /** Returns the character sets that a name may mean, the likeliest first; none if it is unknown. */
    static List<Charset> named(String name) {
        return javaNames(name).stream().flatMap(Encodings::ofJava).toList();
    }

    private static List<String> javaNames(String name) {
        String plain = AsciiCase.lower(name).replaceAll("[^a-z0-9]", "");
        for (Alias alias : ALIASES) {
            if (plain.matches(alias.names())) {
                return alias.charsets();
            }
        }
        Matcher codePage = NUMBERED.matcher(plain);
        if (codePage.matches()) {
            return List.of("windows-" + codePage.group("number"));
        }
        // Java's names have no spaces, but it may know one word, such as the number in "IBM 437".
        return List.of(name.strip().split(" ", -1));
    }

    private static Stream<Charset> ofJava(String name) {
        try {
            return Stream.of(Charset.forName(name));
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }
}
