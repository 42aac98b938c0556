package io.lightraft.jdbc.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Joins the components of a node into one list. */
final class Children {

    private Children() {}

    /** @param parts each a node, or a list or Optional of nodes */
    static List<Syntax> of(Object... parts) {
        List<Syntax> nodes = new ArrayList<>();
        for (Object part : parts) {
            if (part instanceof List<?> list) {
                list.forEach(node -> nodes.add((Syntax) node));
            } else if (part instanceof Optional<?> optional) {
                optional.ifPresent(node -> nodes.add((Syntax) node));
            } else {
                nodes.add((Syntax) part);
            }
        }
        return nodes;
    }
}
