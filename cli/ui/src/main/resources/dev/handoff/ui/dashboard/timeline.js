/**
 * Draws up to a day of history as lanes that show where groups ran, when nodes were unreachable,
 * and handovers.
 */

import {
  formatHourMinute, formatTime, makeButton, parseTime, setAttributes, setText, svg, syncChildren,
  truncateToWidth,
} from "./dom.js";

const LABEL_WIDTH = 112;
const RIGHT_MARGIN = 10;
const LANE_HEIGHTS = {group: 30, node: 14, cluster: 14};
const LANE_GAP = 9;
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

/** Returns the positions of the lanes and axis ticks for the given width. Does not use the DOM. */
export function computeLayout(state, now, range, width) {
  const from = now - range * 1000;
  const right = width - RIGHT_MARGIN;
  const x = (moment) => LABEL_WIDTH + ((Math.max(from, Math.min(now, moment)) - from) / (now - from)) * (right - LABEL_WIDTH);
  const colours = new Map((state.view.nodes ?? []).map((n, i) => [n.name, `n${i % 6}`]));
  let y = AXIS_HEIGHT;
  const lanes = state.timeline.lanes.map((lane) => {
    const height = LANE_HEIGHTS[lane.kind];
    const placed = {
      key: `${lane.kind}-${lane.name}`, name: lane.name, kind: lane.kind, y, height,
      spans: (lane.spans ?? []).filter((s) => !s.to || parseTime(s.to) > from).map((s) => {
        const begin = x(parseTime(s.from));
        return {...s, x: begin, width: Math.max(1, x(s.to ? parseTime(s.to) : now) - begin), colour: colours.get(s.node) ?? "", live: !s.to};
      }),
      marks: (lane.marks ?? []).filter((m) => parseTime(m.at) > from).map((m) => ({...m, x: x(parseTime(m.at))})),
      handovers: lane.kind !== "group" ? [] : (state.handovers ?? [])
        .filter((described) => described.handover.group === lane.name && parseTime(described.handover.begun) > from)
        .map((described) => {
          const begin = x(parseTime(described.handover.begun));
          const end = x(described.handover.ended ? parseTime(described.handover.ended) : now);
          return {...described, x: begin, width: Math.max(9, end - begin)};
        })
        .reverse(),
    };
    y += height + LANE_GAP;
    return placed;
  });
  const step = TICK_INTERVALS.find((s) => (range * 1000) / s <= Math.max(3, (right - LABEL_WIDTH) / 90)) ?? TICK_INTERVALS.at(-1);
  const ticks = [];
  for (let moment = Math.ceil(from / step) * step; moment <= now; moment += step) {
    ticks.push({moment, x: x(moment)});
  }
  return {lanes, ticks, height: y, right};
}

/** Draws the timeline. Calls `onSelect` with the clicked handover. */
export function draw(root, state, now, range, selection, onSelect) {
  const width = Math.max(320, root.clientWidth || 640);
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
      const labelFits = t.x > LABEL_WIDTH + 14 && t.x < placed.right - 10;
      setAttributes(g.children[1], {x: t.x});
      setText(g.children[1], labelFits ? formatHourMinute(t.moment) : "");
    });
  syncChildren(lanes, placed.lanes, (l) => l.key, createLane, (g, lane) => drawLane(g, lane, selection, onSelect));
}

function createLane(lane) {
  return svg("g", {class: `lane ${lane.kind}`},
    svg("text", {class: lane.kind === "group" ? "name" : "soft"}),
    svg("g", {"aria-hidden": "true"}), svg("g", {"aria-hidden": "true"}), svg("g"));
}

function drawLane(g, lane, selection, onSelect) {
  const [label, spans, marks, handovers] = g.children;
  const middle = lane.y + lane.height / 2;
  setAttributes(label, {x: 0, y: middle + 4.5});
  setText(label, truncateToWidth(lane.name, LABEL_WIDTH - 10));
  syncChildren(spans, lane.spans, (s) => s.from + s.what + s.to, createSpan, (e, s) => drawSpan(e, s, lane));
  syncChildren(marks, lane.marks, (m) => m.entry, createMark,
    (e, m) => drawMark(e, m, lane.kind === "group" ? lane.y + 22 : middle));
  syncChildren(handovers, lane.handovers, (h) => h.handover.entry,
    (h) => makeButton(svg("g", {}, svg("rect", {class: "frame", rx: 4}), svg("title")), () => onSelect(h.handover)),
    (e, h) => drawHandover(e, h, lane, selection));
}

function createSpan() {
  return svg("g", {}, svg("rect", {class: "bar", rx: 4}), svg("text", {class: "small"}), svg("title"));
}

function drawSpan(element, span, lane) {
  setAttributes(element, {class: `span ${span.what} ${span.colour} ${span.live ? "live" : ""}`});
  const [bar, label, title] = element.children;
  setAttributes(bar, {x: span.x, y: lane.y, width: span.width, height: lane.height});
  setAttributes(label, {x: span.x + 14, y: lane.y + 14});
  const words = span.what === "on" ? span.node : lane.kind === "group" ? span.what : "";
  setText(label, span.width > words.length * 7 + 22 ? words : "");
  setText(title, `${span.text}, since ${formatTime(parseTime(span.from))}`);
}

function createMark(mark) {
  const bad = ["resource-failed", "start-failed", "address-move-refused"].includes(mark.what);
  return svg("g", {},
    bad ? svg("path", {class: `mark-${mark.what}`, d: "M-4 -4L4 4M4 -4L-4 4", fill: "none"}) : svg("circle", {class: "mark-other", r: 3}),
    svg("title"));
}

function drawMark(element, mark, middle) {
  setAttributes(element, {transform: `translate(${mark.x.toFixed(1)} ${middle})`});
  setText(element.children[1], `${formatTime(parseTime(mark.at))} ${mark.text}`);
}

function drawHandover(element, {handover, failover, text: words, x, width}, lane, selection) {
  const isSelected = selection?.kind === "handover" && selection.entry === handover.entry;
  setAttributes(element, {
    class: `handover ${failover ? "" : "switchover"} ${handover.outcome} ${isSelected ? "chosen" : ""}`,
    "aria-pressed": isSelected,
    "aria-label": `${formatTime(parseTime(handover.begun))} ${words}`,
  });
  setAttributes(element.children[0], {x: x - 1, y: lane.y - 2, width: width + 1, height: lane.height + 4});
  setText(element.children[1], `${formatTime(parseTime(handover.begun))} ${words}`);
}
