/** Creates elements, and updates them in place so that the focus and the selection survive. */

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

/** Makes the text an element's only content. */
export const setText = (element, content) => patchChildren(element, [content]);

/** Replaces only the characters that differ, so that a selection in the others survives. */
function patchText(node, content) {
  const old = node.data;
  if (old === content) return;
  const shorter = Math.min(old.length, content.length);
  let head = 0;
  while (head < shorter && old[head] === content[head]) head++;
  let tail = 0;
  while (head + tail < shorter && old.at(-1 - tail) === content.at(-1 - tail)) tail++;
  node.replaceData(head, old.length - head - tail, content.slice(head, content.length - tail));
}

/**
 * Makes the children of `parent` look like `wanted`, a list of new nodes and strings. A child is
 * reused if it has the same tag and the same `data-key`, or no key. The user's choice to open a
 * `details` element is kept.
 */
export function patchChildren(parent, wanted) {
  const identify = (node) => `${node.nodeName} ${node.dataset?.key ?? ""}`;
  const unused = Map.groupBy(parent.childNodes, identify);
  arrangeChildren(parent, wanted.map((each) => {
    const next = typeof each === "string" ? new Text(each) : each;
    const old = unused.get(identify(next))?.shift();
    if (old instanceof Text) {
      patchText(old, next.data);
    } else if (old) {
      const names = [...old.getAttributeNames(), ...next.getAttributeNames()].filter((name) => name !== "open");
      setAttributes(old, Object.fromEntries(names.map((name) => [name, next.getAttribute(name)])));
      patchChildren(old, [...next.childNodes]);
    }
    return old ?? next;
  }));
}

/**
 * Syncs the children of `parent` with `items`, in order. `create` is called only for a new key, so
 * an element keeps its listeners and the focus.
 */
export function syncChildren(parent, items, keyOf, create, update = () => {}) {
  const existing = new Map([...parent.children].map((child) => [child.dataset.key, child]));
  const elements = items.map((item) =>
    existing.get(String(keyOf(item))) ?? setAttributes(create(item), {"data-key": keyOf(item)}));
  arrangeChildren(parent, elements);
  elements.forEach((element, i) => update(element, items[i]));
}

/** Makes the nodes the only children of `parent`. Moves no node that is already in order. */
function arrangeChildren(parent, nodes) {
  const kept = new Set(nodes);
  // Remove first. Otherwise each node after a removed one would be moved, and lose the focus.
  [...parent.childNodes].filter((child) => !kept.has(child)).forEach((child) => child.remove());
  let cursor = parent.firstChild;
  for (const node of nodes) {
    if (node === cursor) {
      cursor = cursor.nextSibling;
    } else {
      parent.insertBefore(node, cursor);
    }
  }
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
