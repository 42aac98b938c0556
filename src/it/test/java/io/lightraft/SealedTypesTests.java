package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Java 17 has no exhaustive switch over a sealed type. So only this test finds a chain of {@code instanceof} that
 * handles most subtypes and would silently ignore a new one.
 */
@Tag("thorough")
class SealedTypesTests {

    /** For each sealed type, the simple names of its subtypes. Several sealed types may have the same name. */
    private final List<Set<String>> sealedTypes = new ArrayList<>();

    private final List<String> openChains = new ArrayList<>();

    @Test
    void aChainThatKnowsMostKindsOfASealedTypeEndsInAThrow() throws IOException {
        findOpenChains(Sources.roots("main"));
        assertThat(sealedTypes).hasSizeGreaterThan(5).allMatch(kinds -> !kinds.isEmpty());
        assertThat(openChains)
                .as("chains of instanceof that should end in an else that throws for a kind that it doesn't know")
                .isEmpty();
    }

    @Test
    void theSearchFindsEachFormOfAnOpenChain(@TempDir Path directory) throws IOException {
        Map<String, String> chains = Map.of(
                "NoElse", "if (t instanceof A) {} else if (t instanceof B) {}",
                "SilentElse", "if (t instanceof A) {} else if (t instanceof B) {} else { run(); }",
                "Guarded", "if (t instanceof A a && a.isLate()) {} else if (t instanceof B) {}",
                "Closed", "if (t instanceof A) {} else if (t instanceof B) {} else { throw new Error(); }",
                "OrNull", "if (t instanceof A) {} else if (t instanceof B) {} else if (t != null) throw new Error();",
                "Returns", "if (t instanceof A) return; else if (t instanceof B) return; throw new Error();",
                "FewKinds", "if (t instanceof A) {}");
        for (Map.Entry<String, String> chain : chains.entrySet()) {
            String source = """
                    class Worker {
                        sealed interface Task {}
                        record A() implements Task {}
                        record B() implements Task {}
                        record Only%s() implements Task {}
                        void work(Task t) { %s }
                    }
                    """.formatted(chain.getKey(), chain.getValue());
            Files.writeString(directory.resolve(chain.getKey() + ".java"), source);
        }
        findOpenChains(List.of(directory));
        assertThat(openChains)
                .containsExactlyInAnyOrder("NoElse.java: [A, B]", "SilentElse.java: [A, B]", "Guarded.java: [A, B]");
    }

    private void findOpenChains(List<Path> directories) throws IOException {
        List<CompilationUnitTree> sources = new ArrayList<>();
        for (Path directory : directories) {
            sources.addAll(parse(directory));
        }
        sources.forEach(this::collectSealedTypes);
        sources.forEach(source -> source.accept(new Chains(source), null));
    }

    private static List<CompilationUnitTree> parse(Path directory) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (Stream<Path> files = Files.walk(directory);
                StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
            List<Path> sources =
                    files.filter(file -> file.toString().endsWith(".java")).toList();
            JavacTask task = (JavacTask)
                    compiler.getTask(null, manager, null, null, null, manager.getJavaFileObjectsFromPaths(sources));
            List<CompilationUnitTree> parsed = new ArrayList<>();
            task.parse().forEach(parsed::add);
            return parsed;
        }
    }

    /** Collects the subtypes of each sealed type: those in its permits clause, or else those in its file. */
    private void collectSealedTypes(CompilationUnitTree source) {
        List<ClassTree> types = all(ClassTree.class, source);
        for (ClassTree type : types) {
            if (type.getModifiers().getFlags().contains(Modifier.SEALED)) {
                Set<String> kinds = new HashSet<>();
                type.getPermitsClause().forEach(permitted -> kinds.add(simpleName(permitted)));
                types.stream()
                        .filter(other -> isKindOf(other, type))
                        .forEach(kind -> kinds.add(kind.getSimpleName().toString()));
                sealedTypes.add(kinds);
            }
        }
    }

    private static boolean isKindOf(ClassTree kind, ClassTree type) {
        return Stream.concat(kind.getImplementsClause().stream(), Stream.ofNullable(kind.getExtendsClause()))
                .anyMatch(parent -> simpleName(parent).contentEquals(type.getSimpleName()));
    }

    private static <T extends Tree> List<T> all(Class<T> wanted, Tree root) {
        List<T> found = new ArrayList<>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void none) {
                if (tree != null && wanted.isInstance(tree)) {
                    found.add(wanted.cast(tree));
                }
                return super.scan(tree, null);
            }
        }.scan(root, null);
        return found;
    }

    private final class Chains extends TreeScanner<@Nullable Void, @Nullable Void> {

        private final CompilationUnitTree source;
        private final Set<IfTree> seen = new HashSet<>();
        private final Set<StatementTree> beforeAThrow = new HashSet<>();

        Chains(CompilationUnitTree source) {
            this.source = source;
        }

        @Override
        public @Nullable Void visitBlock(BlockTree block, @Nullable Void none) {
            List<? extends StatementTree> statements = block.getStatements();
            if (statements.size() > 1 && endsInThrow(block)) {
                beforeAThrow.add(statements.get(statements.size() - 2));
            }
            return super.visitBlock(block, null);
        }

        @Override
        public @Nullable Void visitIf(IfTree first, @Nullable Void none) {
            Set<String> named = new TreeSet<>();
            StatementTree next = first;
            boolean closed = false;
            while (next instanceof IfTree link && seen.add(link)) {
                List<InstanceOfTree> tests = all(InstanceOfTree.class, link.getCondition());
                tests.forEach(test -> named.add(simpleName(test.getType())));
                next = link.getElseStatement();
                // A last branch such as "else if (result != null)" counts as an else.
                closed = next == null ? tests.isEmpty() && endsInThrow(link.getThenStatement()) : endsInThrow(next);
            }
            if (!closed
                    && !(next == null && beforeAThrow.contains(first))
                    && sealedTypes.stream()
                            .anyMatch(kinds -> kinds.containsAll(named) && named.size() * 2 > kinds.size())) {
                openChains.add(Path.of(source.getSourceFile().getName()).getFileName() + ": " + named);
            }
            return super.visitIf(first, null);
        }

        private static boolean endsInThrow(StatementTree statement) {
            if (statement instanceof BlockTree block && !block.getStatements().isEmpty()) {
                return endsInThrow(
                        block.getStatements().get(block.getStatements().size() - 1));
            }
            return statement instanceof ThrowTree;
        }
    }

    /** Returns a type's simple name: {@code Write} for {@code Command.Write}, {@code Write<R>} and {@code Write}. */
    private static String simpleName(Tree type) {
        if (type instanceof ParameterizedTypeTree generic) {
            return simpleName(generic.getType());
        }
        return type instanceof MemberSelectTree member ? member.getIdentifier().toString() : type.toString();
    }
}
