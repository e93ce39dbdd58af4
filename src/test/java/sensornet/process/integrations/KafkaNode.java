package sensornet.process.integrations;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs one node of Kafka: broker and controller. It formats its directory if that is new. */
final class KafkaNode {
    /** By name, because the broker is on the class path only with {@code -Pfull}. */
    static final String BROKER = "kafka.Kafka";

    private KafkaNode() {
    }

    /** @param args the configuration, the directory and the id of the cluster */
    public static void main(String[] args) throws ReflectiveOperationException {
        if (!Files.exists(Path.of(args[1], "meta.properties"))
                && (int) Class.forName("kafka.tools.StorageTool").getMethod("execute", String[].class, PrintStream.class)
                        .invoke(null, new String[] {"format", "-t", args[2], "-c", args[0]}, System.out) != 0) {
            System.exit(1);
        }
        Class.forName(BROKER).getMethod("main", String[].class).invoke(null, (Object) new String[] {args[0]});
    }
}
