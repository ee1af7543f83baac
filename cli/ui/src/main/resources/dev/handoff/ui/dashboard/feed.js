/** Receives server events and tracks connection health. */

/** The minimum time without events, in milliseconds, after which the data is considered stale. */
const MIN_STALE_AFTER = 4000;

/**
 * Subscribes to the server's events for the lifetime of the page, and reconnects after errors.
 *
 * @param handlers the callbacks `state`, `beats` and `health`. The `health` callback receives
 * {live, quiet, why}: whether the data is current, the milliseconds since the last event, and the
 * reason why the data is stale, or null.
 */
export function connect(handlers) {
  const source = new EventSource("events");
  let receivedAt = 0;
  let pollInterval = 1000;
  let pollError = null;
  let open = false;

  const receiveEvent = (event) => {
    const data = JSON.parse(event.data);
    receivedAt = performance.now();
    pollInterval = data.pollIntervalMillis ?? pollInterval;
    return data;
  };
  source.addEventListener("state", (event) => handlers.state(receiveEvent(event)));
  source.addEventListener("beats", (event) => {
    pollError = null;
    handlers.beats(receiveEvent(event));
    reportHealth();
  });
  source.addEventListener("poll-error", (event) => {
    pollError = receiveEvent(event).message;
    reportHealth();
  });
  source.addEventListener("open", () => { open = true; });
  source.addEventListener("error", () => {
    open = false;
    // Reconnect explicitly, because the browser does not retry after an error response.
    if (source.readyState === EventSource.CLOSED) {
      source.close();
      setTimeout(() => connect(handlers), 2000);
      clearInterval(timer);
    }
    reportHealth();
  });

  function reportHealth() {
    const quiet = performance.now() - receivedAt;
    const isStale = quiet > Math.max(MIN_STALE_AFTER, 4 * pollInterval);
    const why = pollError ?? (!open ? "the connection to 'handoff dashboard' is lost; retrying (its URL changes on restart)"
      : isStale ? "no updates received" : null);
    handlers.health({live: why === null && receivedAt > 0, quiet: receivedAt ? quiet : 0, why: receivedAt || pollError ? why : null});
  }
  const timer = setInterval(reportHealth, 500);
}
