import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;

import java.io.IOException;
import java.util.concurrent.ExecutionException;

/** Prints a line for each login file: "connects", or why Java's client does not. */
public final class LogIn {
    private LogIn() {}

    public static void main(String[] files) throws IOException, InterruptedException {
        for (String file : files) {
            try (Admin admin = Admin.create(Utils.loadProps(file))) {
                admin.listTopics().names().get();
                System.out.println("connects");
            } catch (ExecutionException | KafkaException failed) {
                System.out.println(String.valueOf(failed.getCause()).replace('\n', ' '));
            }
        }
    }
}
