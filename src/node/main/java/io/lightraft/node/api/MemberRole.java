package io.lightraft.node.api;

/** Whether a member has a vote. Users see these names. */
public enum MemberRole {
    VOTER,

    /** A member that has all data and no vote. */
    LEARNER
}
