/** The page of one cluster. Updates the diagrams, tables and detail panel from the server's events. */

import {
  SIGNS, byId, formatDuration, formatTime, formatTimestamp, html, parseMillis, parseTime,
  setAttributes, setTableRows, setText, syncChildren,
} from "./dom.js";
import {connect} from "./feed.js";
import * as panel from "./panel.js";
import * as picture from "./picture.js";
import {BeatTraces, traceWindowMillis} from "./traces.js";
import * as timeline from "./timeline.js";

const RANGES_SECONDS = [600, 3600, 21_600, 86_400];
const MAJOR_EVENTS = new Set(["owner-changed", "held", "group-stopped", "group-partially-active"]);
const BAD_EVENTS = new Set(["node-unreachable", "resource-failed", "group-stopped", "group-partially-active", "start-failed", "address-move-refused", "held"]);
const GOOD_EVENTS = new Set(["owner-changed", "node-returned", "hold-ended", "resource-recovered"]);

const beatTraces = new BeatTraces(byId("traces"));
let state = null;
let selection = null;
let range = null;
let previousFocus = null;
let announcedSummary = null;

connect({
  state: (next) => {
    const first = state === null;
    state = next;
    beatTraces.beat = {interval: parseMillis(state.beat.interval), timeout: parseMillis(state.beat.timeout)};
    showAll();
    if (first) selectInitialGroup();
    else refreshPanel();
  },
  beats: (beats) => beatTraces.add(beats),
  health: showConnectionHealth,
});

function selectInitialGroup() {
  const worst = (state.view.groups ?? []).find((g) => g.availability.state !== "served") ?? state.view.groups?.[0];
  if (worst) selectItem({kind: "group", name: worst.name}, false);
}

function showAll() {
  showHeadline();
  drawDiagrams();
  showTables();
  showJournal();
  setText(byId("cluster"), state.view.cluster);
  setText(byId("where"), state.where);
  const byLink = state.beat.link ? `, or ${formatDuration(2 * parseMillis(state.beat.link.timeout))} with the peer link up` : "";
  setText(byId("window"), `the last ${formatDuration(traceWindowMillis(parseMillis(state.beat.interval)))}; `
    + `unreachable after ${formatDuration(parseMillis(state.beat.timeout))}${byLink}`);
  byId("cut").hidden = !state.cut;
}

function showHeadline() {
  const {level, alerts, title, notes} = state.headline;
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
  syncChildren(byId("alerts"), alerts ?? [], (alert) => alert, (alert) => html("li", {}, alert), () => {});
  setText(byId("title"), title);
  syncChildren(byId("notes"), notes ?? [], (note) => note, (note) => html("li", {}, note), () => {});
  document.title = `${SIGNS[level]} ${state.view.cluster} · handoff`;
}

function drawDiagrams() {
  if (!state) return;
  picture.draw(byId("picture"), state.view, selection, selectItem);
  const shownRange = range ?? timeline.shortestCoveringRange(state.timeline, RANGES_SECONDS);
  for (const input of byId("ranges").querySelectorAll("input")) {
    input.checked = Number(input.value) === shownRange;
  }
  timeline.draw(byId("timeline"), state, beatTraces.now(), shownRange, selection,
    (handover) => selectItem({kind: "handover", entry: handover.entry}));
  syncChildren(byId("legend"), ["failover", "switchover", "unreachable", "unknown", "failed"], (k) => k, createLegendItem, () => {});
}

function createLegendItem(kind) {
  const words = {failover: "failover", switchover: "start or switchover", unreachable: "unreachable, or not served", unknown: "not known", failed: "a service failed"};
  return html("li", {}, html("i", {class: kind}, kind === "failed" ? "×" : ""), words[kind]);
}

function showTables() {
  const {view} = state;
  const groupNameOf = (name) => (view.groups ?? []).find((g) => (g.resources ?? []).includes(name))?.name ?? "";
  setTableRows(byId("resources"), [
    ...(view.groups ?? []).map((g) => [g.name, "group", "", `${picture.AVAILABILITY[g.availability.state]}; ` + g.state + (g.owner ? ` on ${g.owner}` : "")]),
    ...(view.addresses ?? []).map((a) => [a.name, a.description, groupNameOf(a.name), a.place]),
    ...(view.groups ?? []).flatMap((g) => (g.services ?? []).map((s) =>
      [s.name, s.description, g.name, `${s.state} on ${s.node}` + (s.failCount ? `, failed ${picture.formatFailCount(s)}` : "")])),
  ]);
  setTableRows(byId("nodes"), (view.nodes ?? []).map((n) => [
    n.name, picture.PRESENCE[n.presence] + (n.standby ? ", standby" : "")
      + Object.entries(n.follows ?? {}).map(([group, result]) => `, ${result.replace("-", " ")} of ${group}`).join("")
      + picture.describeLinks(n).map((link) => `; link to ${link}`).join(""),
    Object.entries(n.attributes ?? {}).map(([k, v]) => `${k}: ${v}`).join(", ")]));
  setTableRows(byId("handovers"), (state.handovers ?? []).map(({handover, text: words}) => {
    const formatPhase = (iso) => handover.course ? formatDuration(parseMillis(iso)) : "";
    const link = panel.createReportLink(handover);
    setAttributes(link, {class: null, "aria-label": `Save the report: ${words}`});
    setText(link, "save");
    return [formatTimestamp(parseTime(handover.begun), beatTraces.now()), words,
      formatPhase(handover.course?.detect), formatPhase(handover.course?.move), formatPhase(handover.course?.total), link];
  }));
}

function showJournal() {
  const query = byId("find").value.trim().toLowerCase();
  const lines = (state.journal ?? []).filter((line) => line.text.toLowerCase().includes(query));
  syncChildren(byId("news"), lines, (line) => `${line.number}-${line.at}`, (line) => {
    const classes = [MAJOR_EVENTS.has(line.event) && "loud", BAD_EVENTS.has(line.event) && "bad", GOOD_EVENTS.has(line.event) && "good"];
    return html("li", {class: classes.filter(Boolean).join(" ")},
      html("time", {datetime: line.at, title: line.at}, formatTimestamp(parseTime(line.at), beatTraces.now())),
      html("i"), html("span", {}, line.text));
  }, () => {});
}

/**
 * Selects a group, node or handover, and shows it in the detail panel. After a user action, also
 * scrolls to the panel and announces it to screen readers.
 */
async function selectItem(item, isUserAction = true) {
  if (isUserAction) previousFocus = document.activeElement;
  selection = item;
  drawDiagrams();
  await refreshPanel();
  if (isUserAction) {
    byId("why").scrollIntoView({block: "nearest", behavior: "smooth"});
    const answer = byId("answer").firstElementChild;
    setText(byId("announcer"), `${byId("why-title").innerText} ${answer?.innerText ?? ""}`);
  }
}

async function refreshPanel() {
  const requested = selection;
  const content = requested && await loadPanelContent(requested);
  if (content && requested === selection) {
    setText(byId("why-title"), content.title);
    byId("answer").replaceChildren(...content.body);
  }
}

async function loadPanelContent(item) {
  if (item.kind === "node") return panel.renderNode(item.name, state, beatTraces.now());
  if (item.kind === "handover") {
    const described = (state.handovers ?? []).find((t) => t.handover.entry === item.entry);
    return described && panel.renderHandover(described, beatTraces.now());
  }
  try {
    const reply = await fetch(`explain/${encodeURIComponent(item.name)}`);
    if (!reply.ok) throw new Error(await reply.text());
    return panel.renderGroup(await reply.json(), state);
  } catch (error) {
    return {title: `Why is ${item.name} where it is?`, body: [html("p", {}, `No explanation available: ${error.message}`)]};
  }
}

function showConnectionHealth({live, quiet, why}) {
  setAttributes(byId("live"), {class: `live ${live ? "on" : why ? "off" : ""}`});
  setText(byId("age"), live ? "live" : why ? `not live for ${formatDuration(Math.round(quiet / 1000) * 1000)}` : "connecting");
  beatTraces.live = why === null;
  document.body.classList.toggle("stale", why !== null);
  const note = byId("stale");
  note.hidden = why === null;
  if (why !== null) {
    setText(note, state ? `Not live: ${why}. Showing the state at ${formatTime(parseTime(state.view.at))}.`
      : `Nothing can be shown: ${why}.`);
  }
}

byId("all").hidden = !location.pathname.includes("/cluster/");
setText(byId("zone"), Intl.DateTimeFormat().resolvedOptions().timeZone);
byId("find").addEventListener("input", () => state && showJournal());
byId("ranges").addEventListener("change", (event) => {
  range = Number(event.target.value);
  drawDiagrams();
});
new ResizeObserver(() => drawDiagrams()).observe(document.querySelector(".pictures"));
setInterval(drawDiagrams, 2000);

document.addEventListener("keydown", (event) => {
  const typing = event.target instanceof HTMLInputElement && event.target.type === "search";
  if (event.key === "/" && !typing) {
    event.preventDefault();
    byId("find").focus();
  } else if (event.key === "Escape" && !typing) {
    previousFocus?.focus?.();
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

