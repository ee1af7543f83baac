/** Receives server events and tracks connection health. */

/** Minimum milliseconds without events before the data is stale. */
const MIN_STALE_AFTER = 4000;

/**
 * Connects for the lifetime of the page. The browser reconnects automatically.
 *
 * @param on has `state`, `beats` and `health`; health is {live, since, why}
 */
export function connect(on) {
  const source = new EventSource("events");
  let receivedAt = 0;
  let pollInterval = 1000;
  let pollError = null;
  let open = false;

  const receive = (event) => {
    const data = JSON.parse(event.data);
    receivedAt = performance.now();
    pollInterval = data.pollIntervalMillis ?? pollInterval;
    return data;
  };
  source.addEventListener("state", (event) => on.state(receive(event)));
  source.addEventListener("beats", (event) => {
    pollError = null;
    on.beats(receive(event));
    reportHealth();
  });
  source.addEventListener("poll-error", (event) => {
    pollError = receive(event).message;
    reportHealth();
  });
  source.addEventListener("open", () => { open = true; });
  source.addEventListener("error", () => {
    open = false;
    // The browser does not reconnect after an error response.
    if (source.readyState === EventSource.CLOSED) {
      source.close();
      setTimeout(() => connect(on), 2000);
      clearInterval(timer);
    }
    reportHealth();
  });

  function reportHealth() {
    const quiet = performance.now() - receivedAt;
    const late = quiet > Math.max(MIN_STALE_AFTER, 4 * pollInterval);
    const why = pollError ?? (!open ? "the connection to 'handoff dashboard' is lost; retrying (its URL changes on restart)"
      : late ? "no updates received" : null);
    on.health({live: why === null && receivedAt > 0, quiet: receivedAt ? quiet : 0, why: receivedAt || pollError ? why : null});
  }
  const timer = setInterval(reportHealth, 500);
}
