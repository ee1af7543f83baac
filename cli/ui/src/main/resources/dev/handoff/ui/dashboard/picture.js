/** Diagram of the nodes, their groups and the address assignments. */

import {button, fit, keyed, set, svg, text} from "./dom.js";

const GAP = 18;
const PAD = 14;
const HEAD = 46;
const WHERE = 14;
const LINE = 21;
const PILL = 38;
const DROP = 56;
const SMALLEST = 235;
const SMALLEST_PILL = 170;

/** Computes the layout. Pure, so it can be checked without a browser. */
export function layout(view, width) {
  // In one column, nodes with an address come first: a wire would otherwise seem to end at the node above.
  const hasAddress = (node) => Number(width < 2 * SMALLEST + GAP && (view.addresses ?? []).some((a) => a.node === node.name));
  const nodes = (view.nodes ?? []).toSorted((a, b) => hasAddress(b) - hasAddress(a));
  const groups = view.groups ?? [];
  const addresses = view.addresses ?? [];
  const homeless = groups.filter((g) => !g.owner);
  const slots = nodes.length;
  const columns = evenly(slots, width, SMALLEST);
  const cardWidth = (width - GAP * (columns - 1)) / columns;
  const perRow = evenly(addresses.length, width, SMALLEST_PILL);
  const pills = Math.ceil(addresses.length / perRow);
  const top = addresses.length ? pills * (PILL + 10) - 10 + DROP : 0;
  const placed = {nodes: [], groups: [], addresses: [], height: 0};

  let y = top;
  for (let first = 0; first < slots; first += columns) {
    const row = nodes.slice(first, first + columns);
    const inner = Math.max(28, ...row.map((n) => stack(groups.filter((g) => g.owner === n.name))));
    const head = HEAD + (row.some(whereabouts) ? WHERE : 0);
    row.forEach((node, i) => {
      const x = i * (cardWidth + GAP);
      placed.nodes.push({node, x, y, head, width: cardWidth, height: head + inner + PAD});
      let inside = y + head;
      for (const group of groups.filter((g) => g.owner === node.name)) {
        placed.groups.push({group, x: x + PAD, y: inside, width: cardWidth - 2 * PAD, height: height(group)});
        inside += height(group) + 10;
      }
    });
    y += head + inner + PAD + GAP;
  }
  for (const group of homeless) {
    placed.groups.push({group, x: 0, y, width: Math.min(width, 420), height: height(group)});
    y += height(group) + 10;
  }
  const pill = Math.min(300, (width - GAP * (perRow - 1)) / perRow);
  addresses.forEach((address, i) => {
    const row = Math.floor(i / perRow);
    const inRow = Math.min(perRow, addresses.length - row * perRow);
    const x = (width - pill * inRow - GAP * (inRow - 1)) / 2 + (i % perRow) * (pill + GAP);
    const top = row * (PILL + 10);
    const group = groups.find((g) => (g.resources ?? []).includes(address.name));
    const home = placed.nodes.find((n) => n.node.name === address.node);
    placed.addresses.push({
      address, x, y: top, width: pill,
      state: !address.known ? "unknown" : !home ? "nowhere" : group && (group.owner !== address.node || group.availability.state !== "served") ? "astray" : "home",
      wire: home ? curve(x + pill / 2, top + PILL, home, placed.addresses.length, addresses.length) : null,
    });
  });
  placed.height = Math.max(0, y - GAP + 4);
  return placed;
}

/** Returns the zone and the IP of a pool's member, whose name is only the id of its instance. */
const whereabouts = ({attributes}) => attributes?.pool ? [attributes.zone, attributes.ip].filter(Boolean).join(" · ") : "";

/** Returns the number of items per row that balances the rows. */
function evenly(count, width, smallest) {
  const most = Math.max(1, Math.floor((width + GAP) / (smallest + GAP)));
  return Math.max(1, Math.ceil(count / Math.max(1, Math.ceil(count / most))));
}

function members(group) {
  return (group.resources ?? []).filter((name) => (group.services ?? []).some((s) => s.name === name));
}

const height = (group) => 34 + LINE * members(group).length + (members(group).length ? 6 : 0);

const stack = (groups) => groups.reduce((sum, g) => sum + height(g) + 10, groups.length ? -10 : 0);

function curve(x, y, home, index, all) {
  const endX = home.x + home.width / 2 + (index - (all - 1) / 2) * 14;
  const endY = home.y;
  const bend = (endY - y) * 0.55;
  return `M${x} ${y}C${x} ${y + bend} ${endX} ${endY - bend} ${endX} ${endY}`;
}

/** Draws the diagram. Calls `choose` with the clicked {kind, name}. */
export function draw(root, view, chosen, choose) {
  const width = Math.max(280, root.clientWidth || 640);
  const placed = layout(view, width);
  // Animate moves, but not window resizes.
  root.classList.toggle("still", root.dataset.width !== String(width));
  root.dataset.width = width;
  set(root, {viewBox: `0 0 ${width} ${placed.height}`, height: placed.height});
  const [wires, nodes, groups, addresses] = layers(root, ["wires", "nodes", "groups", "addresses"]);
  const wired = placed.addresses.filter((a) => a.wire);
  keyed(wires, wired.flatMap((a) => [{...a, kind: "wire"}, {...a, kind: "flow"}]),
    (a) => `${a.kind}-${a.address.name}`, () => svg("path"), drawWire);
  keyed(nodes, placed.nodes, (n) => n.node.name, (n) => createNode(n, choose),
    (element, n) => drawNode(element, n, view, chosen));
  keyed(groups, placed.groups, (g) => g.group.name, (g) => createGroup(g, choose),
    (element, g) => drawGroup(element, g, chosen));
  keyed(addresses, placed.addresses, (a) => a.address.name, createAddress, drawAddress);
}

function layers(root, names) {
  if (!root.firstElementChild) {
    root.append(...names.map((name) => svg("g", {class: name})));
  }
  return [...root.children];
}

function drawWire(element, a) {
  set(element, {class: `${a.kind} ${a.state}`, d: a.wire, "aria-hidden": "true"});
  element.style.setProperty("d", `path("${a.wire}")`); // Browsers can animate this property.
}

function createNode({node}, choose) {
  return button(
    svg("g", {},
      svg("rect", {class: "frame", rx: 12}),
      svg("circle", {class: "sign-of-life", r: 5, cx: 20, cy: 23}),
      svg("text", {class: "name", x: 34, y: 28}),
      svg("text", {class: "soft small", "text-anchor": "end", y: 28}),
      svg("text", {class: "where soft small", x: 34, y: 45}),
      svg("text", {class: "soft", x: PAD + 4})),
    () => choose({kind: "node", name: node.name}));
}

export const AVAILABILITY = {served: "served", fallback: "NAT gateway", "not-served": "NOT SERVED", unknown: "not known"};

/** A group's label and color follow its availability. */
function look({state, availability}) {
  if (availability.outage === "intended") return {word: "stopped", colour: "idle"};
  if (availability.outage === "transient" || (state === "moving" && !availability.outage)) {
    return {word: state === "moving" ? "moving" : "starting", colour: "moving"};
  }
  return {word: AVAILABILITY[availability.state], colour: availability.state};
}

/** Returns the state of a node's link to each peer, as text. */
export const links = (node) => Object.entries(node.link ?? {}).map(([peer, state]) => `${peer}: ${LINK[state]}`);
const LINK = {up: "up", failsafe: "up, but that node cannot reach the store", down: "down", lost: "down", released: "down"};

export const PRESENCE = {online: "online", overdue: "no recent heartbeat", unreachable: "UNREACHABLE", "shut-down": "shut down", "never-seen": "never seen"};

function drawNode(element, {node, x, y, head, width, height: tall}, view, chosen) {
  const here = (view.groups ?? []).filter((g) => g.owner === node.name).map((g) => g.name);
  const draining = node.presence === "online" && node.member?.state === "draining";
  const state = (draining ? "draining" : PRESENCE[node.presence]) + (node.standby ? ", standby" : "");
  const is = chosen?.kind === "node" && chosen.name === node.name;
  set(element, {
    class: `node ${node.presence} ${node.standby ? "standby" : ""} ${draining ? "draining" : ""} ${is ? "chosen" : ""}`,
    transform: `translate(${x} ${y})`,
    "aria-pressed": is,
    "aria-label": `node ${[node.name, whereabouts(node)].filter(Boolean).join(", ")}: ${state}; ${here.length ? "owns " + here.join(", ") : standing(node, view)}`,
  });
  const [frame, , name, presence, where, idle] = element.children;
  set(frame, {width, height: tall});
  set(presence, {x: width - PAD - 4});
  // The bold digits of an instance's id are as wide as the letters of a larger font.
  text(name, fit(node.name, width - 62 - state.length * (node.presence === "unreachable" ? 9 : 6.6), 16.5));
  text(presence, state);
  text(where, fit(whereabouts(node), width - 34 - PAD, 10.5));
  set(idle, {y: head + 18});
  text(idle, here.length ? "" : fit(standing(node, view), width - 2 * PAD));
}

/** Whether a node that runs nothing could take over, and if not, why. */
function standing(node, view) {
  if (node.presence !== "online") return "cannot take over";
  if (node.standby) return "kept empty: standby";
  if (node.member) return node.member.state === "joining" ? "joining" : node.member.detail;
  const ineligible = (view.groups ?? []).flatMap((g) => (g.ineligible ?? [])
    .filter((bar) => bar.node === node.name).map((bar) => `not ${g.name}: ${bar.why}`));
  if (ineligible.length) return ineligible.join(", ");
  const lastResort = (view.groups ?? []).find((g) => g.lastResort?.[node.name]);
  return lastResort ? `takes over if ${lastResort.owner} fails` : "ready to take over";
}

function createGroup({group}, choose) {
  return button(
    svg("g", {},
      svg("rect", {class: "frame", rx: 8}),
      svg("rect", {class: "stripe", width: 4, rx: 2, x: 7, y: 8}),
      svg("text", {class: "name", x: 20, y: 23}),
      svg("text", {class: "state small", "text-anchor": "end", y: 23}),
      svg("g", {})),
    () => choose({kind: "group", name: group.name}));
}

function drawGroup(element, {group, x, y, width, height: tall}, chosen) {
  const is = chosen?.kind === "group" && chosen.name === group.name;
  set(element, {
    class: `group ${look(group).colour} ${is ? "chosen" : ""}`,
    "aria-pressed": is,
    "aria-label": `group ${group.name}: ${look(group).word}${group.owner ? " on " + group.owner : ""}; explain`,
  });
  element.style.transform = `translate(${x}px, ${y}px)`;
  const [frame, stripe, name, state, list] = element.children;
  set(frame, {width, height: tall});
  set(stripe, {height: tall - 16});
  set(state, {x: width - 12});
  text(name, fit(group.name, width - 120, 14));
  text(state, look(group).word);
  keyed(list, members(group), (m) => m, createMember, (line, m) => drawMember(line, m, group, width));
}

function createMember() {
  return svg("g", {}, svg("circle", {class: "mark", r: 4, cx: 24}), svg("text", {x: 36}),
    svg("text", {class: "soft small", "text-anchor": "end"}));
}

function drawMember(line, name, group, width) {
  const all = group.services.filter((s) => s.name === name);
  const mine = all.find((s) => s.node === group.owner) ?? all[0];
  const state = group.owner ? mine.state : "stopped";
  const counted = mine.failCount > 0 && group.owner;
  const middle = 40 + LINE * members(group).indexOf(name);
  const [mark, label, words] = line.children;
  set(line, {class: `member ${state} ${counted ? "failing" : ""}`});
  set(mark, {cy: middle});
  set(label, {y: middle + 4.5});
  set(words, {x: width - 12, y: middle + 4});
  text(label, fit(name, width - 160));
  text(words, counted ? `${state}, failed ${count(mine)}` : state);
}

/** How JSON writes an unlimited score or threshold, and the fail-count of a failed start. */
export const INFINITY = 1_000_000;

export const count = ({failCount, threshold}) =>
  failCount >= INFINITY ? "to start"
    : failCount <= threshold && threshold < INFINITY ? `${failCount} of ${threshold}` : `${failCount}×`;

function createAddress() {
  return svg("g", {}, svg("rect", {class: "frame", rx: PILL / 2, height: PILL}),
    svg("text", {class: "name", "text-anchor": "middle", y: 17}),
    svg("text", {class: "soft small", "text-anchor": "middle", y: 31}), svg("title"));
}

function drawAddress(element, {address, x, y, width, state}) {
  set(element, {class: `address ${state}`, transform: `translate(${x} ${y})`, role: "img",
    "aria-label": `address ${address.name}, ${address.description}: ${address.place}`});
  const [frame, name, kind, title] = element.children;
  set(frame, {width});
  set(name, {x: width / 2});
  set(kind, {x: width / 2});
  const where = state === "home" ? address.description : address.place;
  text(name, fit(address.name, width - 30, 14));
  text(kind, fit(where, width - 30, 11.5));
  text(title, `${address.name}: ${address.description}, ${address.place}`);
}
