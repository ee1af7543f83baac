/**
 * Draws up to a day of history as lanes that show where groups were served, their outages, when
 * nodes were unreachable, and a pin for each handover.
 */

import {makeButton, setAttributes, setText, svg, syncChildren} from "./dom.js";
import {formatHourMinute, formatTime, parseTime} from "./format.js";
import {shortenNames} from "./labels.js";

const MIN_LABEL_WIDTH = 72;
const RIGHT_MARGIN = 13;
const LANE_HEIGHTS = {group: 30, node: 14, cluster: 14};
const LANE_GAP = 9;
const MIN_SPAN_WIDTH = 3;
/** The side of a pin's touch target. WCAG 2.5.8 asks for 24 pixels. */
const PIN_SIZE = 26;
const SPAN_LABELS = {down: "outage", planned: "planned outage", unknown: "not known"};
const AXIS_HEIGHT = 26;
const TICK_INTERVALS = [60, 120, 300, 900, 1800, 3600, 7200, 10_800, 21_600].map((s) => s * 1000);

/**
 * Returns the shortest of the ranges, in seconds, that covers all events, or the longest range if
 * none does.
 */
export function shortestCoveringRange(timeline, ranges) {
  const now = parseTime(timeline.to);
  const moments = timeline.lanes.flatMap((lane) => [
    ...(lane.marks ?? []).map((m) => parseTime(m.at)),
    ...(lane.spans ?? []).map((s) => parseTime(s.from)),
  ]).filter((moment) => moment > parseTime(timeline.from));
  const oldest = Math.min(now, ...moments);
  return ranges.find((range) => range * 1000 >= (now - oldest) * 1.02) ?? ranges.at(-1);
}

/** Returns the positions of the lanes and axis ticks for the given width. */
function computeLayout(state, now, range, width) {
  const from = now - range * 1000;
  const names = state.timeline.lanes.map((lane) => lane.name);
  const left = Math.max(MIN_LABEL_WIDTH, Math.min(width / 3, 200, 12 + 9 * Math.max(...names.map((name) => name.length))));
  const right = width - RIGHT_MARGIN;
  const x = (moment) => left + ((Math.max(from, Math.min(now, moment)) - from) / (now - from)) * (right - left);
  const colours = new Map((state.view.nodes ?? []).map((n, i) => [n.name, `n${i % 6}`]));
  const labelsByKind = new Map([...Map.groupBy(state.timeline.lanes, (lane) => lane.kind)]
    .map(([kind, lanes]) => [kind, shortenNames(lanes.map((lane) => lane.name), left - 8, kind === "group" ? 15.5 : 13)]));
  let y = AXIS_HEIGHT;
  const lanes = state.timeline.lanes.map((lane) => {
    const height = LANE_HEIGHTS[lane.kind];
    const handovers = lane.kind !== "group" ? [] : (state.handovers ?? [])
      .filter(({handover}) => handover.group === lane.name && parseTime(handover.begun) > from)
      .map((described) => ({...described, x: x(parseTime(described.handover.begun))}));
    y += handovers.length ? PIN_SIZE : 0;
    const placed = {
      key: `${lane.kind}-${lane.name}`, name: lane.name, label: labelsByKind.get(lane.kind).get(lane.name), kind: lane.kind, y, height,
      spans: (lane.spans ?? []).filter((s) => !s.to || parseTime(s.to) > from).map((s) => {
        const begin = x(parseTime(s.from));
        const end = x(s.to ? parseTime(s.to) : now);
        return {...s, x: begin, width: Math.max(MIN_SPAN_WIDTH, end - begin), colour: colours.get(s.node) ?? ""};
      }),
      marks: (lane.marks ?? []).filter((m) => parseTime(m.at) > from).map((m) => ({...m, x: x(parseTime(m.at))})),
      handovers: spreadPins(handovers, left, right).reverse(),
    };
    y += height + LANE_GAP;
    return placed;
  });
  const step = TICK_INTERVALS.find((s) => (range * 1000) / s <= Math.max(3, (right - left) / 90)) ?? TICK_INTERVALS.at(-1);
  const ticks = [];
  for (let moment = Math.ceil(from / step) * step; moment <= now; moment += step) {
    ticks.push({moment, x: x(moment)});
  }
  return {lanes, ticks, height: y, left, right};
}

/**
 * Gives each handover the position `pinX` of its pin, so that pins of handovers in quick succession
 * do not cover each other. The handovers must be ordered newest first.
 */
function spreadPins(handovers, left, right) {
  const pitch = Math.min(PIN_SIZE, (right - left) / Math.max(1, handovers.length - 1));
  let limit = right;
  return handovers.map((described, i) => {
    const pinX = Math.max(left + pitch * (handovers.length - 1 - i), Math.min(described.x, limit));
    limit = pinX - pitch;
    return {...described, pinX, pitch};
  });
}

/** Draws the timeline. Calls `onSelect` with the {kind, entry} of a clicked handover, and the event. */
export function draw(root, state, now, range, selection, onSelect) {
  const width = Math.max(280, root.clientWidth || 640);
  const placed = computeLayout(state, now, range, width);
  setAttributes(root, {viewBox: `0 0 ${width} ${placed.height}`, height: placed.height});
  if (!root.firstElementChild) {
    root.append(svg("g", {class: "axis", "aria-hidden": "true"}), svg("g"));
  }
  const [axis, lanes] = root.children;
  syncChildren(axis, placed.ticks, (t) => t.moment,
    () => svg("g", {}, svg("line"), svg("text", {class: "soft small", "text-anchor": "middle", y: 11})),
    (g, t) => {
      setAttributes(g.children[0], {x1: t.x, x2: t.x, y1: 17, y2: placed.height});
      const labelFits = t.x > placed.left + 14 && t.x < placed.right - 10;
      setAttributes(g.children[1], {x: t.x});
      setText(g.children[1], labelFits ? formatHourMinute(t.moment) : "");
    });
  syncChildren(lanes, placed.lanes, (l) => l.key, createLane, (g, lane) => drawLane(g, lane, selection, onSelect));
}

function createLane(lane) {
  return svg("g", {class: `lane ${lane.kind}`},
    svg("g", {}, svg("text", {class: lane.kind === "group" ? "name" : "soft"}), svg("title", {}, lane.name)),
    svg("g", {"aria-hidden": "true"}), svg("g", {"aria-hidden": "true"}), svg("g", {"aria-hidden": "true"}), svg("g"));
}

function drawLane(g, lane, selection, onSelect) {
  const [label, spans, marks, stems, handovers] = g.children;
  const middle = lane.y + lane.height / 2;
  setText(setAttributes(label.firstChild, {x: 0, y: middle + 4.5}), lane.label);
  syncChildren(spans, lane.spans, (s) => s.from + s.what, createSpan, (e, s) => drawSpan(e, s, lane));
  syncChildren(marks, lane.marks, (m) => m.entry, createMark,
    (e, m) => drawMark(e, m, lane.kind === "group" ? lane.y + 22 : middle));
  syncChildren(handovers, lane.handovers, (h) => h.handover.entry,
    (h) => createPin(h.handover, onSelect), (e, h) => drawPin(e, h, lane, selection));
  syncChildren(stems, lane.handovers, (h) => h.handover.entry, () => svg("path", {class: "stem"}),
    (e, h) => setAttributes(e, {d: `M${h.pinX} ${lane.y - PIN_SIZE / 2}V${lane.y - 6}L${h.x} ${lane.y}`}));
}

function createSpan() {
  return svg("g", {}, svg("rect", {class: "bar", rx: 2}), svg("text", {class: "small"}), svg("title"));
}

function drawSpan(element, span, lane) {
  setAttributes(element, {class: `span ${span.what} ${span.colour}`});
  const [bar, label, title] = element.children;
  setAttributes(bar, {x: span.x, y: lane.y, width: span.width, height: lane.height});
  setAttributes(label, {x: span.x + 6, y: lane.y + 14});
  const words = lane.kind !== "group" ? "" : span.node ?? SPAN_LABELS[span.what] ?? "served";
  setText(label, span.width > words.length * 7 + 12 ? words : "");
  setText(title, `${span.text}, since ${formatTime(parseTime(span.from))}`);
}

function createMark(mark) {
  const bad = ["resource-failed", "start-failed", "address-move-refused"].includes(mark.what);
  return svg("g", {},
    svg("title"), svg("circle", bad ? {class: "mark-ground", r: 6} : {class: "mark-other", r: 3}),
    bad ? svg("path", {class: "mark-failure", d: "M-3 -3L3 3M3 -3L-3 3"}) : null);
}

function drawMark(element, mark, middle) {
  setAttributes(element, {transform: `translate(${mark.x.toFixed(1)} ${middle})`});
  setText(element.firstChild, `${formatTime(parseTime(mark.at))} ${mark.text}`);
}

function createPin({entry}, onSelect) {
  return makeButton(svg("g", {}, svg("rect", {class: "target"}), svg("circle", {class: "frame", r: 7}), svg("title")),
    (event) => onSelect({kind: "handover", entry}, event));
}

function drawPin(element, {handover, failover, text: words, pinX, pitch}, lane, selection) {
  const isSelected = selection?.kind === "handover" && selection.entry === handover.entry;
  setAttributes(element, {
    class: `handover ${failover ? "" : "switchover"} ${isSelected ? "chosen" : ""}`,
    transform: `translate(${pinX.toFixed(1)} ${lane.y - PIN_SIZE / 2 - 2})`,
    "aria-pressed": isSelected,
    "aria-label": `${formatTime(parseTime(handover.begun))} ${words}`,
  });
  setAttributes(element.children[0], {x: -pitch / 2, y: -PIN_SIZE / 2, width: pitch, height: PIN_SIZE});
  setText(element.lastChild, `${formatTime(parseTime(handover.begun))} ${words}`);
}
