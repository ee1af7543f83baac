/** Routes server events to the diagrams, texts and panel. */

import {SIGNS, at, byId, clock, html, keyed, millis, rows, set, span, stamp, text} from "./dom.js";
import {connect} from "./feed.js";
import * as panel from "./panel.js";
import * as picture from "./picture.js";
import {BeatTraces, shown} from "./traces.js";
import * as timeline from "./timeline.js";

const RANGES = [600, 3600, 21_600, 86_400];
const LOUD = new Set(["owner-changed", "held", "group-stopped", "group-partially-active"]);
const BAD = new Set(["node-unreachable", "resource-failed", "group-stopped", "group-partially-active", "start-failed", "address-move-refused", "held"]);
const GOOD = new Set(["owner-changed", "node-returned", "hold-ended", "resource-recovered"]);

const beatTraces = new BeatTraces(byId("traces"));
let state = null;
let chosen = null;
let range = null;
let cameFrom = null;
let announced = null;

connect({
  state: (next) => {
    const first = state === null;
    state = next;
    beatTraces.beat = {interval: millis(state.beat.interval), timeout: millis(state.beat.timeout)};
    showAll();
    if (first) begin();
    else explainAgain();
  },
  beats: (beats) => beatTraces.add(beats),
  health: showHealth,
});

function begin() {
  const worst = (state.view.groups ?? []).find((g) => g.availability.state !== "served") ?? state.view.groups?.[0];
  if (worst) choose({kind: "group", name: worst.name}, false);
}

function showAll() {
  showHeadline();
  draw();
  showTables();
  showNews();
  text(byId("cluster"), state.view.cluster);
  text(byId("where"), state.where);
  const byLink = state.beat.link ? `, or ${span(2 * millis(state.beat.link.timeout))} with the peer link up` : "";
  text(byId("window"), `the last ${span(shown(millis(state.beat.interval)))}; unreachable after ${span(millis(state.beat.timeout))}${byLink}`);
  byId("cut").hidden = !state.cut;
}

function showHeadline() {
  const {level, alerts, title, notes} = state.headline;
  // Only a change of state is announced, not a growing age in the title.
  const summary = JSON.stringify([level, (state.view.groups ?? []).map(
    (g) => [g.name, g.state, g.availability.state, g.availability.node, g.availability.outage])]);
  if (summary !== announced) {
    announced = summary;
    text(byId("announcer"), title);
  }
  set(byId("headline"), {class: `headline ${level}`});
  text(byId("sign"), SIGNS[level]);
  keyed(byId("alerts"), alerts ?? [], (alert) => alert, (alert) => html("li", {}, alert), () => {});
  text(byId("title"), title);
  keyed(byId("notes"), notes ?? [], (note) => note, (note) => html("li", {}, note), () => {});
  document.title = `${SIGNS[level]} ${state.view.cluster} · handoff`;
}

function draw() {
  if (!state) return;
  picture.draw(byId("picture"), state.view, chosen, choose);
  const reach = range ?? timeline.fitting(state.timeline, RANGES);
  for (const input of byId("ranges").querySelectorAll("input")) {
    input.checked = Number(input.value) === reach;
  }
  timeline.draw(byId("timeline"), state, beatTraces.now(), reach, chosen,
    (handover) => choose({kind: "handover", entry: handover.entry}));
  keyed(byId("legend"), ["failover", "switchover", "unreachable", "unknown", "failed"], (k) => k, legend, () => {});
}

function legend(kind) {
  const words = {failover: "failover", switchover: "start or switchover", unreachable: "unreachable, or not served", unknown: "not known", failed: "a service failed"};
  return html("li", {}, html("i", {class: kind}, kind === "failed" ? "×" : ""), words[kind]);
}

function showTables() {
  const {view} = state;
  const inGroup = (name) => (view.groups ?? []).find((g) => (g.resources ?? []).includes(name))?.name ?? "";
  rows(byId("resources"), [
    ...(view.groups ?? []).map((g) => [g.name, "group", "", `${picture.AVAILABILITY[g.availability.state]}; ` + g.state + (g.owner ? ` on ${g.owner}` : "")]),
    ...(view.addresses ?? []).map((a) => [a.name, a.description, inGroup(a.name), a.place]),
    ...(view.groups ?? []).flatMap((g) => (g.services ?? []).map((s) =>
      [s.name, s.description, g.name, `${s.state} on ${s.node}` + (s.failCount ? `, failed ${picture.count(s)}` : "")])),
  ]);
  rows(byId("nodes"), (view.nodes ?? []).map((n) => [
    n.name, picture.PRESENCE[n.presence] + (n.standby ? ", standby" : "")
      + Object.entries(n.follows ?? {}).map(([group, result]) => `, ${result.replace("-", " ")} of ${group}`).join("")
      + picture.links(n).map((link) => `; link to ${link}`).join(""),
    Object.entries(n.attributes ?? {}).map(([k, v]) => `${k}: ${v}`).join(", ")]));
  rows(byId("handovers"), (state.handovers ?? []).map(({handover, text: words}) => {
    const time = (iso) => handover.course ? span(millis(iso)) : "";
    const link = panel.report(handover);
    set(link, {class: null, "aria-label": `Save the report: ${words}`});
    text(link, "save");
    return [stamp(at(handover.begun), beatTraces.now()), words, time(handover.course?.detect), time(handover.course?.move), time(handover.course?.total), link];
  }));
}

function showNews() {
  const wanted = byId("find").value.trim().toLowerCase();
  const lines = (state.journal ?? []).filter((line) => line.text.toLowerCase().includes(wanted));
  keyed(byId("news"), lines, (line) => `${line.number}-${line.at}`, (line) => {
    const classes = [LOUD.has(line.event) && "loud", BAD.has(line.event) && "bad", GOOD.has(line.event) && "good"];
    return html("li", {class: classes.filter(Boolean).join(" ")},
      html("time", {datetime: line.at, title: line.at}, stamp(at(line.at), beatTraces.now())), html("i"), html("span", {}, line.text));
  }, () => {});
}

/** Shows an item in the panel. Only a user action moves the focus. */
async function choose(what, byHand = true) {
  if (byHand) cameFrom = document.activeElement;
  chosen = what;
  draw();
  await explainAgain();
  if (byHand) {
    byId("why").scrollIntoView({block: "nearest", behavior: "smooth"});
    const answer = byId("answer").firstElementChild;
    text(byId("announcer"), `${byId("why-title").innerText} ${answer?.innerText ?? ""}`);
  }
}

async function explainAgain() {
  const asked = chosen;
  const said = asked && await explanation(asked);
  if (said && asked === chosen) {
    text(byId("why-title"), said.title);
    byId("answer").replaceChildren(...said.body);
  }
}

async function explanation(what) {
  if (what.kind === "node") return panel.node(what.name, state, beatTraces.now());
  if (what.kind === "handover") {
    const told = (state.handovers ?? []).find((t) => t.handover.entry === what.entry);
    return told && panel.handover(told, beatTraces.now());
  }
  try {
    const reply = await fetch(`explain/${encodeURIComponent(what.name)}`);
    if (!reply.ok) throw new Error(await reply.text());
    return panel.group(await reply.json(), state);
  } catch (error) {
    return {title: `Why is ${what.name} where it is?`, body: [html("p", {}, `No explanation available: ${error.message}`)]};
  }
}

function showHealth({live, quiet, why}) {
  set(byId("live"), {class: `live ${live ? "on" : why ? "off" : ""}`});
  text(byId("age"), live ? "live" : why ? `not live for ${span(Math.round(quiet / 1000) * 1000)}` : "connecting");
  beatTraces.live = why === null;
  document.body.classList.toggle("stale", why !== null);
  const note = byId("stale");
  note.hidden = why === null;
  if (why !== null) {
    text(note, state ? `Not live: ${why}. Showing the state at ${clock(at(state.view.at))}.` : `Nothing can be shown: ${why}.`);
  }
}

byId("all").hidden = !location.pathname.includes("/cluster/");
text(byId("zone"), Intl.DateTimeFormat().resolvedOptions().timeZone);
byId("find").addEventListener("input", () => state && showNews());
byId("ranges").addEventListener("change", (event) => {
  range = Number(event.target.value);
  draw();
});
new ResizeObserver(() => draw()).observe(document.querySelector(".pictures"));
setInterval(draw, 2000);

document.addEventListener("keydown", (event) => {
  const typing = event.target instanceof HTMLInputElement && event.target.type === "search";
  if (event.key === "/" && !typing) {
    event.preventDefault();
    byId("find").focus();
  } else if (event.key === "Escape" && !typing) {
    cameFrom?.focus?.();
  } else if (event.key.startsWith("Arrow")) {
    step(event);
  }
});

/** Arrow keys move between the items of a diagram. */
function step(event) {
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

