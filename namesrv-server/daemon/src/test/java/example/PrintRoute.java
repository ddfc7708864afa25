package example;

import io.namesrv.core.data.BrokerData;
import io.namesrv.server.client.NamesrvClient;
import io.namesrv.server.client.RouteAnswer;
import io.namesrv.server.client.RoutePicture;

/** Prints the brokers of a topic, and whether all name servers agree: {@code PrintRoute "ns1:9876;ns2:9876" TOPIC}. */
public final class PrintRoute {
    private PrintRoute() {}

    public static void main(String[] args) {
        String topic = args[1];
        try (NamesrvClient client = new NamesrvClient(args[0])) {
            RouteAnswer route = client.route(topic).join();
            if (route instanceof RouteAnswer.Found found) {
                for (BrokerData group : found.route().data().brokerDatas()) {
                    System.out.println(group.brokerName() + " " + group.brokerAddrs());
                }
            }

            RoutePicture all = client.askAllForRoute(topic).join();
            all.answers()
                    .given()
                    .forEach((server, response) -> System.out.println(
                            server + " answered in " + response.took().toMillis() + " ms"));
            all.answers()
                    .failures()
                    .forEach((server, failure) -> System.out.println(server + ": " + failure.getMessage()));
            System.out.println(all.agreed() ? "they agree" : "they differ");
        }
    }
}
