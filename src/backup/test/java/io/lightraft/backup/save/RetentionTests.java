package io.lightraft.backup.save;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.FolderName;
import io.lightraft.backup.archive.PieceName;
import io.lightraft.backup.archive.Proof;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RetentionTests {

    private static final long BEGINNING = Instant.parse("2026-11-01T00:00:00Z").toEpochMilli();
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final Duration MONTH = Duration.ofDays(30);
    private static final String OLD = "20261101T000000Z-00000001";
    private static final String NEW = "20270201T000000Z-00000002";

    /**
     * Makes a random branch in which entry N was written in hour N. Pieces span up to a day and may overlap. Copies are
     * at most a week apart.
     */
    private static Branch branch(Random random, int hours) {
        List<PieceName> pieces = new ArrayList<>();
        for (int first = 1; first <= hours; ) {
            int last = Math.min(hours, first + random.nextInt(24));
            pieces.add(new PieceName(OLD, first, last, time(first), time(last), "0123456789abcdef", false));
            first = last + 1 - random.nextInt(Math.min(3, last - first + 1));
        }
        List<CopyName> copies = new ArrayList<>();
        for (int index = 1; index <= hours; index += 1 + random.nextInt(7 * 24)) {
            copies.add(new CopyName(OLD, index, time(index), "0123456789abcdef"));
        }
        List<Proof> proofs =
                List.of(new Proof(OLD, copies.get(random.nextInt(copies.size())).index(), time(hours)));
        return new Branch(FolderName.parse(OLD), pieces, copies, proofs, 0);
    }

    private static long time(long hour) {
        return BEGINNING + hour * HOUR;
    }

    private static Branch without(Branch branch, List<String> obsolete) {
        Set<String> gone = new HashSet<>(obsolete);
        return new Branch(
                branch.folder(),
                branch.pieces().stream()
                        .filter(piece -> !gone.contains(piece.path()))
                        .toList(),
                branch.copies().stream()
                        .filter(copy -> !gone.contains(copy.path()))
                        .toList(),
                branch.proofs().stream()
                        .filter(proof -> !gone.contains(proof.path()))
                        .toList(),
                0);
    }

    @Test
    void anyMomentOfTheLastMonthCanStillBeRestored() {
        for (long seed : Seeds.upTo(500)) {
            Random random = new Random(seed);
            int hours = 24 * (1 + random.nextInt(90));
            Branch all = branch(random, hours);
            List<String> obsolete = Retention.obsolete(all, List.of(all), MONTH, Instant.ofEpochMilli(time(hours)));
            Branch kept = without(all, obsolete);
            for (int hour = Math.max(1, hours - 30 * 24); hour <= hours; hour++) {
                long index = hour;
                CopyName start = kept.copies().stream()
                        .filter(copy -> copy.index() <= index)
                        .reduce((earlier, later) -> later)
                        .orElseThrow(() -> new AssertionError("no copy before " + index + ", seed " + seed));
                assertThat(kept.lastContiguousIndex(start.index() + 1))
                        .as("seed %d, index %d", seed, index)
                        .isEqualTo(hours);
            }
            assertThat(kept.copies())
                    .as("the proven copy, seed %d", seed)
                    .anyMatch(copy -> copy.index() == all.proofs().get(0).index());
            if (hours > 24 * 60) {
                assertThat(obsolete).as("seed %d", seed).isNotEmpty();
            }
        }
    }

    @Test
    void copiesOfAClusterThatRarelyWritesGoAsWell() {
        List<CopyName> copies = new ArrayList<>();
        List<PieceName> pieces = new ArrayList<>();
        for (int i = 1; i <= 70; i++) { // a write every ten days, and a copy with it
            copies.add(new CopyName(OLD, i, time(240L * i), "0123456789abcdef"));
            pieces.add(new PieceName(OLD, i, i, time(240L * i), time(240L * i), "0123456789abcdef", false));
        }
        Branch all = new Branch(FolderName.parse(OLD), pieces, copies, List.of(new Proof(OLD, 70, time(240L * 70))), 0);
        Branch kept = without(all, Retention.obsolete(all, List.of(all), MONTH, Instant.ofEpochMilli(time(240L * 70))));
        assertThat(kept.copies()).hasSizeBetween(4, 6);
    }

    /** Two nodes take turns as leader, and the clock of one is a month behind. Each turn makes a copy. */
    @Test
    void aLeaderWhoseClockIsBehindDeletesNothingOfTheLastMonth() {
        List<CopyName> copies = new ArrayList<>();
        for (int day = 0; day <= 14; day += 7) {
            copies.add(new CopyName(OLD, 100 + day, time(24L * (60 + day)), "0123456789abcdef"));
        }
        for (int turn = 0; turn < 10; turn++) {
            long hour = 24L * 75 + turn - (turn % 2 == 0 ? 24 * 30 : 0);
            copies.add(new CopyName(OLD, 200 + turn, time(hour), "0123456789abcdef"));
        }
        Branch all = new Branch(FolderName.parse(OLD), List.of(), copies, List.of(), 0);
        assertThat(Retention.obsolete(all, List.of(all), MONTH, Instant.ofEpochMilli(time(24L * 84))))
                .as("on day 84 the copy of day 60 is 24 days old")
                .isEmpty();
    }

    @Test
    void aClockThatLeapsDeletesNothingOfTheLastWeeks() {
        Branch all = branch(new Random(1), 24 * 20);
        assertThat(Retention.obsolete(all, List.of(all), MONTH, Instant.parse("2036-01-01T00:00:00Z")))
                .isEmpty();
    }

    @Test
    void anOldBranchGoesButNeverTheLastCopy() {
        Branch old = branch(new Random(1), 24 * 20);
        assertThat(Retention.obsolete(old, List.of(old), Duration.ofDays(1), Instant.ofEpochMilli(time(24 * 900))))
                .noneMatch(name -> name.contains(old.newestCopy().orElseThrow().toString()));
        List<CopyName> copies = new ArrayList<>();
        for (int day = 50; day <= 85; day += 7) {
            copies.add(new CopyName(NEW, day, time(24L * day), "0123456789abcdef"));
            Branch next = new Branch(
                    FolderName.parse(NEW), List.of(), copies, List.of(new Proof(NEW, day, time(24L * day))), 0);
            List<String> obsolete =
                    Retention.obsolete(next, List.of(old, next), MONTH, Instant.ofEpochMilli(time(24L * day)));
            Branch kept = without(old, obsolete);
            assertThat(kept.pieces().isEmpty() && kept.copies().isEmpty())
                    .as("day %d", day)
                    .isEqualTo(day >= 80);
        }
    }

    @Test
    void whatTwoHistoriesShareIsKeptForTheOneThatNeedsIt() {
        Branch shared = branch(new Random(1), 24 * 20);
        long later = time(24 * 55);
        PieceName piece = new PieceName(NEW, 24 * 20 + 1, 24 * 55, time(24 * 20 + 1), later, "0123456789abcdef", false);
        List<PieceName> pieces = new ArrayList<>(shared.pieces());
        pieces.add(piece);
        List<CopyName> copies = new ArrayList<>(shared.copies());
        for (int day = 27; day <= 55; day += 7) {
            copies.add(new CopyName(NEW, 24L * day, time(24L * day), "0123456789abcdef"));
        }
        Branch next = new Branch(FolderName.parse(NEW), pieces, copies, shared.proofs(), 0);

        List<String> obsolete = Retention.obsolete(next, List.of(shared, next), MONTH, Instant.ofEpochMilli(later));

        Branch kept = without(next, obsolete);
        assertThat(obsolete).isNotEmpty();
        assertThat(kept.ranges()).singleElement().satisfies(range -> {
            assertThat(range.from().clockMillis()).isLessThanOrEqualTo(time(24 * 25));
            assertThat(range.lastIndex()).isEqualTo(piece.last());
        });
    }
}
