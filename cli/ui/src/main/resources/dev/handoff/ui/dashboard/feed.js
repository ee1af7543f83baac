/** Receives server events and tracks connection health. */

/** Minimum milliseconds without events before the data is stale. */
const PATIENCE = 4000;

/**
 * Connects for the lifetime of the page. The browser reconnects automatically.
 *
 * @param on has `scene`, `pulse` and `health`; health is {live, since, why}
 */
export function connect(on) {
  const source = new EventSource("events");
  let heard = 0;
  let pace = 1000;
  let trouble = null;
  let open = false;

  const hear = (event) => {
    const said = JSON.parse(event.data);
    heard = performance.now();
    pace = said.paceMillis ?? pace;
    return said;
  };
  source.addEventListener("scene", (event) => on.scene(hear(event)));
  source.addEventListener("pulse", (event) => {
    trouble = null;
    on.pulse(hear(event));
    tell();
  });
  source.addEventListener("trouble", (event) => {
    trouble = hear(event).message;
    tell();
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
    tell();
  });

  function tell() {
    const quiet = performance.now() - heard;
    const late = quiet > Math.max(PATIENCE, 4 * pace);
    const why = trouble ?? (!open ? "the connection to 'handoff dashboard' is lost; retrying (its URL changes on restart)"
      : late ? "no updates received" : null);
    on.health({live: why === null && heard > 0, quiet: heard ? quiet : 0, why: heard || trouble ? why : null});
  }
  const timer = setInterval(tell, 500);
}
