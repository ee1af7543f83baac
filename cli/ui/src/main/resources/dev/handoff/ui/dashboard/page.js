/** The page of one cluster. Updates the diagrams, tables and detail panel from the server's events. */

import {SIGNS, byId, html, patchChildren, setAttributes, setText} from "./dom.js";
import {connect} from "./feed.js";
import {formatDuration, parseMillis, parseTime} from "./format.js";
import {showJournal} from "./journal.js";
import {fetchJson, showLiveness} from "./liveness.js";
import * as panel from "./panel.js";
import * as picture from "./picture.js";
import {showTables} from "./tables.js";
import * as timeline from "./timeline.js";
import {BeatTraces, traceWindowMillis} from "./traces.js";

const RANGES_SECONDS = [600, 3600, 21_600, 86_400];

const beatTraces = new BeatTraces(byId("traces"));
let state = null;
let selection = null;
let range = null;
let previousFocus = null;
let announcedSummary = null;
let isLive = false;
let panelRequests = 0;
let shownPanelRequest = 0;

connect({
  state: (next) => {
    state = next;
    beatTraces.beat = {interval: parseMillis(state.beat.interval), timeout: parseMillis(state.beat.timeout)};
    selection ??= chooseInitialGroup();
    showAll();
    refreshPanel();
  },
  beats: (beats) => beatTraces.add(beats),
  health: showConnectionHealth,
});

/** Returns the time that the page shows as the present. It is paused while the page is not live. */
const now = () => Math.max(beatTraces.now(), parseTime(state.view.at));

function chooseInitialGroup() {
  const worst = (state.view.groups ?? []).find((g) => g.availability.state !== "served") ?? state.view.groups?.[0];
  return worst ? {kind: "group", name: worst.name} : null;
}

function showAll() {
  showHeadline();
  drawDiagrams();
  showTables(state, now());
  showJournal(state, now());
  setText(byId("cluster"), state.view.cluster);
  setText(byId("where"), state.where);
  const byLink = state.beat.link ? `, or ${formatDuration(2 * parseMillis(state.beat.link.timeout))} with the peer link up` : "";
  setText(byId("window"), `the last ${formatDuration(traceWindowMillis(parseMillis(state.beat.interval)))}; `
    + `unreachable after ${formatDuration(parseMillis(state.beat.timeout))}${byLink}`);
}

function showHeadline() {
  const {level, alerts = [], title, notes = []} = state.headline;
  // Notify screen readers only when the state changes. The title may contain an age, which would
  // otherwise be announced on every update.
  const summary = JSON.stringify([level, (state.view.groups ?? []).map(
    (g) => [g.name, g.state, g.availability.state, g.availability.node, g.availability.outage])]);
  if (summary !== announcedSummary) {
    announcedSummary = summary;
    setText(byId("announcer"), title);
  }
  setAttributes(byId("headline"), {class: `headline ${level}`});
  setText(byId("sign"), SIGNS[level]);
  // Leave the digits out of the key, so that a line keeps its element while an age in it changes.
  const createItem = (line) => html("li", {"data-key": line.replace(/\d/g, "")}, line);
  patchChildren(byId("alerts"), alerts.map(createItem));
  setText(byId("title"), title);
  patchChildren(byId("notes"), notes.map(createItem));
}

function drawDiagrams() {
  if (!state) return;
  picture.draw(byId("picture"), state, selection, selectItem);
  const shownRange = range ?? timeline.shortestCoveringRange(state.timeline, RANGES_SECONDS);
  for (const input of byId("ranges").querySelectorAll("input")) {
    input.checked = Number(input.value) === shownRange;
  }
  timeline.draw(byId("timeline"), state, now(), shownRange, selection, selectItem);
}

/**
 * Shows the group, node or handover that the user has chosen in the detail panel. If the user has
 * chosen it by keyboard, the focus follows.
 */
async function selectItem(item, event) {
  previousFocus = event.currentTarget;
  selection = item;
  drawDiagrams();
  if (event instanceof KeyboardEvent) byId("why").focus({preventScroll: true});
  await refreshPanel();
  byId("why").scrollIntoView({block: "nearest", behavior: "smooth"});
  setText(byId("announcer"), `${byId("why-title").innerText} ${byId("answer").querySelector("p")?.innerText ?? ""}`);
}

async function refreshPanel() {
  const requested = selection;
  const request = ++panelRequests;
  const content = requested && await loadPanelContent(requested);
  // Drop an answer that a later one has overtaken.
  if (content && requested === selection && request > shownPanelRequest) {
    shownPanelRequest = request;
    setText(byId("why-title"), content.title);
    patchChildren(byId("answer"), content.body);
  }
}

async function loadPanelContent(item) {
  if (item.kind === "node") return panel.renderNode(item.name, state, now());
  if (item.kind === "handover") {
    const described = (state.handovers ?? []).find((t) => t.handover.entry === item.entry);
    return described && panel.renderHandover(described, now());
  }
  try {
    return panel.renderGroup(await fetchJson(`explain/${encodeURIComponent(item.name)}`), state);
  } catch (error) {
    return panel.renderUnexplainedGroup(item.name, error.message, state);
  }
}

function showConnectionHealth({live, quiet, why}) {
  setAttributes(byId("live"), {class: `live ${live ? "on" : why ? "off" : ""}`});
  setText(byId("age"), live ? "live" : why ? `not live for ${formatDuration(Math.round(quiet / 1000) * 1000)}` : "connecting");
  beatTraces.live = live;
  if (live !== isLive) {
    isLive = live;
    drawDiagrams();
  }
  showLiveness(why, state && {
    at: now(), name: state.view.cluster, verdict: `${SIGNS[state.headline.level]} ${state.view.cluster}`,
  });
}

byId("all").hidden = !location.pathname.includes("/cluster/");
byId("find").addEventListener("input", () => state && showJournal(state, now()));
byId("ranges").addEventListener("change", (event) => {
  range = Number(event.target.value);
  drawDiagrams();
});
new ResizeObserver(() => drawDiagrams()).observe(document.querySelector(".pictures"));
setInterval(drawDiagrams, 2000);

document.addEventListener("keydown", (event) => {
  const typing = event.target === byId("find");
  if (event.key === "/" && !typing) {
    event.preventDefault();
    byId("find").focus();
  } else if (event.key === "Escape" && typing) {
    event.preventDefault(); // Keep the search, because the focus goes to its results.
    byId("news-list").focus();
  } else if (event.key === "Escape") {
    previousFocus?.focus();
  } else if (event.key.startsWith("Arrow")) {
    moveFocusByArrowKey(event);
  }
});

/** Moves the focus to the previous or next item of a diagram, depending on the arrow key. */
function moveFocusByArrowKey(event) {
  const root = event.target.closest?.("svg");
  if (!root || !event.target.matches("[role=button]")) return;
  const all = [...root.querySelectorAll("[role=button]")];
  const back = event.key === "ArrowLeft" || event.key === "ArrowUp";
  const next = all[all.indexOf(event.target) + (back ? -1 : 1)];
  if (next) {
    event.preventDefault();
    next.focus();
  }
}

