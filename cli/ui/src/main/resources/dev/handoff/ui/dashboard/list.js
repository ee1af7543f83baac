/** Lists the clusters of an installation, the least healthy first. */

import {SIGNS, byId, html, setAttributes, setText, syncChildren} from "./dom.js";
import {fetchJson, showLiveness} from "./liveness.js";

/** The milliseconds between refreshes. Each refresh costs two calls to the state store per cluster. */
const REFRESH_INTERVAL = 5000;

/** The age in milliseconds at which the list is stale, for example because a refresh hangs. */
const STALE_AFTER = 2 * REFRESH_INTERVAL + 2000;

const openedAt = Date.now();
let shown = null;
let failure = null;
let isRefreshing = false;

function showClusters({where, summary, clusters = []}) {
  setText(byId("where"), where);
  setText(byId("title"), summary);
  shown = {at: Date.now(), name: "all clusters", verdict: summary};
  syncChildren(byId("clusters"), clusters, (entry) => entry.cluster,
    (entry) => html("li", {},
      html("span", {class: "sign", role: "img"}),
      html("div", {}, html("a", {href: `cluster/${entry.cluster}/`}, entry.cluster), html("p"))),
    (item, entry) => {
      setAttributes(item, {class: `headline ${entry.level}`});
      setText(setAttributes(item.querySelector(".sign"), {"aria-label": entry.level}), SIGNS[entry.level]);
      setText(item.querySelector("p"), entry.text);
    });
}

function showAge() {
  const isOld = Date.now() - (shown?.at ?? openedAt) > STALE_AFTER;
  showLiveness(failure ?? (isOld ? "no updates received" : null), shown);
}

/** Reads the list again. A hidden tab makes no calls, so its title soon says that it is not live. */
async function refresh() {
  if (isRefreshing || (document.hidden && shown)) return;
  isRefreshing = true;
  try {
    showClusters(await fetchJson("clusters"));
    failure = null;
  } catch (error) {
    failure = error.message;
  }
  isRefreshing = false;
  showAge();
}

refresh();
setInterval(refresh, REFRESH_INTERVAL);
setInterval(showAge, 500);
document.addEventListener("visibilitychange", refresh);
