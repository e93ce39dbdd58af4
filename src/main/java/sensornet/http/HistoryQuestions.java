package sensornet.http;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import sensornet.monitor.query.SensorHistory;

/**
 * Lets only a few questions about the history run at a time, because each takes a thread, and the first one on a long record
 * that is not indexed yet takes seconds. Any thread.
 */
final class HistoryQuestions {
    static final int MOST = 4;

    /** Answers a request. */
    interface Question {
        void answer() throws IOException;
    }

    private final Semaphore free = new Semaphore(MOST);

    /** Answers, or says why not. */
    void ask(HttpExchange exchange, Question question) throws IOException {
        if (!free.tryAcquire()) {
            Answers.busy(exchange, "more than " + MOST + " queries at a time");
            return;
        }
        try {
            question.answer();
        } catch (SensorHistory.NoSuchQuantity e) {
            Answers.text(exchange, 404, e.getMessage() + "\n");
        } catch (SensorHistory.NotReady e) {
            Answers.busy(exchange, e.getMessage());
        } finally {
            free.release();
        }
    }
}
