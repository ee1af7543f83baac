/** Lists the clusters of an installation, the least healthy first. */

import {SIGNS, byId, formatTime, html, setAttributes, setText, syncChildren} from "./dom.js";

/** The milliseconds between refreshes. Each refresh costs two calls to the state store per cluster. */
const REFRESH_INTERVAL = 5000;

let shownAt = null;

function showClusters({where, summary, clusters = []}) {
  setText(byId("where"), where);
  setText(byId("title"), summary);
  document.title = `${summary} · handoff`;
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

function showError(why) {
  document.body.classList.toggle("stale", why !== null);
  byId("stale").hidden = why === null;
  if (why !== null) {
    setText(byId("stale"), shownAt ? `Not live: ${why}. Showing the state at ${formatTime(shownAt)}.` : `Nothing can be shown: ${why}.`);
  }
}

async function refresh() {
  try {
    if (!document.hidden || shownAt === null) {
      const reply = await fetch("clusters");
      if (!reply.ok) throw new Error(await reply.text());
      showClusters(await reply.json());
      shownAt = Date.now();
      showError(null);
    }
  } catch (error) {
    showError(error.message);
  }
  setTimeout(refresh, REFRESH_INTERVAL);
}

refresh();
