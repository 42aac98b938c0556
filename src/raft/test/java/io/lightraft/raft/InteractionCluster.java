package io.lightraft.raft;

import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.RaftConfig;
import io.lightraft.raft.api.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The nodes of an interaction test, and the messages in flight between them. */
final class InteractionCluster {

    final List<InteractionNode> nodes = new ArrayList<>();
    private final InteractionOutput output;
    private List<Message> messages = new ArrayList<>();

    InteractionCluster(InteractionOutput output) {
        this.output = output;
    }

    InteractionNode node(long id) {
        return nodes.get((int) id - 1);
    }

    void addNodes(List<RaftConfig> configs, Snapshot snapshot, boolean async) {
        for (RaftConfig config : configs) {
            MemoryLogStorage storage = new MemoryLogStorage();
            if (!snapshot.isEmpty()) {
                storage.install(snapshot);
            }
            nodes.add(new InteractionNode(config, storage, snapshot, async));
        }
    }

    void processReady(InteractionNode node) {
        InteractionReady ready = node.ready();
        output.print(Describe.ready(ready));
        if (!node.async) {
            node.append(ready.hardState(), ready.entries(), ready.snapshot());
            node.apply(ready.committed());
        }
        for (Message message : ready.messages()) {
            if (message instanceof Message.StorageAppend append) {
                node.appendWork.add(append);
            } else if (message instanceof Message.StorageApply apply) {
                node.applyWork.add(apply);
            } else {
                messages.add(message);
            }
        }
        ready.answers().forEach(node.raft::step);
    }

    void processAppendThread(InteractionNode node) {
        if (node.appendWork.isEmpty()) {
            output.print("no append work to perform");
            return;
        }
        Message.StorageAppend work = node.appendWork.remove();
        output.println("Processing:\n" + Describe.messageWithoutResponses(work));
        node.append(work.hardState(), work.entries(), work.snapshot());
        respond(work.responses());
    }

    void processApplyThread(InteractionNode node) {
        if (node.applyWork.isEmpty()) {
            output.print("no apply work to perform");
            return;
        }
        Message.StorageApply work = node.applyWork.remove();
        output.println("Processing:\n" + Describe.messageWithoutResponses(work));
        node.apply(work.entries());
        respond(work.responses());
    }

    private void respond(List<Message> responses) {
        output.println("Responses:");
        responses.forEach(response -> output.println(Describe.message(response)));
        messages.addAll(responses);
    }

    void send(Message message) {
        messages.add(message);
    }

    /** Delivers the matching messages to a node, and returns how many there were. */
    int deliver(long to, Predicate<Message> which) {
        List<Message> taken = take(message -> message.to() == to && which.test(message));
        for (Message message : taken) {
            output.println(Describe.message(message));
            if (node(to).raft.isResponseOfNonMember(message)) {
                output.println("raft: cannot step as peer not found");
            }
            node(to).raft.step(message);
        }
        return taken.size();
    }

    /** Drops the matching messages to a node. A node's messages to itself are never dropped. */
    int drop(long to, Predicate<Message> which) {
        List<Message> taken = take(message -> message.to() == to && !isLocal(message) && which.test(message));
        taken.forEach(message -> output.println("dropped: " + Describe.message(message)));
        return taken.size();
    }

    private static boolean isLocal(Message message) {
        return message.from() == message.to()
                || message.from() == Message.APPEND_THREAD
                || message.from() == Message.APPLY_THREAD;
    }

    private List<Message> take(Predicate<Message> which) {
        List<Message> taken = new ArrayList<>();
        List<Message> left = new ArrayList<>();
        messages.forEach(message -> (which.test(message) ? taken : left).add(message));
        messages = left;
        return taken;
    }

    /** Runs these nodes until nothing more happens among them. */
    void stabilize(List<InteractionNode> among) {
        boolean busy = true;
        while (busy) {
            busy = false;
            for (InteractionNode node : among) {
                if (node.hasReady()) {
                    output.println("> " + node.id() + " handling Ready");
                    output.indented(() -> processReady(node));
                    busy = true;
                }
            }
            for (InteractionNode node : among) {
                if (messages.stream().anyMatch(message -> message.to() == node.id())) {
                    output.println("> " + node.id() + " receiving messages");
                    output.indented(() -> deliver(node.id(), message -> true));
                    busy = true;
                }
            }
            for (InteractionNode node : among) {
                if (!node.appendWork.isEmpty()) {
                    output.println("> " + node.id() + " processing append thread");
                    while (!node.appendWork.isEmpty()) {
                        output.indented(() -> processAppendThread(node));
                    }
                    busy = true;
                }
            }
            for (InteractionNode node : among) {
                if (!node.applyWork.isEmpty()) {
                    output.println("> " + node.id() + " processing apply thread");
                    while (!node.applyWork.isEmpty()) {
                        output.indented(() -> processApplyThread(node));
                    }
                    busy = true;
                }
            }
        }
    }
}
