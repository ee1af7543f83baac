package dev.handoff.oci.client;

import com.oracle.bmc.ClientConfiguration;
import com.oracle.bmc.Region;
import com.oracle.bmc.Service;
import com.oracle.bmc.auth.AbstractAuthenticationDetailsProvider;
import com.oracle.bmc.common.ClientBuilderBase;
import com.oracle.bmc.common.RegionalClientBuilder;
import com.oracle.bmc.core.Compute;
import com.oracle.bmc.core.ComputeClient;
import com.oracle.bmc.core.VirtualNetwork;
import com.oracle.bmc.core.VirtualNetworkClient;
import com.oracle.bmc.functions.FunctionsInvoke;
import com.oracle.bmc.functions.FunctionsInvokeClient;
import com.oracle.bmc.http.client.ProxyConfiguration;
import com.oracle.bmc.http.client.StandardClientProperties;
import com.oracle.bmc.http.client.jersey3.ApacheClientProperties;
import com.oracle.bmc.http.client.jersey3.Jersey3ClientProperties;
import com.oracle.bmc.monitoring.Monitoring;
import com.oracle.bmc.monitoring.MonitoringClient;
import com.oracle.bmc.objectstorage.ObjectStorage;
import com.oracle.bmc.objectstorage.ObjectStorageClient;
import com.oracle.bmc.ons.NotificationControlPlane;
import com.oracle.bmc.ons.NotificationControlPlaneClient;
import com.oracle.bmc.ons.NotificationDataPlane;
import com.oracle.bmc.ons.NotificationDataPlaneClient;
import com.oracle.bmc.retrier.RetryConfiguration;
import com.oracle.bmc.streaming.Stream;
import com.oracle.bmc.streaming.StreamAdmin;
import com.oracle.bmc.streaming.StreamAdminClient;
import com.oracle.bmc.streaming.StreamClient;
import com.oracle.bmc.util.CircuitBreakerUtils;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.apache.http.impl.client.DefaultHttpRequestRetryHandler;
import org.glassfish.jersey.client.ClientAsyncExecutor;
import org.glassfish.jersey.spi.ExecutorServiceProvider;

/**
 * Creates OCI SDK clients on first use, and caches them. All clients have timeouts and never retry.
 * Retries are left to Handoff's adapters, because a retry by the SDK or its HTTP client could apply
 * an outdated change.
 */
public final class OciClients implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /** The default time to wait for a response from OCI. */
  public static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The time to wait for the response of an invoked function. It allows for a cold start, which
   * takes several seconds.
   */
  private static final Duration FUNCTION_READ_TIMEOUT = Duration.ofSeconds(60);

  private final OciSettings settings;
  private final AbstractAuthenticationDetailsProvider credentials;
  private final Map<String, AutoCloseable> cachedClients = new LinkedHashMap<>();

  public OciClients(OciSettings settings, AbstractAuthenticationDetailsProvider credentials) {
    this.settings = settings;
    this.credentials = credentials;
  }

  /** Returns the connection settings. */
  public OciSettings settings() {
    return settings;
  }

  public ObjectStorage objectStorage() {
    return getOrCreateClient(
        ObjectStorage.class,
        "",
        () ->
            configureRegionalClient(ObjectStorageClient.builder(), ObjectStorageClient.SERVICE)
                .build(credentials));
  }

  /**
   * Returns the client that looks up streams. Use {@link #stream} to access a stream's messages.
   */
  public StreamAdmin streamAdmin() {
    return getOrCreateClient(
        StreamAdmin.class,
        "",
        () ->
            configureRegionalClient(StreamAdminClient.builder(), StreamAdminClient.SERVICE)
                .build(credentials));
  }

  /**
   * Returns the client that reads and writes the messages of a stream.
   *
   * @param messagesEndpoint the messages endpoint from the stream's metadata
   */
  public Stream stream(String messagesEndpoint) {
    return getOrCreateClient(
        Stream.class,
        messagesEndpoint,
        () ->
            configureClient(StreamClient.builder(), messagesEndpoint, READ_TIMEOUT)
                .endpoint(messagesEndpoint)
                .build(credentials));
  }

  public VirtualNetwork virtualNetwork() {
    return virtualNetwork(READ_TIMEOUT);
  }

  /** Returns the virtual network client that has the given read timeout. */
  public VirtualNetwork virtualNetwork(Duration timeout) {
    return getOrCreateClient(
        VirtualNetwork.class,
        timeout.toString(),
        () ->
            configureRegionalClient(
                    VirtualNetworkClient.builder(), VirtualNetworkClient.SERVICE, timeout)
                .build(credentials));
  }

  public Compute compute() {
    return compute(READ_TIMEOUT);
  }

  /** Returns the Compute client that has the given read timeout. */
  public Compute compute(Duration timeout) {
    return getOrCreateClient(
        Compute.class,
        timeout.toString(),
        () ->
            configureRegionalClient(ComputeClient.builder(), ComputeClient.SERVICE, timeout)
                .build(credentials));
  }

  /** Returns the client that looks up notification topics. */
  public NotificationControlPlane topics() {
    return getOrCreateClient(
        NotificationControlPlane.class,
        "",
        () ->
            configureRegionalClient(
                    NotificationControlPlaneClient.builder(),
                    NotificationControlPlaneClient.SERVICE)
                .build(credentials));
  }

  /**
   * Returns the client for a topic's messages and subscriptions.
   *
   * @param apiEndpoint the API endpoint from the topic's metadata
   */
  public NotificationDataPlane notifications(String apiEndpoint) {
    return getOrCreateClient(
        NotificationDataPlane.class,
        apiEndpoint,
        () ->
            configureClient(NotificationDataPlaneClient.builder(), apiEndpoint, READ_TIMEOUT)
                .endpoint(apiEndpoint)
                .build(credentials));
  }

  /**
   * Returns the client that posts metrics. It uses the ingestion endpoint, because OCI Monitoring
   * has different hosts for writing and reading metrics.
   */
  public Monitoring metrics() {
    return getOrCreateClient(
        Monitoring.class,
        "",
        () -> {
          MonitoringClient client =
              configureRegionalClient(MonitoringClient.builder(), MonitoringClient.SERVICE)
                  .build(credentials);
          client.setEndpoint(
              client.getEndpoint().replace("//telemetry.", "//telemetry-ingestion."));
          return client;
        });
  }

  /**
   * Returns the client that invokes functions.
   *
   * @param invokeEndpoint the invoke endpoint from the function's metadata
   */
  public FunctionsInvoke functions(String invokeEndpoint) {
    return getOrCreateClient(
        FunctionsInvoke.class,
        invokeEndpoint,
        () ->
            configureClient(FunctionsInvokeClient.builder(), invokeEndpoint, FUNCTION_READ_TIMEOUT)
                .endpoint(invokeEndpoint)
                .build(credentials));
  }

  private synchronized <C extends AutoCloseable> C getOrCreateClient(
      Class<C> type, String cacheKeySuffix, Supplier<? extends C> factory) {
    return type.cast(
        cachedClients.computeIfAbsent(type.getName() + cacheKeySuffix, key -> factory.get()));
  }

  private <B extends RegionalClientBuilder<B, ?>> B configureRegionalClient(
      B builder, Service service) {
    return configureRegionalClient(builder, service, READ_TIMEOUT);
  }

  private <B extends RegionalClientBuilder<B, ?>> B configureRegionalClient(
      B builder, Service service, Duration readTimeout) {
    String endpoint =
        settings.endpoint() == null
            ? Region.formatDefaultRegionEndpoint(service, settings.region())
            : settings.endpoint().toString();
    configureClient(builder, endpoint, readTimeout);
    return settings.endpoint() == null
        ? builder.region(settings.region())
        : builder.endpoint(endpoint);
  }

  private static <B extends ClientBuilderBase<B, ?>> B configureClient(
      B builder, String endpoint, Duration readTimeout) {
    configureProxy(builder, endpoint);
    return builder
        .configuration(
            ClientConfiguration.builder()
                .connectionTimeoutMillis((int) CONNECT_TIMEOUT.toMillis())
                .readTimeoutMillis((int) readTimeout.toMillis())
                .retryConfiguration(RetryConfiguration.NO_RETRY_CONFIGURATION)
                // Disable the circuit breaker, because an open breaker would keep rejecting calls
                // for half a minute after OCI has recovered.
                .circuitBreakerConfiguration(CircuitBreakerUtils.getNoCircuitBreakerConfiguration())
                .build())
        .additionalClientConfigurator(http ->
            http.property(
                    ApacheClientProperties.RETRY_HANDLER,
                    new DefaultHttpRequestRetryHandler(0, false))
                .property(Jersey3ClientProperties.EXECUTOR_SERVICE_PROVIDER, new VirtualThreads()));
  }

  /**
   * Runs each request on a virtual thread. By default, every client starts a platform thread for
   * each of its first 50 requests and keeps it. Fn's default limit is 50 threads for the whole
   * container, so the function would fail after a few calls.
   */
  @ClientAsyncExecutor
  private static final class VirtualThreads implements ExecutorServiceProvider {

    @Override
    public ExecutorService getExecutorService() {
      return Executors.newVirtualThreadPerTaskExecutor();
    }

    @Override
    public void dispose(ExecutorService executor) {
      executor.shutdown();
    }
  }

  /**
   * Configures a client to use the HTTP proxy that the JDK selects for an endpoint, because
   * Oracle's SDK ignores the JDK's proxy selection.
   *
   * @param endpoint the endpoint's URL, which may contain the SDK's placeholders in braces
   */
  public static void configureProxy(ClientBuilderBase<?, ?> builder, String endpoint) {
    URI server = URI.create(endpoint.replaceAll("\\{[^}]*}", ""));
    Proxy proxy = ProxySelector.getDefault().select(server).getFirst();
    if (proxy.type() != Proxy.Type.HTTP) {
      return;
    }
    var configuration = ProxyConfiguration.builder().proxy(proxy);
    String user = System.getProperty("https.proxyUser");
    if (user != null) {
      configuration
          .username(user)
          .password(System.getProperty("https.proxyPassword", "").toCharArray());
    }
    builder.additionalClientConfigurator(
        http -> http.property(StandardClientProperties.PROXY, configuration.build()));
  }

  /** Closes all clients created so far. */
  @Override
  public synchronized void close() {
    for (AutoCloseable client : cachedClients.values()) {
      try {
        client.close();
      } catch (Exception e) {
        throw new IllegalStateException("cannot close an OCI client", e);
      }
    }
    cachedClients.clear();
  }
}
