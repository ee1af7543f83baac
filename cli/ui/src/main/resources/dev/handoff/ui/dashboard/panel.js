/** The detail panel for a group, node or handover. */

import {formatAge, formatDuration, formatTime, formatTimestamp, html, parseMillis, parseTime} from "./dom.js";
import {INFINITY, PRESENCE, describeLinks, formatFailCount} from "./picture.js";

// The kinds of runtime constraints that an operator creates. The controller creates all other kinds.
const MANUAL_KINDS = new Set(["prefer", "move", "away", "ban"]);

const createParagraphs = (lines) => (lines ?? []).map((line) => html("p", {}, line));

const createTitledList = (title, lines) => (lines ?? []).length === 0 ? []
  : [html("h3", {}, title), html("ul", {}, ...lines.map((line) => html("li", {}, line)))];

const createFactList = (pairs) => html("dl", {class: "facts"},
  ...pairs.filter(([, value]) => value != null)
    .flatMap(([name, value]) => [html("dt", {}, name), html("dd", {}, value)]));

const formatScore = (score) => score === INFINITY ? "INFINITY" : score === -INFINITY ? "-INFINITY" : String(score);

const describeMember = ({state, detail}) => state === "in-service" ? detail : `${state}: ${detail}`;

export const createReportLink = (handover) => html("a", {
  class: "button", download: "",
  href: `report?group=${encodeURIComponent(handover.group)}&epoch=${handover.epoch}`,
}, "Save the report");

/** Returns the panel's title and body for a group, from the explanation that `handoff explain` also shows. */
export function renderGroup(answer, state) {
  const lastFailover = (state.handovers ?? []).find((described) => described.handover.group === answer.group && described.failover);
  return {
    title: answer.owner ? `Why is ${answer.group} on ${answer.owner}?` : `Why is ${answer.group} stopped?`,
    body: [
      ...createParagraphs(answer.why),
      ...createTitledList("Why not elsewhere", answer.whyNotElsewhere),
      ...createTitledList(answer.target ? "What would move it" : "What would start it", answer.moveTriggers),
      html("details", {}, html("summary", {}, "Node scores"),
        ...(answer.scores ?? []).map((line) => html("div", {class: "score"},
          html("b", {}, line.node), html("b", {}, formatScore(line.score)),
          html("small", {}, [...(line.terms ?? []), line.verdict].join(" · "))))),
      ...(lastFailover
        ? [html("h3", {}, "Last failover"), html("p", {}, lastFailover.text), createReportLink(lastFailover.handover)] : []),
    ],
  };
}

export function renderNode(name, state, now) {
  const found = (state.view.nodes ?? []).find((n) => n.name === name);
  if (!found) {
    return {title: name, body: [html("p", {}, "It is not in the spec any more.")]};
  }
  const services = (state.view.groups ?? []).flatMap((g) =>
    (g.services ?? []).filter((s) => s.node === name).map((s) => ({...s, group: g.name})));
  const describeConstraints = (manual) => (state.view.runtimeConstraints ?? [])
    .filter((c) => c.node === name && MANUAL_KINDS.has(c.kind) === manual)
    .map((c) => `${c.kind} of ${c.group}${c.until ? `, until ${formatTime(parseTime(c.until))}` : ""}; undo: ${c.undo}`);
  return {
    title: `${name} is ${PRESENCE[found.presence]}${found.standby ? ", on standby" : ""}${found.member ? `, ${describeMember(found.member)}` : ""}`,
    body: [
      createFactList(Object.entries(found.attributes ?? {})),
      ...createTitledList("Groups that follow a primary", Object.entries(found.follows ?? {}).map(([group, result]) => `${group}: ${result.replace("-", " ")}`)),
      ...createTitledList("Peer link", describeLinks(found)),
      ...createTitledList("Services", services.map((s) =>
        `${s.name} (${s.group}): ${s.state}` + (s.failCount ? `, failed ${formatFailCount(s)}` : "")
        + (s.lastFailure ? `, last ${formatAge(now - parseTime(s.lastFailure))}` : "")
        + (s.lastDetail ? `: ${s.lastDetail}` : s.detail ? `: ${s.detail}` : ""))),
      ...createTitledList("Manual moves and bans", describeConstraints(true)),
      ...createTitledList("Marks after failures", describeConstraints(false)),
      ...(found.standby ? [html("p", {}, html("code", {}, `handoff online ${name}`), " ends standby.")] : []),
    ],
  };
}

const OUTCOME = {
  "under-way": "under way", moved: "served again", stopped: "the group is stopped",
  incomplete: "started only in part, not served", "start-failed": "did not start there", overtaken: "superseded by a newer handover",
};

export function renderHandover({handover, text: words, failover}, now) {
  const course = handover.course;
  const formatPhase = (iso) => course ? formatDuration(parseMillis(iso)) : null;
  return {
    title: failover ? `Failover of ${handover.group}` : `Handover of ${handover.group}`,
    body: [
      html("p", {}, words),
      createFactList([
        ["When", `${formatTimestamp(parseTime(handover.begun), now)}, ${formatAge(now - parseTime(handover.begun))}`],
        ["From, to", `${handover.from ?? "nobody"} → ${handover.to ?? "nobody"}`],
        ["Outcome", OUTCOME[handover.outcome]],
        ["Detected after", formatPhase(course?.detect)],
        ["Address moved in", (handover.addresses ?? []).length ? formatPhase(course?.move) : null],
        ["Served after, in total", formatPhase(course?.total)],
        ["Epoch", handover.epoch],
      ]),
      createReportLink(handover),
    ],
  };
}
