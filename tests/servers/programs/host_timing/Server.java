import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;

/** Computes for each request, which also keeps the compiler's threads busy. */
public class Server {
  public static void main(String[] arguments) throws Exception {
    HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
    server.createContext("/", exchange -> {
      double sum = 0;
      for (int i = 0; i < 500_000; i++) sum += i * 1.5 % 7.25;
      System.out.println(sum + " " + Math.random() + " " + System.nanoTime());
      exchange.sendResponseHeaders(200, -1);
      exchange.close();
    });
    server.start();
  }
}
