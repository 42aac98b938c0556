package io.lightraft.app;

import io.lightraft.app.config.NodeConfig;
import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.node.snapshot.SnapshotIntake;
import io.lightraft.node.transport.HttpTransport;
import io.lightraft.node.transport.PeerCallServlet;
import io.lightraft.node.transport.PeerCallServlet.Question;
import io.lightraft.node.transport.RpcListener;
import io.lightraft.server.console.NodeQuestions;
import io.lightraft.sql.feed.read.ChangeFeed;
import io.lightraft.sql.feed.read.Claims;
import io.lightraft.sql.transaction.Contention;
import io.lightraft.sql.transaction.TransactionServer;
import io.lightraft.sql.transaction.connection.UnseenWrites;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of the rpc port, where the other nodes connect. */
@Configuration(proxyBeanMethods = false)
class RpcConfiguration {

    @Bean
    Question transactionQuestion(TransactionServer transactions) {
        return new Question(PeerCallServlet.TRANSACTION, transactions::handle);
    }

    @Bean
    @Nullable
    Question backupQuestion(@Nullable ContinuousBackup backup) {
        return backup == null ? null : new Question(ContinuousBackup.REPORT_PATH, backup::handle);
    }

    @Bean
    Question claimQuestion(ChangeFeed feed) {
        return new Question(Claims.PATH, (from, question) -> feed.claims().handle(question));
    }

    @Bean
    Question contentionQuestion(Contention contention) {
        return new Question(Contention.PATH, contention::handle);
    }

    @Bean
    Question shownQuestion(TransactionServer server) {
        return new Question(
                UnseenWrites.PATH, (from, question) -> server.unseenWrites().answer());
    }

    @Bean
    Question consoleQuestion(NodeQuestions questions) {
        return new Question(NodeQuestions.PATH, (from, question) -> questions.answer(question));
    }

    @Bean
    RpcListener rpcListener(
            NodeConfig node,
            HttpTransport transport,
            SnapshotIntake snapshots,
            List<Question> questions,
            ExecutorService transactionThreads)
            throws IOException {
        return new RpcListener(
                node.rpc().host(), node.rpc().port(), transport, snapshots, questions, transactionThreads);
    }
}
