/** Receives server events and tracks connection health. */

/** The minimum time without a poll's result, in milliseconds, after which the data is stale. */
const MIN_STALE_AFTER = 4000;

const RECONNECT_DELAY = 2000;

/**
 * Subscribes to the server's events for the lifetime of the page, and reconnects after errors.
 *
 * @param handlers the callbacks `state`, `beats` and `health`. The `health` callback receives
 * {live, quiet, why}: whether the data is current, the milliseconds since the last successful poll,
 * and the reason why the data is stale. The reason is null while the page is live or still loading.
 */
export function connect(handlers) {
  // Use the wall clock, because performance.now() may be paused while the computer sleeps.
  let confirmedAt = Date.now();
  let isConfirmed = false;
  let pollInterval = 1000;
  // The last error. Only a successful poll clears it, because an open connection proves nothing.
  let failure = null;

  function subscribe() {
    const source = new EventSource("events");
    source.addEventListener("state", (event) => handlers.state(JSON.parse(event.data)));
    source.addEventListener("beats", (event) => {
      const beats = JSON.parse(event.data);
      confirmedAt = Date.now();
      isConfirmed = true;
      pollInterval = beats.pollIntervalMillis;
      failure = null;
      handlers.beats(beats);
      reportHealth();
    });
    source.addEventListener("poll-error", (event) => {
      failure = JSON.parse(event.data).message;
      reportHealth();
    });
    source.addEventListener("error", () => {
      failure = "the connection to 'handoff dashboard' is lost; retrying (its URL changes on restart)";
      // Reconnect explicitly, because the browser does not retry after an error response.
      if (source.readyState === EventSource.CLOSED) setTimeout(subscribe, RECONNECT_DELAY);
      reportHealth();
    });
  }

  function reportHealth() {
    const quiet = Date.now() - confirmedAt;
    const why = failure ?? (quiet > Math.max(MIN_STALE_AFTER, 4 * pollInterval) ? "no updates received" : null);
    handlers.health({live: why === null && isConfirmed, quiet, why});
  }

  subscribe();
  setInterval(reportHealth, 500);
}
