/** Lists the clusters of an installation, the worst first. */

import {SIGNS, byId, clock, html, keyed, set, text} from "./dom.js";

/** Milliseconds between two readings. Each costs two calls to the store for each cluster. */
const PAUSE = 5000;

let shownAt = null;

function show({where, summary, clusters = []}) {
  text(byId("where"), where);
  text(byId("title"), summary);
  document.title = `${summary} · handoff`;
  keyed(byId("clusters"), clusters, (entry) => entry.cluster,
    (entry) => html("li", {},
      html("span", {class: "sign", role: "img"}),
      html("div", {}, html("a", {href: `cluster/${entry.cluster}/`}, entry.cluster), html("p"))),
    (item, entry) => {
      set(item, {class: `headline ${entry.level}`});
      text(set(item.querySelector(".sign"), {"aria-label": entry.level}), SIGNS[entry.level]);
      text(item.querySelector("p"), entry.text);
    });
}

function showError(why) {
  document.body.classList.toggle("stale", why !== null);
  byId("stale").hidden = why === null;
  if (why !== null) {
    text(byId("stale"), shownAt ? `Not live: ${why}. Showing the state at ${clock(shownAt)}.` : `Nothing can be shown: ${why}.`);
  }
}

async function refresh() {
  try {
    if (!document.hidden || shownAt === null) {
      const reply = await fetch("clusters");
      if (!reply.ok) throw new Error(await reply.text());
      show(await reply.json());
      shownAt = Date.now();
      showError(null);
    }
  } catch (error) {
    showError(error.message);
  }
  setTimeout(refresh, PAUSE);
}

refresh();
