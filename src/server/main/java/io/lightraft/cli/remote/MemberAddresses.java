package io.lightraft.cli.remote;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.List;
import okhttp3.HttpUrl;

/** Decides whether a command may fail over to the addresses that a cluster gives for its members. */
public final class MemberAddresses {

    private MemberAddresses() {}

    /**
     * Returns the members' addresses if the user's URL is one of them, and otherwise none. Through a tunnel or a mapped
     * port, they might lead to another cluster, which would get the login.
     */
    public static List<HttpUrl> usable(List<HttpUrl> members, HttpUrl given) {
        return members.stream().anyMatch(member -> isSame(member, given)) ? members : List.of();
    }

    public static boolean isSame(HttpUrl one, HttpUrl other) {
        try {
            return one.port() == other.port()
                    && (one.host().equals(other.host())
                            || !Collections.disjoint(
                                    List.of(InetAddress.getAllByName(one.host())),
                                    List.of(InetAddress.getAllByName(other.host()))));
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
