package io.lightraft.node.health;

/**
 * Decides whether a {@link Stage} is slow: far behind, or late again and again. Recovering takes more than getting
 * below the limit, so that a node at the limit doesn't flap.
 */
final class Slowness {

    private final Stage stage;
    private final Patience patience;
    private final int tickMillis;

    /** The time spent being late, less a credit for each tick in which entries were finished in time. */
    private long debtMillis;

    private long sinceLateMillis;
    private boolean oftenLate;
    private boolean farBehind;

    Slowness(Stage stage, Patience patience, int tickMillis) {
        this.stage = stage;
        this.patience = patience;
        this.tickMillis = tickMillis;
    }

    /** Counts this tick against the node if an entry is late. Of one long pause only the start counts. */
    void chargeIfLate() {
        if (isLate() && stage.stalledMillis() <= patience.hiccupMillis()) {
            debtMillis = Math.min(patience.slowMillis(), debtMillis + tickMillis);
            sinceLateMillis = 0;
        }
    }

    void tick() {
        sinceLateMillis += tickMillis;
        if (sinceLateMillis > patience.forgetMillis()) {
            debtMillis = 0;
        } else if (stage.hasAdvanced() && !isLate() && sinceLateMillis > 2L * tickMillis) {
            debtMillis = Math.max(0, debtMillis - patience.lateMillis());
        }
        oftenLate = oftenLate ? debtMillis > 0 : debtMillis == patience.slowMillis();
        farBehind = stage.overdueMillis() > (farBehind ? patience.hiccupMillis() : patience.slowMillis());
    }

    private boolean isLate() {
        return stage.overdueMillis() > patience.lateMillis();
    }

    boolean isOftenLate() {
        return oftenLate;
    }

    boolean isSlow() {
        return oftenLate || farBehind;
    }
}
