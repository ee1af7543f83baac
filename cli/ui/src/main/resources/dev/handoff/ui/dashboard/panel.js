/** The detail panel for a group, node or handover. */

import {ago, at, clock, html, millis, span, stamp} from "./dom.js";
import {INFINITY, PRESENCE, count, links} from "./picture.js";

// The kinds of runtime constraints that an operator sets. The controller sets the others.
const MANUAL = new Set(["prefer", "move", "away", "ban"]);

const paragraphs = (lines) => (lines ?? []).map((line) => html("p", {}, line));

const list = (title, lines) => (lines ?? []).length === 0 ? []
  : [html("h3", {}, title), html("ul", {}, ...lines.map((line) => html("li", {}, line)))];

const facts = (pairs) => html("dl", {class: "facts"},
  ...pairs.filter(([, value]) => value != null)
    .flatMap(([name, value]) => [html("dt", {}, name), html("dd", {}, value)]));

const formatScore = (score) => score === INFINITY ? "INFINITY" : score === -INFINITY ? "-INFINITY" : String(score);

const describeMember = ({state, detail}) => state === "in-service" ? detail : `${state}: ${detail}`;

export const report = (handover) => html("a", {
  class: "button", download: "",
  href: `report?group=${encodeURIComponent(handover.group)}&epoch=${handover.epoch}`,
}, "Save the report");

/** The answer of `handoff explain`. */
export function group(answer, state) {
  const last = (state.handovers ?? []).find((told) => told.handover.group === answer.group && told.failover);
  return {
    title: answer.owner ? `Why is ${answer.group} on ${answer.owner}?` : `Why is ${answer.group} stopped?`,
    body: [
      ...paragraphs(answer.why),
      ...list("Why not elsewhere", answer.whyNotElsewhere),
      ...list(answer.target ? "What would move it" : "What would start it", answer.moveTriggers),
      html("details", {}, html("summary", {}, "Node scores"),
        ...(answer.scores ?? []).map((line) => html("div", {class: "score"},
          html("b", {}, line.node), html("b", {}, formatScore(line.score)),
          html("small", {}, [...(line.terms ?? []), line.verdict].join(" · "))))),
      ...(last ? [html("h3", {}, "Last failover"), html("p", {}, last.text), report(last.handover)] : []),
    ],
  };
}

export function node(name, state, now) {
  const found = (state.view.nodes ?? []).find((n) => n.name === name);
  if (!found) {
    return {title: name, body: [html("p", {}, "It is not in the spec any more.")]};
  }
  const services = (state.view.groups ?? []).flatMap((g) =>
    (g.services ?? []).filter((s) => s.node === name).map((s) => ({...s, group: g.name})));
  const constraints = (manual) => (state.view.runtimeConstraints ?? [])
    .filter((c) => c.node === name && MANUAL.has(c.kind) === manual)
    .map((c) => `${c.kind} of ${c.group}${c.until ? `, until ${clock(at(c.until))}` : ""}; undo: ${c.undo}`);
  return {
    title: `${name} is ${PRESENCE[found.presence]}${found.standby ? ", on standby" : ""}${found.member ? `, ${describeMember(found.member)}` : ""}`,
    body: [
      facts(Object.entries(found.attributes ?? {})),
      ...list("Groups that follow a primary", Object.entries(found.follows ?? {}).map(([group, result]) => `${group}: ${result.replace("-", " ")}`)),
      ...list("Peer link", links(found)),
      ...list("Services", services.map((s) =>
        `${s.name} (${s.group}): ${s.state}` + (s.failCount ? `, failed ${count(s)}` : "")
        + (s.lastFailure ? `, last ${ago(now - at(s.lastFailure))}` : "")
        + (s.lastDetail ? `: ${s.lastDetail}` : s.detail ? `: ${s.detail}` : ""))),
      ...list("Manual moves and bans", constraints(true)),
      ...list("Marks after failures", constraints(false)),
      ...(found.standby ? [html("p", {}, html("code", {}, `handoff online ${name}`), " ends standby.")] : []),
    ],
  };
}

const OUTCOME = {
  "under-way": "under way", moved: "served again", stopped: "the group is stopped",
  incomplete: "started only in part, not served", "start-failed": "did not start there", overtaken: "superseded by a newer handover",
};

export function handover({handover, text: words, failover}, now) {
  const course = handover.course;
  const time = (iso) => course ? span(millis(iso)) : null;
  return {
    title: failover ? `Failover of ${handover.group}` : `Handover of ${handover.group}`,
    body: [
      html("p", {}, words),
      facts([
        ["When", `${stamp(at(handover.begun), now)}, ${ago(now - at(handover.begun))}`],
        ["From, to", `${handover.from ?? "nobody"} → ${handover.to ?? "nobody"}`],
        ["Outcome", OUTCOME[handover.outcome]],
        ["Detected after", time(course?.detect)],
        ["Address moved in", (handover.addresses ?? []).length ? time(course?.move) : null],
        ["Served after, in total", time(course?.total)],
        ["Epoch", handover.epoch],
      ]),
      report(handover),
    ],
  };
}
