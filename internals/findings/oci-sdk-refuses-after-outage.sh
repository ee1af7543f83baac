#!/bin/bash
# A program moves addresses in Oracle's cloud by Oracle's Java SDK. The cloud has a short outage,
# and the program keeps trying. By default the SDK's clients have a circuit breaker:
# after ten failed answers they refuse calls by themselves for 30 seconds, also when the cloud is
# back. For a failover that is half a minute more of outage, with an "error returned by" the
# service that was not asked.
# Remedy: circuitBreakerConfiguration(CircuitBreakerUtils.getNoCircuitBreakerConfiguration()).
# The cloud is a server on loopback, the key is made for this run. Needs a JDK (17 or later) and
# Maven.
. "$(dirname "$0")/lib.sh"

cat >"$folder/pom.xml" <<'END'
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId>
  <artifactId>breaker</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-core</artifactId>
      <version>3.78.0</version>
    </dependency>
    <dependency>
      <groupId>com.oracle.oci.sdk</groupId>
      <artifactId>oci-java-sdk-common-httpclient-jersey3</artifactId>
      <version>3.77.2</version>
    </dependency>
  </dependencies>
</project>
END
cat >"$folder/Breaker.java" <<'END'
import com.oracle.bmc.auth.SimpleAuthenticationDetailsProvider;
import com.oracle.bmc.core.VirtualNetworkClient;
import com.oracle.bmc.core.requests.GetPrivateIpRequest;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

class Breaker {
  public static void main(String[] arguments) throws Exception {
    AtomicBoolean outage = new AtomicBoolean(true);
    AtomicInteger asked = new AtomicInteger();
    HttpServer cloud =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    cloud.createContext("/", exchange -> {
      asked.incrementAndGet();
      byte[] body = "{}".getBytes();
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(outage.get() ? 500 : 200, body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    });
    cloud.start();
    KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
    keys.initialize(2048);
    String key = "-----BEGIN PRIVATE KEY-----\n"
        + Base64.getMimeEncoder().encodeToString(keys.generateKeyPair().getPrivate().getEncoded())
        + "\n-----END PRIVATE KEY-----\n";
    var caller = SimpleAuthenticationDetailsProvider.builder()
        .tenantId("ocid1.tenancy.oc1..a").userId("ocid1.user.oc1..a").fingerprint("00:00")
        .privateKeySupplier(() -> new ByteArrayInputStream(key.getBytes())).build();
    try (var network = VirtualNetworkClient.builder()
        .endpoint("http://127.0.0.1:" + cloud.getAddress().getPort()).build(caller)) {
      for (int i = 0; i < 30; i++) {
        call(network);
      }
      System.out.println("outage: asked " + asked.getAndSet(0) + " times");
      outage.set(false);
      System.out.println("back: " + call(network) + ", asked " + asked.get() + " times");
      Thread.sleep(31_000);
      System.out.println("later: " + call(network) + ", asked " + asked.get() + " times");
    }
    cloud.stop(0);
  }

  private static String call(VirtualNetworkClient network) {
    try {
      network.getPrivateIp(GetPrivateIpRequest.builder().privateIpId("address").build());
      return "answered";
    } catch (RuntimeException e) {
      return "refused";
    }
  }
}
END

cd "$folder"
echo "com.oracle.oci.sdk:oci-java-sdk-core:3.78.0"
mvn --batch-mode --quiet -Dstyle.color=never -Dmaven.repo.local="$folder/repository" \
  -Dmdep.outputFile=path >/dev/null \
  org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath
java -cp "$(cat path)" Breaker.java >seen 2>log
seen() { sed -n "s/^$1: //p" seen; }
compare "30 calls during the outage" "asked 30 times" "asked 10 times" "$(seen outage)"
answered="answered, asked 1 times"
compare "a call once the cloud is back" "$answered" "refused, asked 0 times" "$(seen back)"
compare "a call 31 seconds later" "$answered" "$answered" "$(seen later)"
