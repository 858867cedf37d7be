import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.core.KafkaTemplate;

/**
 * Sends a null key and some others with Spring Boot, whose own files and variables configure the
 * producer: {@code SpringSend TOPIC KEY...}.
 */
@EnableAutoConfiguration
public class SpringSend {
    @SuppressWarnings("unchecked")
    public static void main(String[] arguments) {
        try (ConfigurableApplicationContext context = SpringApplication.run(SpringSend.class)) {
            KafkaTemplate<String, String> template = context.getBean(KafkaTemplate.class);
            template.send(arguments[0], null, "value").join();
            for (int at = 1; at < arguments.length; at++) {
                template.send(arguments[0], arguments[at], "value").join();
            }
        }
    }
}
