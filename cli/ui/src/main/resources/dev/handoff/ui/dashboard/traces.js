/** Draws each node's heartbeats as a scrolling trace. */

import {html, setAttributes, setText, svg, syncChildren} from "./dom.js";
import {formatDuration, parseMillis, parseTime} from "./format.js";
import {shortenNames} from "./labels.js";

const HEIGHT = 40;
const BASELINE = 26;
const REDUCED_MOTION = matchMedia("(prefers-reduced-motion: reduce)");

/**
 * Returns the milliseconds that a trace covers: forty heartbeat intervals, but between 20 and 110
 * seconds.
 */
export const traceWindowMillis = (beat) => Math.min(110_000, Math.max(20_000, 40 * beat));

export class BeatTraces {
  #list;
  #nodes = new Map();
  #beat = {interval: 2000, timeout: 8000};
  #serverClockOffset = 0;
  #lastDrawn = 0;
  #lastPollAt = 0;
  #isLive = false;

  constructor(list) {
    this.#list = list;
    const animateFrame = (now) => {
      if (!REDUCED_MOTION.matches || now - this.#lastDrawn > 1000) {
        this.#lastDrawn = now;
        this.#scrollTraces();
      }
      requestAnimationFrame(animateFrame);
    };
    requestAnimationFrame(animateFrame);
  }

  /** Sets the spec's heartbeat interval and timeout, in milliseconds. */
  set beat(beat) {
    this.#beat = beat;
  }

  /** Sets whether the data is current. Time is paused at the last poll while it is not. */
  set live(live) {
    this.#isLive = live;
  }

  /** Returns the estimated server time, in milliseconds since the epoch, or 0 before the first poll. */
  now() {
    return this.#isLive ? Date.now() + this.#serverClockOffset : this.#lastPollAt;
  }

  /** Adds newly received heartbeats, and redraws the traces. */
  add({at: moment, beatTraces}) {
    this.#lastPollAt = parseTime(moment);
    this.#serverClockOffset = this.#lastPollAt - Date.now();
    const oldest = this.now() - traceWindowMillis(this.#beat.interval) - 5000;
    for (const trace of beatTraces) {
      const known = this.#nodes.get(trace.node) ?? {ticks: []};
      const last = known.ticks.at(-1)?.at ?? 0;
      const newTicks = (trace.ticks ?? [])
        .map((tick) => ({at: parseTime(tick.at), kind: tick.kind}))
        .filter((tick) => tick.at > last);
      this.#nodes.set(trace.node, {
        ...trace,
        quietSince: parseTime(trace.quietSince),
        wasHeard: known.wasHeard || newTicks.length > 0,
        ticks: [...known.ticks, ...newTicks].filter((tick) => tick.at > oldest),
      });
    }
    const names = new Set(beatTraces.map((s) => s.node));
    [...this.#nodes.keys()].filter((name) => !names.has(name)).forEach((n) => this.#nodes.delete(n));
    syncChildren(this.#list, [...this.#nodes.values()], (n) => n.node, createTraceRow, (row, n) => this.#drawTrace(row, n));
    this.#scrollTraces();
  }

  #millisSinceLastBeat(node) {
    return Math.max(0, this.now() - node.quietSince);
  }

  #isMissingBeats(node) {
    return node.latest.boot == null || node.presence !== "online"
      || this.#millisSinceLastBeat(node) > this.#beat.timeout + parseMillis(node.latest.quietDelay);
  }

  #drawTrace(row, node) {
    const [name, picture, words] = row.children;
    const width = picture.clientWidth || 400;
    const scale = width / traceWindowMillis(this.#beat.interval);
    const origin = this.now();
    picture.origin = origin;
    picture.scale = scale;
    setAttributes(picture, {viewBox: `0 0 ${width} ${HEIGHT}`});
    const [line, silence, moving] = picture.children;
    const [ordinary, urgent, boot, quietLine] = moving.children;
    const x = (moment) => ((moment - origin) * scale).toFixed(1);
    setAttributes(line, {d: `M0 ${BASELINE}H${width}`});
    const quiet = this.#isMissingBeats(node) && node.latest.boot != null;
    const end = quiet ? x(node.quietSince) : (+x(origin) + width).toFixed(1);
    setAttributes(ordinary, {d: tracePath(node.ticks.map((t) => ({x: +x(t.at), kind: t.kind})), end)});
    for (const [path, kind] of [[urgent, "urgent"], [boot, "boot"]]) {
      setAttributes(path, {d: node.ticks.filter((t) => t.kind === kind).map((t) => `M${+x(t.at) - 3} ${BASELINE}${TALL_SPIKE}`).join("")});
    }
    setAttributes(quietLine, {d: quiet ? `M${x(node.quietSince)} ${BASELINE}H${width}` : ""});
    picture.quietSince = quiet ? node.quietSince : null;
    setAttributes(silence, {height: HEIGHT});
    setText(name, shortenNames(this.#nodes.keys(), name.clientWidth, 17).get(node.node));
    setAttributes(name, {title: node.node});
    setText(words, this.#describeBeats(node));
    setAttributes(row, {class: `trace ${this.#isMissingBeats(node) ? "quiet" : ""}`});
    setAttributes(picture, {"aria-label": `heartbeats of ${node.node}: ${this.#isMissingBeats(node) ? "missing" : "regular"}`});
  }

  #describeBeats(node) {
    if (node.latest.boot == null) return "no heartbeat yet";
    if (node.presence === "shut-down") return "shut down";
    const quiet = this.#millisSinceLastBeat(node);
    // If this page has seen no heartbeat, the silence may have begun before anyone noticed it.
    return this.#isMissingBeats(node) ? `none for ${node.wasHeard ? "" : "≥ "}${formatDuration(Math.round(quiet / 1000) * 1000)}`
      : describeBeatInterval(node.ticks);
  }

  #scrollTraces() {
    const now = this.now();
    for (const row of this.#list.children) {
      const picture = row.children[1];
      const [, silence, moving] = picture.children;
      const width = picture.viewBox.baseVal.width;
      const shift = width + (picture.origin - now) * picture.scale;
      moving.setAttribute("transform", `translate(${shift.toFixed(1)} 0)`);
      const from = picture.quietSince == null ? width
        : Math.max(0, width + (picture.quietSince - now) * picture.scale);
      setAttributes(silence, {x: from.toFixed(1), width: Math.max(0, width - from).toFixed(1)});
    }
  }
}

const SMALL_SPIKE = "l1.5 -3l1.5 -12l2 19l1.5 -6l1 2";
const TALL_SPIKE = "l1.5 -5l1.5 -18l2 32l1.5 -12l1 3";

/**
 * Returns an ECG-style SVG path with one spike per heartbeat. Urgent and boot heartbeats get a
 * taller spike.
 */
function tracePath(ticks, end) {
  if (ticks.length === 0) return "";
  const beats = ticks.map((t) => `H${(t.x - 3).toFixed(1)}${t.kind === "ordinary" ? SMALL_SPIKE : TALL_SPIKE}`);
  return `M${(ticks[0].x - 3).toFixed(1)} ${BASELINE}${beats.join("")}V${BASELINE}H${end}`;
}

/** Describes how often heartbeats arrive, using the median of the last eight intervals. */
function describeBeatInterval(ticks) {
  const last = ticks.slice(-9);
  const gaps = last.slice(1).map((tick, i) => tick.at - last[i].at).sort((a, b) => a - b);
  return gaps.length < 2 ? "listening" : `every ${formatDuration(Math.round(gaps[gaps.length >> 1] / 10) * 10)}`;
}

function createTraceRow() {
  return html("li", {class: "trace"},
    html("b"),
    svg("svg", {role: "img", preserveAspectRatio: "none"},
      svg("path", {class: "line"}),
      svg("rect", {class: "silence", y: 0}),
      svg("g", {}, svg("path"), svg("path", {class: "urgent"}), svg("path", {class: "boot"}),
        svg("path", {class: "silence-line"}))),
    html("small"));
}

