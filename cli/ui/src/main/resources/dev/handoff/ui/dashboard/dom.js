/** Helpers for elements, keyed lists and time formatting. */

const SVG = "http://www.w3.org/2000/svg";

/** The sign of each level of health. */
export const SIGNS = {ok: "✓", degraded: "!", moving: "→", unknown: "?", down: "✕"};

export const byId = (id) => document.getElementById(id);

/** Creates an HTML element. String children are added as text. */
export function html(name, attributes = {}, ...children) {
  return filled(document.createElement(name), attributes, children);
}

/** Creates an SVG element. */
export function svg(name, attributes = {}, ...children) {
  return filled(document.createElementNS(SVG, name), attributes, children);
}

function filled(element, attributes, children) {
  set(element, attributes);
  element.append(...children.flat().filter((child) => child != null));
  return element;
}

/** Updates only changed values, to avoid flicker and keep the focus. */
export function set(element, attributes) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value == null) {
      element.removeAttribute(name);
    } else if (element.getAttribute(name) !== String(value)) {
      element.setAttribute(name, value);
    }
  }
  return element;
}

export function text(element, words) {
  if (element.textContent !== words) {
    element.textContent = words;
  }
}

/**
 * Syncs the children of `parent` with `items`, in order. An element with an existing key
 * is reused and moved, so it keeps the focus.
 */
export function keyed(parent, items, key, create, update) {
  const known = new Map([...parent.children].map((child) => [child.dataset.key, child]));
  let place = parent.firstElementChild;
  for (const item of items) {
    const name = String(key(item));
    let element = known.get(name);
    known.delete(name);
    if (!element) {
      element = create(item);
      element.dataset.key = name;
    }
    if (element === place) {
      place = place.nextElementSibling;
    } else {
      parent.insertBefore(element, place);
    }
    update(element, item);
  }
  known.forEach((gone) => gone.remove());
}

/** Rows of a table; cells are text or elements. */
export function rows(body, all) {
  body.replaceChildren(
    ...all.map((cells) => html("tr", {}, ...cells.map((cell) => html("td", {}, cell)))));
}

/** Makes Enter and Space act as a click. */
export function button(element, act) {
  set(element, {role: "button", tabindex: 0});
  element.addEventListener("click", act);
  element.addEventListener("keydown", (event) => {
    if (event.key === "Enter" || event.key === " ") {
      event.preventDefault();
      act(event);
    }
  });
  return element;
}

/**
 * Shortens text to an estimated width, because SVG cannot wrap. Cuts the middle,
 * because similar names differ at the end.
 */
export function fit(words, width, size = 13) {
  const most = Math.max(3, Math.floor(width / (size * 0.56)));
  const tail = Math.floor((most - 1) / 2);
  return words.length <= most ? words
    : `${words.slice(0, most - 1 - tail)}…${words.slice(words.length - tail)}`;
}

/** Milliseconds of a duration such as PT1M2.5S. */
export function millis(iso) {
  const found = /^PT(?:([\d.]+)H)?(?:([\d.]+)M)?(?:([\d.]+)S)?$/.exec(iso ?? "");
  const [, h = 0, m = 0, s = 0] = found ?? [];
  return Math.round(((+h * 60 + +m) * 60 + +s) * 1000);
}

export const at = (iso) => Date.parse(iso);

/** Writes a duration as TimeText.span does. */
export function span(ms) {
  if (ms < 1000) return ms < 1 ? "0 s" : `${Math.floor(ms)} ms`;
  if (ms < 10_000) return `${Math.floor(ms / 100) / 10} s`;
  const [s, min, h, d] = [1000, 60_000, 3_600_000, 86_400_000].map((unit) => Math.floor(ms / unit));
  const two = (count, unit, rest, smaller) => `${count} ${unit}${count < 10 && rest ? ` ${rest} ${smaller}` : ""}`;
  if (s < 100) return `${s} s`;
  if (min < 100) return two(min, "min", s % 60, "s");
  return h < 48 ? two(h, "h", min % 60, "min") : two(d, "d", h % 24, "h");
}

export function ago(ms) {
  return ms < 1500 ? "just now" : `${span(ms < 120_000 ? Math.round(ms / 1000) * 1000 : ms)} ago`;
}

const CLOCK = new Intl.DateTimeFormat([], {hour: "2-digit", minute: "2-digit", second: "2-digit", hourCycle: "h23"});
const HOUR = new Intl.DateTimeFormat([], {hour: "2-digit", minute: "2-digit", hourCycle: "h23"});

const DAY = new Intl.DateTimeFormat([], {weekday: "short"});

export const clock = (ms) => CLOCK.format(ms);

/** Formats a time of day. For other days, adds the day and omits seconds. */
export const stamp = (ms, now) => new Date(ms).toDateString() === new Date(now).toDateString()
  ? CLOCK.format(ms) : `${DAY.format(ms)} ${HOUR.format(ms)}`;
export const hour = (ms) => HOUR.format(ms);
