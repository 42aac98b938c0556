package io.lightraft.server.hrana.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StmtTests {

    private static Stmt with(String colon, String at) {
        return new Stmt(
                null,
                null,
                List.of(),
                List.of(new NamedValue(":a", Value.of(colon)), new NamedValue("@a", Value.of(at))),
                null);
    }

    /** Values are bound by name without the prefix, so one of the two values would be lost. */
    @Test
    void namesThatDifferOnlyInTheirPrefixCantHaveTwoValues() {
        assertThat(with("x", "x").statement("SELECT :a, @a").named()).isEqualTo(Map.of("a", "x"));
        assertThatThrownBy(() -> with("x", "y").statement("SELECT :a, @a"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("duplicate value for the parameter a");
    }
}
