package dev.handoff.oci;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.oracle.bmc.circuitbreaker.CircuitBreakerConfiguration;
import com.oracle.bmc.circuitbreaker.CircuitBreakerFactory;
import com.oracle.bmc.circuitbreaker.OciCircuitBreaker;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Oracle's SDK was built for resilience4j 1.7, and runs here with 2.x. Its service clients have no
 * circuit breaker (see {@code OciClients}), but the SDK's own calls for credentials do, and no
 * other test makes those.
 */
class CircuitBreakerTest {
  @Test
  void breakerOfTheSdkOpensAfterFailures() {
    OciCircuitBreaker breaker =
        CircuitBreakerFactory.build(
            CircuitBreakerConfiguration.builder()
                .minimumNumberOfCalls(2)
                .slidingWindowSize((int) TimeUnit.HOURS.toSeconds(1))
                .build(),
            failure -> true);
    assertTrue(breaker.tryAcquirePermission());

    for (int call = 0; call < 2; call++) {
      breaker.onError(1, TimeUnit.MILLISECONDS, new IllegalStateException("no answer"));
    }

    assertFalse(breaker.tryAcquirePermission());
    assertThrows(CallNotPermittedException.class, breaker::acquirePermission);
  }
}
