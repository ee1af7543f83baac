/** Helpers for elements, keyed lists and time formatting. */

const SVG_NAMESPACE = "http://www.w3.org/2000/svg";

/** The symbol that is shown for each health level. */
export const SIGNS = {ok: "✓", degraded: "!", moving: "→", unknown: "?", down: "✕"};

export const byId = (id) => document.getElementById(id);

/** Creates an HTML element. String children are added as text. */
export function html(name, attributes = {}, ...children) {
  return populateElement(document.createElement(name), attributes, children);
}

/** Creates an SVG element. */
export function svg(name, attributes = {}, ...children) {
  return populateElement(document.createElementNS(SVG_NAMESPACE, name), attributes, children);
}

function populateElement(element, attributes, children) {
  setAttributes(element, attributes);
  element.append(...children.flat().filter((child) => child != null));
  return element;
}

/**
 * Sets an element's attributes, and removes those whose value is null. Skips unchanged values, to
 * avoid flicker and keep the focus.
 */
export function setAttributes(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value == null) {
      element.removeAttribute(name);
    } else if (element.getAttribute(name) !== String(value)) {
      element.setAttribute(name, value);
    }
  }
  return element;
}

export function setText(element, content) {
  if (element.textContent !== content) {
    element.textContent = content;
  }
}

/**
 * Syncs the children of `parent` with `items`, in order. An element with an existing key
 * is reused and moved, so it keeps the focus.
 */
export function syncChildren(parent, items, keyOf, create, update) {
  const unusedByKey = new Map([...parent.children].map((child) => [child.dataset.key, child]));
  let cursor = parent.firstElementChild;
  for (const item of items) {
    const name = String(keyOf(item));
    let element = unusedByKey.get(name);
    unusedByKey.delete(name);
    if (!element) {
      element = create(item);
      element.dataset.key = name;
    }
    if (element === cursor) {
      cursor = cursor.nextElementSibling;
    } else {
      parent.insertBefore(element, cursor);
    }
    update(element, item);
  }
  unusedByKey.forEach((unused) => unused.remove());
}

/** Replaces the rows of a table body. Each cell is a string or an element. */
export function setTableRows(body, cellsByRow) {
  body.replaceChildren(
    ...cellsByRow.map((cells) => html("tr", {}, ...cells.map((cell) => html("td", {}, cell)))));
}

/** Turns an element into a focusable button that reacts to a click, Enter or Space. */
export function makeButton(element, onActivate) {
  setAttributes(element, {role: "button", tabindex: 0});
  element.addEventListener("click", onActivate);
  element.addEventListener("keydown", (event) => {
    if (event.key === "Enter" || event.key === " ") {
      event.preventDefault();
      onActivate(event);
    }
  });
  return element;
}

/**
 * Shortens text to fit an estimated width in pixels, because SVG text cannot wrap. Removes the
 * middle, because similar names usually differ at the end.
 */
export function truncateToWidth(content, width, fontSize = 13) {
  const maxChars = Math.max(3, Math.floor(width / (fontSize * 0.56)));
  const tail = Math.floor((maxChars - 1) / 2);
  return content.length <= maxChars ? content
    : `${content.slice(0, maxChars - 1 - tail)}…${content.slice(content.length - tail)}`;
}

/**
 * Parses an ISO 8601 duration such as PT1M2.5S into milliseconds. Returns 0 if it is missing or
 * malformed.
 */
export function parseMillis(iso) {
  const found = /^PT(?:([\d.]+)H)?(?:([\d.]+)M)?(?:([\d.]+)S)?$/.exec(iso ?? "");
  const [, h = 0, m = 0, s = 0] = found ?? [];
  return Math.round(((+h * 60 + +m) * 60 + +s) * 1000);
}

/** Parses an ISO 8601 timestamp into milliseconds since the epoch. */
export const parseTime = (iso) => Date.parse(iso);

/** Formats a duration in the same way as the Java class TimeText. */
export function formatDuration(ms) {
  if (ms < 1000) return ms < 1 ? "0 s" : `${Math.floor(ms)} ms`;
  if (ms < 10_000) return `${Math.floor(ms / 100) / 10} s`;
  const [s, min, h, d] = [1000, 60_000, 3_600_000, 86_400_000].map((unit) => Math.floor(ms / unit));
  const formatTwoUnits = (count, unit, rest, smaller) => `${count} ${unit}${count < 10 && rest ? ` ${rest} ${smaller}` : ""}`;
  if (s < 100) return `${s} s`;
  if (min < 100) return formatTwoUnits(min, "min", s % 60, "s");
  return h < 48 ? formatTwoUnits(h, "h", min % 60, "min") : formatTwoUnits(d, "d", h % 24, "h");
}

export function formatAge(ms) {
  return ms < 1500 ? "just now" : `${formatDuration(ms < 120_000 ? Math.round(ms / 1000) * 1000 : ms)} ago`;
}

const TIME_FORMAT = new Intl.DateTimeFormat([], {hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23"});
const HOUR_MINUTE_FORMAT = new Intl.DateTimeFormat([], {hour: "2-digit", minute: "2-digit", hourCycle: "h23"});

const WEEKDAY_FORMAT = new Intl.DateTimeFormat([], {weekday: "short"});

export const formatTime = (ms) => TIME_FORMAT.format(ms);

/** Formats a time of day. If the time is not today, adds the weekday and omits the seconds. */
export const formatTimestamp = (ms, now) => new Date(ms).toDateString() === new Date(now).toDateString()
  ? TIME_FORMAT.format(ms) : `${WEEKDAY_FORMAT.format(ms)} ${HOUR_MINUTE_FORMAT.format(ms)}`;
export const formatHourMinute = (ms) => HOUR_MINUTE_FORMAT.format(ms);
