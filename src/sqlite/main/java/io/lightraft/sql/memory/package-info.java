/**
 * Keeps requests from filling Java's heap. Whoever decodes statements, or keeps them, claims their {@link
 * io.lightraft.sql.memory.HeapCost} from the {@link io.lightraft.sql.memory.HeapBudget}. Heaps differ between nodes, so
 * the budget never decides the result of an entry.
 */
@NullMarked
package io.lightraft.sql.memory;

import org.jspecify.annotations.NullMarked;
