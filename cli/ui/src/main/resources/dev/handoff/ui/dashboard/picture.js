/** Draws the nodes as cards that contain their groups, and each address as a pill with a wire to its node. */

import {makeButton, setAttributes, setText, svg, syncChildren, truncateToWidth} from "./dom.js";

const GAP = 18;
const PAD = 14;
const HEADER_HEIGHT = 46;
const LOCATION_HEIGHT = 14;
const LINE_HEIGHT = 21;
const PILL_HEIGHT = 38;
const WIRE_HEIGHT = 56;
const MIN_CARD_WIDTH = 235;
const MIN_PILL_WIDTH = 170;

/**
 * Returns the positions of all nodes, groups and addresses. Does not use the DOM, so it can be
 * tested without a browser.
 */
export function computeLayout(view, width) {
  // In a single-column layout, put the nodes that have an address first. Otherwise the line from an
  // address to its node would seem to end at the node above.
  const hasAddress = (node) => Number(width < 2 * MIN_CARD_WIDTH + GAP && (view.addresses ?? []).some((a) => a.node === node.name));
  const nodes = (view.nodes ?? []).toSorted((a, b) => hasAddress(b) - hasAddress(a));
  const groups = view.groups ?? [];
  const addresses = view.addresses ?? [];
  const ownerless = groups.filter((g) => !g.owner);
  const nodeCount = nodes.length;
  const columns = itemsPerRow(nodeCount, width, MIN_CARD_WIDTH);
  const cardWidth = (width - GAP * (columns - 1)) / columns;
  const perRow = itemsPerRow(addresses.length, width, MIN_PILL_WIDTH);
  const pillRows = Math.ceil(addresses.length / perRow);
  const top = addresses.length ? pillRows * (PILL_HEIGHT + 10) - 10 + WIRE_HEIGHT : 0;
  const placed = {nodes: [], groups: [], addresses: [], height: 0};

  let y = top;
  for (let first = 0; first < nodeCount; first += columns) {
    const row = nodes.slice(first, first + columns);
    const inner = Math.max(28, ...row.map((n) => stackedHeight(groups.filter((g) => g.owner === n.name))));
    const head = HEADER_HEIGHT + (row.some(describeLocation) ? LOCATION_HEIGHT : 0);
    row.forEach((node, i) => {
      const x = i * (cardWidth + GAP);
      placed.nodes.push({node, x, y, head, width: cardWidth, height: head + inner + PAD});
      let inside = y + head;
      for (const group of groups.filter((g) => g.owner === node.name)) {
        placed.groups.push({group, x: x + PAD, y: inside, width: cardWidth - 2 * PAD, height: groupHeight(group)});
        inside += groupHeight(group) + 10;
      }
    });
    y += head + inner + PAD + GAP;
  }
  for (const group of ownerless) {
    placed.groups.push({group, x: 0, y, width: Math.min(width, 420), height: groupHeight(group)});
    y += groupHeight(group) + 10;
  }
  const pillWidth = Math.min(300, (width - GAP * (perRow - 1)) / perRow);
  addresses.forEach((address, i) => {
    const row = Math.floor(i / perRow);
    const inRow = Math.min(perRow, addresses.length - row * perRow);
    const x = (width - pillWidth * inRow - GAP * (inRow - 1)) / 2 + (i % perRow) * (pillWidth + GAP);
    const top = row * (PILL_HEIGHT + 10);
    const group = groups.find((g) => (g.resources ?? []).includes(address.name));
    const nodeCard = placed.nodes.find((n) => n.node.name === address.node);
    placed.addresses.push({
      address, x, y: top, width: pillWidth,
      state: !address.known ? "unknown" : !nodeCard ? "nowhere" : group && (group.owner !== address.node || group.availability.state !== "served") ? "astray" : "home",
      wire: nodeCard ? wirePath(x + pillWidth / 2, top + PILL_HEIGHT, nodeCard, placed.addresses.length, addresses.length) : null,
    });
  });
  placed.height = Math.max(0, y - GAP + 4);
  return placed;
}

/**
 * Returns the zone and IP of a pool member, or an empty string for other nodes. They help to
 * identify a member, whose name is only an instance id.
 */
const describeLocation = ({attributes}) => attributes?.pool ? [attributes.zone, attributes.ip].filter(Boolean).join(" · ") : "";

/** Returns how many items to put in each row, so that the rows fit the width and are about equally full. */
function itemsPerRow(count, width, minItemWidth) {
  const maxPerRow = Math.max(1, Math.floor((width + GAP) / (minItemWidth + GAP)));
  return Math.max(1, Math.ceil(count / Math.max(1, Math.ceil(count / maxPerRow))));
}

function serviceNames(group) {
  return (group.resources ?? []).filter((name) => (group.services ?? []).some((s) => s.name === name));
}

const groupHeight = (group) => 34 + LINE_HEIGHT * serviceNames(group).length + (serviceNames(group).length ? 6 : 0);

const stackedHeight = (groups) => groups.reduce((sum, g) => sum + groupHeight(g) + 10, groups.length ? -10 : 0);

function wirePath(x, y, nodeCard, index, all) {
  const endX = nodeCard.x + nodeCard.width / 2 + (index - (all - 1) / 2) * 14;
  const endY = nodeCard.y;
  const bend = (endY - y) * 0.55;
  return `M${x} ${y}C${x} ${y + bend} ${endX} ${endY - bend} ${endX} ${endY}`;
}

/** Draws the diagram. Calls `onSelect` with the {kind, name} of a clicked node or group. */
export function draw(root, view, selection, onSelect) {
  const width = Math.max(280, root.clientWidth || 640);
  const placed = computeLayout(view, width);
  // Turn off animations when the width has changed, so that a window resize does not look like a move.
  root.classList.toggle("still", root.dataset.width !== String(width));
  root.dataset.width = width;
  setAttributes(root, {viewBox: `0 0 ${width} ${placed.height}`, height: placed.height});
  const [wires, nodes, groups, addresses] = ensureLayers(root, ["wires", "nodes", "groups", "addresses"]);
  const wired = placed.addresses.filter((a) => a.wire);
  syncChildren(wires, wired.flatMap((a) => [{...a, kind: "wire"}, {...a, kind: "flow"}]),
    (a) => `${a.kind}-${a.address.name}`, () => svg("path"), drawWire);
  syncChildren(nodes, placed.nodes, (n) => n.node.name, (n) => createNode(n, onSelect),
    (element, n) => drawNode(element, n, view, selection));
  syncChildren(groups, placed.groups, (g) => g.group.name, (g) => createGroup(g, onSelect),
    (element, g) => drawGroup(element, g, selection));
  syncChildren(addresses, placed.addresses, (a) => a.address.name, createAddress, drawAddress);
}

function ensureLayers(root, names) {
  if (!root.firstElementChild) {
    root.append(...names.map((name) => svg("g", {class: name})));
  }
  return [...root.children];
}

function drawWire(element, a) {
  setAttributes(element, {class: `${a.kind} ${a.state}`, d: a.wire, "aria-hidden": "true"});
  element.style.setProperty("d", `path("${a.wire}")`); // Also set the path in CSS, which browsers can animate.
}

function createNode({node}, onSelect) {
  return makeButton(
    svg("g", {},
      svg("rect", {class: "frame", rx: 12}),
      svg("circle", {class: "sign-of-life", r: 5, cx: 20, cy: 23}),
      svg("text", {class: "name", x: 34, y: 28}),
      svg("text", {class: "soft small", "text-anchor": "end", y: 28}),
      svg("text", {class: "where soft small", x: 34, y: 45}),
      svg("text", {class: "soft", x: PAD + 4})),
    () => onSelect({kind: "node", name: node.name}));
}

export const AVAILABILITY = {served: "served", fallback: "NAT gateway", "not-served": "NOT SERVED", unknown: "not known"};

/** Returns a group's status label and colour class, based on its availability. */
function groupAppearance({state, availability}) {
  if (availability.outage === "intended") return {word: "stopped", colour: "idle"};
  if (availability.outage === "transient" || (state === "moving" && !availability.outage)) {
    return {word: state === "moving" ? "moving" : "starting", colour: "moving"};
  }
  return {word: AVAILABILITY[availability.state], colour: availability.state};
}

/** Returns the state of a node's link to each peer, as text. */
export const describeLinks = (node) => Object.entries(node.link ?? {}).map(([peer, state]) => `${peer}: ${LINK[state]}`);
const LINK = {up: "up", failsafe: "up, but that node cannot reach the store", down: "down", lost: "down", released: "down"};

export const PRESENCE = {online: "online", overdue: "no recent heartbeat", unreachable: "UNREACHABLE", "shut-down": "shut down", "never-seen": "never seen"};

function drawNode(element, {node, x, y, head, width, height: boxHeight}, view, selection) {
  const ownedGroups = (view.groups ?? []).filter((g) => g.owner === node.name).map((g) => g.name);
  const draining = node.presence === "online" && node.member?.state === "draining";
  const state = (draining ? "draining" : PRESENCE[node.presence]) + (node.standby ? ", standby" : "");
  const isSelected = selection?.kind === "node" && selection.name === node.name;
  setAttributes(element, {
    class: `node ${node.presence} ${node.standby ? "standby" : ""} ${draining ? "draining" : ""} ${isSelected ? "chosen" : ""}`,
    transform: `translate(${x} ${y})`,
    "aria-pressed": isSelected,
    // A card's accessible name is its visible text, which users of voice control speak (WCAG 2.5.3).
    // The description adds what only the drawing shows, and the name in full.
    "aria-description": `node ${node.name}${ownedGroups.length ? ", owns " + ownedGroups.join(", ") : ""}`,
  });
  const [frame, , name, presence, where, idle] = element.children;
  setAttributes(frame, {width, height: boxHeight});
  setAttributes(presence, {x: width - PAD - 4});
  // Assume a larger font when truncating the name, because the bold digits of an instance id are wider
  // than average letters.
  setText(name, truncateToWidth(node.name, width - 62 - state.length * (node.presence === "unreachable" ? 9 : 6.6), 16.5));
  setText(presence, state);
  setText(where, truncateToWidth(describeLocation(node), width - 34 - PAD, 10.5));
  setAttributes(idle, {y: head + 18});
  setText(idle, ownedGroups.length ? "" : truncateToWidth(describeReadiness(node, view), width - 2 * PAD));
}

/** Describes whether a node that owns no group could take over, and if not, why. */
function describeReadiness(node, view) {
  if (node.presence !== "online") return "cannot take over";
  if (node.standby) return "kept empty: standby";
  if (node.member) return node.member.state === "joining" ? "joining" : node.member.detail;
  const ineligible = (view.groups ?? []).flatMap((g) => (g.ineligible ?? [])
    .filter((bar) => bar.node === node.name).map((bar) => `not ${g.name}: ${bar.why}`));
  if (ineligible.length) return ineligible.join(", ");
  const lastResort = (view.groups ?? []).find((g) => g.lastResort?.[node.name]);
  return lastResort ? `takes over if ${lastResort.owner} fails` : "ready to take over";
}

function createGroup({group}, onSelect) {
  return makeButton(
    svg("g", {},
      svg("rect", {class: "frame", rx: 8}),
      svg("rect", {class: "stripe", width: 4, rx: 2, x: 7, y: 8}),
      svg("text", {class: "name", x: 20, y: 23}),
      svg("text", {class: "state small", "text-anchor": "end", y: 23}),
      svg("g", {})),
    () => onSelect({kind: "group", name: group.name}));
}

function drawGroup(element, {group, x, y, width, height: boxHeight}, selection) {
  const isSelected = selection?.kind === "group" && selection.name === group.name;
  setAttributes(element, {
    class: `group ${groupAppearance(group).colour} ${isSelected ? "chosen" : ""}`,
    "aria-pressed": isSelected,
    "aria-description": `group ${group.name}${group.owner ? " on " + group.owner : ""}; explain`,
  });
  element.style.transform = `translate(${x}px, ${y}px)`;
  const [frame, stripe, name, state, list] = element.children;
  setAttributes(frame, {width, height: boxHeight});
  setAttributes(stripe, {height: boxHeight - 16});
  setAttributes(state, {x: width - 12});
  setText(name, truncateToWidth(group.name, width - 120, 14));
  setText(state, groupAppearance(group).word);
  syncChildren(list, serviceNames(group), (m) => m, createServiceRow, (line, m) => drawServiceRow(line, m, group, width));
}

function createServiceRow() {
  return svg("g", {}, svg("circle", {class: "mark", r: 4, cx: 24}), svg("text", {x: 36}),
    svg("text", {class: "soft small", "text-anchor": "end"}));
}

function drawServiceRow(line, name, group, width) {
  const all = group.services.filter((s) => s.name === name);
  const node = group.despiteStop ? group.availability.node : group.owner;
  const service = all.find((s) => s.node === node) ?? all[0];
  const state = node ? service.state : "stopped";
  const hasFailures = service.failCount > 0 && group.owner;
  const middle = 40 + LINE_HEIGHT * serviceNames(group).indexOf(name);
  const [mark, label, words] = line.children;
  setAttributes(line, {class: `member ${state} ${hasFailures ? "failing" : ""}`});
  setAttributes(mark, {cy: middle});
  setAttributes(label, {y: middle + 4.5});
  setAttributes(words, {x: width - 12, y: middle + 4});
  setText(label, truncateToWidth(name, width - 160));
  setText(words, hasFailures ? `${state}, failed ${formatFailCount(service)}` : state);
}

/**
 * The number that represents an infinite score or threshold in JSON. It is also the fail count
 * after a failed start.
 */
export const INFINITY = 1_000_000;

/** Returns the text that follows the word "failed", for example "2 of 3", "2×" or "to start". */
export const formatFailCount = ({failCount, threshold}) =>
  failCount >= INFINITY ? "to start"
    : failCount <= threshold && threshold < INFINITY ? `${failCount} of ${threshold}` : `${failCount}×`;

function createAddress() {
  return svg("g", {}, svg("rect", {class: "frame", rx: PILL_HEIGHT / 2, height: PILL_HEIGHT}),
    svg("text", {class: "name", "text-anchor": "middle", y: 17}),
    svg("text", {class: "soft small", "text-anchor": "middle", y: 31}), svg("title"));
}

function drawAddress(element, {address, x, y, width, state}) {
  setAttributes(element, {class: `address ${state}`, transform: `translate(${x} ${y})`, role: "img",
    "aria-label": `address ${address.name}, ${address.description}: ${address.place}`});
  const [frame, name, kind, title] = element.children;
  setAttributes(frame, {width});
  setAttributes(name, {x: width / 2});
  setAttributes(kind, {x: width / 2});
  const where = state === "home" ? address.description : address.place;
  setText(name, truncateToWidth(address.name, width - 30, 14));
  setText(kind, truncateToWidth(where, width - 30, 11.5));
  setText(title, `${address.name}: ${address.description}, ${address.place}`);
}
