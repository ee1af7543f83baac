/** Draws the nodes as cards that contain their groups, and each address as a pill with a wire to its node. */

import {makeButton, patchChildren, setAttributes, setText, svg, syncChildren} from "./dom.js";
import {shortenNames, truncateToWidth, wrapToWidth} from "./labels.js";
import {describeAvailability, describePresence, describeService} from "./words.js";

const GAP = 18;
const PAD = 14;
const HEADER_HEIGHT = 46;
const LOCATION_HEIGHT = 14;
const LINE_HEIGHT = 21;
const NOTE_LINE_HEIGHT = 18;
const PILL_HEIGHT = 38;
const PILL_GAP = 10;
const MIN_CARD_WIDTH = 235;
const MIN_PILL_WIDTH = 170;

/**
 * Returns the positions of all nodes, groups and addresses. Each row of cards has its own addresses
 * directly above it, because a wire that passed behind a card would seem to end there.
 */
function computeLayout(state, width) {
  const {nodes = [], groups = [], addresses = []} = state.view;
  const columns = itemsPerRow(nodes.length, width, MIN_CARD_WIDTH);
  const cardWidth = (width - GAP * (columns - 1)) / columns;
  const wireHeight = columns === 1 ? 24 : 56;
  const placed = {nodes: [], groups: [], addresses: [], height: 0};

  let y = 0;
  for (let first = 0; first < Math.max(1, nodes.length); first += columns) {
    const cards = nodes.slice(first, first + columns).map((node, i) => ({
      node, x: i * (cardWidth + GAP), width: cardWidth,
      groups: groups.filter((g) => g.owner === node.name),
      note: wrapToWidth(describeNode(node, state), cardWidth - 2 * PAD - 8),
    }));
    const pointingTo = (card) => addresses.filter((a) => a.node === card.node.name);
    const unwired = first === 0 ? addresses.filter((a) => !nodes.some((n) => n.name === a.node)) : [];
    const pills = placePills([...unwired, ...cards.flatMap(pointingTo)], y, width);
    y = pills.length ? pills.at(-1).y + PILL_HEIGHT + wireHeight : y;
    const head = HEADER_HEIGHT + (cards.some((card) => describeLocation(card.node)) ? LOCATION_HEIGHT : 0);
    const noteHeight = (card) => card.note.length ? card.note.length * NOTE_LINE_HEIGHT + 10 : 0;
    const height = head + PAD + Math.max(28, ...cards.map((card) => noteHeight(card) + stackedHeight(card.groups)));
    for (const card of cards) {
      placed.nodes.push(Object.assign(card, {y, head, height}));
      let inside = y + head + noteHeight(card);
      for (const group of card.groups) {
        placed.groups.push({group, x: card.x + PAD, y: inside, width: cardWidth - 2 * PAD, height: groupHeight(group)});
        inside += groupHeight(group) + 10;
      }
    }
    for (const pill of pills) {
      const card = cards.find((each) => each.node.name === pill.address.node);
      placed.addresses.push({
        ...pill, state: classifyAddress(pill.address, card, groups), wire: card ? wirePath(pill, card, pointingTo(card)) : null,
      });
    }
    y += height + GAP;
  }
  for (const group of groups.filter((g) => !g.owner)) {
    placed.groups.push({group, x: 0, y, width: Math.min(width, 420), height: groupHeight(group)});
    y += groupHeight(group) + GAP;
  }
  // Keep the order of the spec, so that a group's element is not moved, and keeps the focus.
  placed.groups.sort((a, b) => groups.indexOf(a.group) - groups.indexOf(b.group));
  placed.height = Math.max(0, y - GAP + 4);
  return placed;
}

/** Returns the positions of addresses in centered rows that begin at `top`. */
function placePills(addresses, top, width) {
  const perRow = itemsPerRow(addresses.length, width, MIN_PILL_WIDTH);
  const pillWidth = Math.min(300, (width - GAP * (perRow - 1)) / perRow);
  return addresses.map((address, i) => {
    const row = Math.floor(i / perRow);
    const inRow = Math.min(perRow, addresses.length - row * perRow);
    const x = (width - pillWidth * inRow - GAP * (inRow - 1)) / 2 + (i % perRow) * (pillWidth + GAP);
    return {address, x, y: top + row * (PILL_HEIGHT + PILL_GAP), width: pillWidth};
  });
}

function classifyAddress(address, card, groups) {
  if (!address.known) return "unknown";
  if (!card) return "nowhere";
  const group = groups.find((g) => (g.resources ?? []).includes(address.name));
  return group && (group.owner !== address.node || group.availability.state !== "served") ? "astray" : "home";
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

function wirePath(pill, card, addressesOfCard) {
  const [x, y] = [pill.x + pill.width / 2, pill.y + PILL_HEIGHT];
  const endX = card.x + card.width / 2 + (addressesOfCard.indexOf(pill.address) - (addressesOfCard.length - 1) / 2) * 14;
  const bend = (card.y - y) * 0.55;
  return `M${x} ${y}C${x} ${y + bend} ${endX} ${card.y - bend} ${endX} ${card.y}`;
}

/** Draws the diagram. Calls `onSelect` with the {kind, name} of a clicked node or group, and the event. */
export function draw(root, state, selection, onSelect) {
  const width = Math.max(280, root.clientWidth || 640);
  const placed = computeLayout(state, width);
  // Turn off animations when the width has changed, so that a window resize does not look like a move.
  root.classList.toggle("still", root.dataset.width !== String(width));
  root.dataset.width = width;
  setAttributes(root, {viewBox: `0 0 ${width} ${placed.height}`, height: placed.height});
  const [wires, nodes, groups, addresses] = ensureLayers(root, ["wires", "nodes", "groups", "addresses"]);
  const wired = placed.addresses.filter((a) => a.wire);
  syncChildren(wires, wired.flatMap((a) => [{...a, kind: "wire"}, {...a, kind: "flow"}]),
    (a) => `${a.kind}-${a.address.name}`, () => svg("path"), drawWire);
  // Assume a larger font for a node's name, because the bold digits of an instance id are wider than
  // average letters.
  const nodeLabels = shortenAll(placed.nodes, ({node}) => node.name, (n) => n.width - 62 - estimateStateWidth(n.node), 16.5);
  const groupLabels = shortenAll(placed.groups, ({group}) => group.name, (g) => g.width - 44 - 8 * groupAppearance(g.group).word.length, 16);
  const addressLabels = shortenAll(placed.addresses, ({address}) => address.name, (a) => a.width - 30, 16);
  syncChildren(nodes, placed.nodes, (n) => n.node.name, (n) => createNode(n, onSelect),
    (element, n) => drawNode(element, n, nodeLabels.get(n.node.name), selection));
  syncChildren(groups, placed.groups, (g) => g.group.name, (g) => createGroup(g, onSelect),
    (element, g) => drawGroup(element, g, groupLabels.get(g.group.name), selection));
  syncChildren(addresses, placed.addresses, (a) => a.address.name, createAddress,
    (element, a) => drawAddress(element, a, addressLabels.get(a.address.name)));
}

/** Returns distinct labels for the items, which all fit the item that has the least room. */
const shortenAll = (items, nameOf, roomOf, fontSize) => shortenNames(items.map(nameOf), Math.min(...items.map(roomOf)), fontSize);

/** Creates a card's frame. Its tooltip is hidden from screen readers, which get the description. */
const createFrame = (radius) => svg("rect", {class: "frame", rx: radius, "aria-hidden": "true"}, svg("title"));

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
      createFrame(12),
      svg("circle", {class: "sign-of-life", r: 5, cx: 20, cy: 23}),
      svg("text", {class: "name", x: 34, y: 28}),
      svg("text", {class: "soft small", "text-anchor": "end", y: 28}),
      svg("text", {class: "where soft small", x: 34, y: 45}),
      svg("text", {class: "soft"})),
    (event) => onSelect({kind: "node", name: node.name}, event));
}

/** Returns a group's status label and colour class, based on its availability. */
function groupAppearance({state, availability}) {
  if (availability.outage === "intended") return {word: "stopped", colour: "idle"};
  if (availability.outage === "transient" || (state === "moving" && !availability.outage)) {
    return {word: state === "moving" ? "moving" : "starting", colour: "moving"};
  }
  return {word: describeAvailability(availability), colour: availability.probablyDown ? "not-served" : availability.state};
}

const isDraining = (node) => node.presence === "online" && node.member?.state === "draining";

const describeState = (node) => isDraining(node) ? `draining${node.standby ? ", standby" : ""}` : describePresence(node);

const estimateStateWidth = (node) => describeState(node).length * (node.presence === "unreachable" || node.poweredOff ? 9 : 7);

function drawNode(element, {node, groups, note, x, y, head, width, height: boxHeight}, label, selection) {
  const ownedGroups = groups.map((g) => g.name);
  const isSelected = selection?.kind === "node" && selection.name === node.name;
  setAttributes(element, {
    class: `node ${node.poweredOff ? "unreachable" : node.presence} ${node.standby ? "standby" : ""} ${isDraining(node) ? "draining" : ""} ${isSelected ? "chosen" : ""}`,
    transform: `translate(${x} ${y})`,
    "aria-pressed": isSelected,
    // A card's accessible name is its visible text, which users of voice control speak (WCAG 2.5.3).
    // The description adds what only the drawing shows, and the name in full.
    "aria-description": `node ${node.name}${ownedGroups.length ? ", owns " + ownedGroups.join(", ") : ""}`,
  });
  const [frame, , name, presence, where, noteText] = element.children;
  setAttributes(frame, {width, height: boxHeight});
  setText(frame.firstChild, `${node.name}: ${describeState(node)}`);
  setAttributes(presence, {x: width - PAD - 4});
  setText(name, label);
  setText(presence, describeState(node));
  setText(where, truncateToWidth(describeLocation(node), width - 34 - PAD, 10.5));
  patchChildren(noteText, note.map((line, i) =>
    svg("tspan", {x: PAD + 4, y: head + 14 + i * NOTE_LINE_HEIGHT}, i < note.length - 1 ? `${line} ` : line)));
}

/**
 * Returns the note on a node's card: why Handoff has powered it off, or whether a node that owns no
 * group could take over.
 */
function describeNode(node, {view: {groups = []}, suspension, powerOffs}) {
  if (node.poweredOff) return powerOffs[node.name];
  if (groups.some((g) => g.owner === node.name)) return "";
  if (node.presence !== "online") return "cannot take over";
  if (node.standby) return "kept empty: standby";
  if (suspension) return `takes nothing over while ${suspension}`;
  if (node.member) return node.member.state === "joining" ? "joining" : node.member.detail;
  const bars = groups.flatMap((g) => (g.ineligible ?? []).filter((bar) => bar.node === node.name).map(({why}) => ({group: g.name, why})));
  if (bars.length) {
    return [...Map.groupBy(bars, (bar) => bar.why)].map(([why, same]) => `not ${same.map((bar) => bar.group).join(", ")}: ${why}`).join("; ");
  }
  const lastResort = groups.find((g) => g.lastResort?.[node.name]);
  if (lastResort) return `takes over if ${lastResort.owner} fails`;
  return groups.some((g) => g.managed && g.backups?.includes(node.name)) ? "ready to take over" : "";
}

function createGroup({group}, onSelect) {
  return makeButton(
    svg("g", {},
      createFrame(8),
      svg("rect", {class: "stripe", width: 4, rx: 2, x: 7, y: 8}),
      svg("text", {class: "name", x: 20, y: 23}),
      svg("text", {class: "state small", "text-anchor": "end", y: 23}),
      svg("g", {})),
    (event) => onSelect({kind: "group", name: group.name}, event));
}

function drawGroup(element, {group, x, y, width, height: boxHeight}, label, selection) {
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
  setText(frame.firstChild, [`${group.name}: ${groupAppearance(group).word}`, ...serviceNames(group)].join("\n"));
  setText(name, label);
  setText(state, groupAppearance(group).word);
  const services = serviceNames(group).map((service) => findShownService(service, group));
  const labels = shortenAll(services, (s) => s.name, (s) => width - 54 - 6.4 * describeService(s).length, 13);
  syncChildren(list, services, (s) => s.name, createServiceRow,
    (line, s) => drawServiceRow(line, s, labels.get(s.name), 40 + LINE_HEIGHT * services.indexOf(s), width));
}

/** Returns a service's status on the node that runs its group. Without such a node, it is stopped. */
function findShownService(name, group) {
  const node = group.despiteStop ? group.availability.node : group.owner;
  const service = group.services.find((s) => s.name === name && s.node === node) ?? {name, state: "stopped"};
  return group.owner ? service : {...service, failCount: 0};
}

function createServiceRow() {
  return svg("g", {}, svg("circle", {class: "mark", r: 4, cx: 24}), svg("text", {x: 36}),
    svg("text", {class: "soft small", "text-anchor": "end"}));
}

function drawServiceRow(line, service, label, middle, width) {
  const [mark, name, words] = line.children;
  setAttributes(line, {class: `member ${service.state} ${service.failCount ? "failing" : ""}`});
  setAttributes(mark, {cy: middle});
  setAttributes(name, {y: middle + 4.5});
  setAttributes(words, {x: width - 12, y: middle + 4});
  setText(name, label);
  setText(words, describeService(service));
}

function createAddress() {
  return svg("g", {}, svg("rect", {class: "frame", rx: PILL_HEIGHT / 2, height: PILL_HEIGHT}),
    svg("text", {class: "name", "text-anchor": "middle", y: 17}),
    svg("text", {class: "soft small", "text-anchor": "middle", y: 31}), svg("title"));
}

function drawAddress(element, {address, x, y, width, state}, label) {
  setAttributes(element, {class: `address ${state}`, transform: `translate(${x} ${y})`, role: "img",
    "aria-label": `address ${address.name}, ${address.description}: ${address.place}`});
  const [frame, name, kind, title] = element.children;
  setAttributes(frame, {width});
  setAttributes(name, {x: width / 2});
  setAttributes(kind, {x: width / 2});
  const where = state === "home" ? address.description : address.place;
  setText(name, label);
  setText(kind, truncateToWidth(where, width - 30, 11.5));
  setText(title, `${address.name}: ${address.description}, ${address.place}`);
}
