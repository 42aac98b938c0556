package io.lightraft.raft;

import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.api.RaftConfig.Limits;
import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Settings of the Raft core that production does not use. */
public final class CoreSettings {

    private CoreSettings() {}

    public static UnaryOperator<RaftConfig> with(Feature feature) {
        return config -> set(config, feature, true);
    }

    static UnaryOperator<RaftConfig> without(Feature feature) {
        return config -> set(config, feature, false);
    }

    static RaftConfig set(RaftConfig config, Feature feature, boolean on) {
        Set<Feature> features = new HashSet<>(config.features());
        features.remove(feature);
        if (on) {
            features.add(feature);
        }
        return copy(config, config.limits(), features);
    }

    static UnaryOperator<RaftConfig> limited(Limits limits) {
        return config -> copy(config, limits, config.features());
    }

    private static RaftConfig copy(RaftConfig config, Limits limits, Set<Feature> features) {
        return new RaftConfig(
                config.id(),
                config.electionTimeoutTicks(),
                config.heartbeatTicks(),
                config.appliedIndex(),
                config.confState(),
                config.seed(),
                limits,
                features);
    }
}
