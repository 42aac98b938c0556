/**
 * Parses SQL into a tree, resolves its names, and writes it back with changes. It knows no types and no connection.
 *
 * <ol>
 *   <li>{@link io.lightraft.jdbc.syntax.SyntaxTree#parse} reads a query, INSERT, UPDATE or DELETE, or the CREATE
 *       statement of a view, index, trigger or copy. {@code parseDefinition} reads a default, a generated column's
 *       expression, a term of an index, or a constraint. Both take SQLite's and PostgreSQL's syntax. A text is parsed
 *       as a whole or not at all.
 *   <li>The tree consists of the records in {@link io.lightraft.jdbc.syntax.Syntax} and {@link
 *       io.lightraft.jdbc.syntax.Expression}. Each has its place in the text. Words that don't affect names or types,
 *       such as {@code DESC}, are only in the text. {@code Syntax.all} finds nodes without recursion.
 *       Since a record's {@code hashCode} visits its whole subtree, keep nodes in an {@code IdentityHashMap}.
 *   <li>{@link io.lightraft.jdbc.syntax.Names} tells what each name means in its scope: a column of a table or view,
 *       or the expressions that a subquery or WITH selects. It asks for a table's columns only when it needs them.
 *   <li>{@link io.lightraft.jdbc.syntax.Rewriter} replaces nodes, from the inside out, and copies all other text. A
 *       {@link io.lightraft.jdbc.syntax.Fragment} builds SQL around an operand so that it is evaluated once.
 * </ol>
 */
@NullMarked
package io.lightraft.jdbc.syntax;

import org.jspecify.annotations.NullMarked;
