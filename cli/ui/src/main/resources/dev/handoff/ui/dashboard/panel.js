/** The detail panel for a group, node or handover. */

import {html} from "./dom.js";
import {formatAge, formatDuration, formatTimestamp, parseMillis, parseTime} from "./format.js";
import {INFINITY, describeLinks, describePresence, describeService} from "./words.js";

// Each part of the panel has a key, so that an update finds it again when other parts come and go.
const createSection = (key, ...children) => html("div", {"data-key": key}, ...children);

const createParagraphs = (lines = []) => createSection("summary", ...lines.map((line) => html("p", {}, line)));

const createTitledList = (title, lines = []) => lines.length === 0 ? []
  : [createSection(title, html("h3", {}, title), html("ul", {}, ...lines.map((line) => html("li", {}, line))))];

const createFactList = (pairs) => html("dl", {class: "facts"},
  ...pairs.filter(([, value]) => value != null)
    .flatMap(([name, value]) => [html("dt", {}, name), html("dd", {}, String(value))]));

const formatScore = (score) => score === INFINITY ? "INFINITY" : score === -INFINITY ? "-INFINITY" : String(score);

const describeMember = ({state, detail}) => state === "in-service" ? detail : `${state}: ${detail}`;

export const createReportLink = (handover) => html("a", {
  class: "button", download: "",
  href: `report?group=${encodeURIComponent(handover.group)}&epoch=${handover.epoch}`,
}, "Save the report");

/** Returns the panel's title and body for a group, from the explanation that `handoff explain` also shows. */
export function renderGroup(answer, state) {
  return {
    title: answer.owner ? `Why is ${answer.group} on ${answer.owner}?` : `Why is ${answer.group} stopped?`,
    body: [
      createParagraphs(answer.why),
      ...createTitledList("Why not elsewhere", answer.whyNotElsewhere),
      ...createTitledList(answer.target ? "What would move it" : "What would start it", answer.moveTriggers),
      html("details", {}, html("summary", {}, "Node scores"),
        ...(answer.scores ?? []).map((line) => html("div", {class: "score"},
          html("b", {}, line.node), html("b", {}, formatScore(line.score)),
          html("small", {}, [...(line.terms ?? []), line.verdict].join(" · "))))),
      ...createLastFailover(answer.group, state),
    ],
  };
}

/** Returns the panel's title and body for a group whose explanation could not be read. */
export const renderUnexplainedGroup = (group, why, state) => ({
  title: `Why is ${group} where it is?`,
  body: [createParagraphs([`The explanation cannot be read: ${why}.`]), ...createLastFailover(group, state)],
});

function createLastFailover(group, {handovers = []}) {
  const last = handovers.find((described) => described.handover.group === group && described.failover);
  return last ? [createSection("last-failover", html("h3", {}, "Last failover"), html("p", {}, last.text), createReportLink(last.handover))] : [];
}

export function renderNode(name, state, now) {
  const found = (state.view.nodes ?? []).find((n) => n.name === name);
  if (!found) {
    return {title: name, body: [html("p", {}, "It is not in the spec any more.")]};
  }
  const services = (state.view.groups ?? []).flatMap((g) =>
    (g.services ?? []).filter((s) => s.node === name).map((s) => ({...s, group: g.name})));
  const describeConstraints = (failure) => (state.constraints ?? [])
    .filter((c) => c.node === name && c.failure === failure).map((c) => c.text);
  return {
    title: `${name} is ${describePresence(found)}${found.member ? `, ${describeMember(found.member)}` : ""}`,
    body: [
      createParagraphs(found.poweredOff ? [state.powerOffs[name]] : []),
      createFactList(Object.entries(found.attributes ?? {})),
      ...createTitledList("Groups that follow a primary", Object.entries(found.follows ?? {}).map(([group, result]) => `${group}: ${result.replace("-", " ")}`)),
      ...createTitledList("Peer link", describeLinks(found)),
      ...createTitledList("Services", services.map((s) =>
        `${s.name} (${s.group}): ${describeService(s)}`
        + (s.lastFailure ? `, last ${formatAge(now - parseTime(s.lastFailure))}` : "")
        + (s.lastDetail ? `: ${s.lastDetail}` : s.detail ? `: ${s.detail}` : ""))),
      ...createTitledList("Manual moves and bans", describeConstraints(false)),
      ...createTitledList("Marks after failures", describeConstraints(true)),
      ...(found.standby ? [html("p", {}, html("code", {}, `handoff online ${name}`), " ends standby.")] : []),
    ],
  };
}

const OUTCOME = {
  "under-way": "under way", moved: "served again", stopped: "the group is stopped",
  incomplete: "started only in part, not served", "start-failed": "did not start there", overtaken: "superseded by a newer handover",
};

export function renderHandover({handover, text: words, failover, downtime}, now) {
  const course = handover.course;
  const formatPhase = (iso) => course ? formatDuration(parseMillis(iso)) : null;
  return {
    title: failover ? `Failover of ${handover.group}` : `Handover of ${handover.group}`,
    body: [
      html("p", {}, words),
      createFactList([
        ["When", `${formatTimestamp(parseTime(handover.begun), now)} UTC, ${formatAge(now - parseTime(handover.begun))}`],
        ["From, to", `${handover.from ?? "nobody"} → ${handover.to ?? "nobody"}`],
        ["Outcome", OUTCOME[handover.outcome]],
        ["Detected after", formatPhase(course?.detect)],
        ["Address moved in", (handover.addresses ?? []).length ? formatPhase(course?.move) : null],
        ["Downtime", downtime],
        ["Epoch", handover.epoch],
      ]),
      createReportLink(handover),
    ],
  };
}
