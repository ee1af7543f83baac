/** The tables that show the same data as the diagrams. */

import {byId, html, patchChildren, setAttributes, setText} from "./dom.js";
import {formatDuration, formatTimestamp, parseMillis, parseTime} from "./format.js";
import {createReportLink} from "./panel.js";
import {describeAvailability, describeLinks, describePresence, describeService} from "./words.js";

export function showTables({view: {groups = [], addresses = [], nodes = []}, handovers = []}, now) {
  const groupNameOf = (name) => groups.find((g) => (g.resources ?? []).includes(name))?.name ?? "";
  patchChildren(byId("resources"), [
    ...groups.map((g) => [g.name, "group", "", `${describeAvailability(g.availability)}; ${g.state}${g.owner ? ` on ${g.owner}` : ""}`]),
    ...addresses.map((a) => [a.name, a.description, groupNameOf(a.name), a.place]),
    ...groups.flatMap((g) => (g.services ?? []).map((s) => [s.name, s.description, g.name, `${s.node}: ${describeService(s)}`])),
  ].map((cells) => createRow(cells[0], cells)));
  patchChildren(byId("nodes"), nodes.map((n) => createRow(n.name, [
    n.name, describePresence(n)
      + Object.entries(n.follows ?? {}).map(([group, result]) => `, ${result.replace("-", " ")} of ${group}`).join("")
      + describeLinks(n).map((link) => `; link to ${link}`).join(""),
    Object.entries(n.attributes ?? {}).map(([k, v]) => `${k}: ${v}`).join(", ")])));
  patchChildren(byId("handovers"), handovers.map(({handover, text: words}) => {
    const formatPhase = (iso) => handover.course ? formatDuration(parseMillis(iso)) : "";
    const link = createReportLink(handover);
    setAttributes(link, {class: null, "aria-label": `Save the report: ${words}`});
    setText(link, "save");
    return createRow(handover.entry, [formatTimestamp(parseTime(handover.begun), now), words,
      formatPhase(handover.course?.detect), formatPhase(handover.course?.move), formatPhase(handover.course?.total), link]);
  }));
}

const createRow = (key, cells) => html("tr", {"data-key": key}, ...cells.map((cell) => html("td", {}, cell)));
