/** The list of events, and its search. */

import {byId, html, setText, syncChildren} from "./dom.js";
import {formatTimestamp, parseTime} from "./format.js";

const MAJOR_EVENTS = new Set(["owner-changed", "held", "group-stopped", "group-partially-active"]);
const BAD_EVENTS = new Set(["node-unreachable", "node-powered-off", "resource-failed", "group-stopped", "group-partially-active", "start-failed", "address-move-refused", "held"]);
const GOOD_EVENTS = new Set(["owner-changed", "node-returned", "hold-ended", "resource-recovered"]);

/** Shows the events that contain every word of the search, and says how far back the list goes. */
export function showJournal({journal = [], cut}, now) {
  const words = byId("find").value.toLowerCase().match(/\S+/g) ?? [];
  const lines = journal.filter((line) => {
    const searched = `${line.text} ${line.event} ${line.keywords}`.toLowerCase();
    return words.every((word) => searched.includes(word));
  });
  syncChildren(byId("news"), lines, (line) => `${line.number}-${line.at}`, createLine,
    (item, line) => setText(item.firstElementChild, formatTimestamp(parseTime(line.at), now)));
  setText(byId("found"), words.length ? `${lines.length || "No"} ${lines.length === 1 ? "match" : "matches"}.`
    : lines.length ? "" : "No events.");
  setText(byId("cut"), cut
    ? `The list and the timeline have only the newest ${journal.length} events. For older ones, run 'handoff history --since 1d'.`
    : "The list covers the last day. For older events, run 'handoff history'.");
}

function createLine({at, event, text, critical}) {
  const classes = [critical && "critical", MAJOR_EVENTS.has(event) && "loud", BAD_EVENTS.has(event) && "bad", GOOD_EVENTS.has(event) && "good"];
  return html("li", {class: classes.filter(Boolean).join(" ")},
    html("time", {datetime: at, title: at}), html("i"), html("span", {}, text));
}
