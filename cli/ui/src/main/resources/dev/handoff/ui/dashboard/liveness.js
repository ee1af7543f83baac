/** Shows whether a page is live, in the page itself and in its tab. */

import {byId, setAttributes, setText} from "./dom.js";
import {formatTime} from "./format.js";

// The icon is inline, because the server may be gone when it is needed.
const STALE_ICON = `data:image/svg+xml,${encodeURIComponent(
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><rect width="32" height="32" rx="8" fill="#666"/>'
  + '<path d="M9 9l14 14M23 9L9 23" stroke="#fff" stroke-width="4" stroke-linecap="round"/></svg>')}`;

/**
 * Sets the banner, the title and the icon, and grays the page unless it is live.
 *
 * @param why the reason why the page is not live, or null if it is live or still loading
 * @param shown {at, name, verdict}: the time of the data on the page, what the data is about, and
 * the tab's title while it is live. It is null if there is no data yet.
 */
export function showLiveness(why, shown) {
  const isStale = why !== null;
  document.body.classList.toggle("stale", isStale);
  setAttributes(document.querySelector("link[rel=icon]"), {href: isStale ? STALE_ICON : "icon.svg"});
  const title = [isStale && "Not live", isStale ? shown?.name : shown?.verdict, "handoff"].filter(Boolean).join(" · ");
  setText(document.querySelector("title"), title);
  byId("last-known").hidden = !isStale || !shown;
  byId("stale").hidden = !isStale;
  if (isStale) {
    setText(byId("stale"), shown ? `Not live: ${why}. Showing the state at ${formatTime(shown.at)} UTC.` : `Nothing can be shown: ${why}.`);
  }
}

/**
 * Returns the JSON that the server sends for a path.
 *
 * @throws Error with a message for the user, if the server reports an error or does not answer
 */
export async function fetchJson(path) {
  const reply = await fetch(path, {signal: AbortSignal.timeout(60_000)}).catch(() => {
    throw new Error("'handoff dashboard' does not answer");
  });
  if (!reply.ok) throw new Error(await reply.text());
  return reply.json();
}
