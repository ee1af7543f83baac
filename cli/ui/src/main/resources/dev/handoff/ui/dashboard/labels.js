/** Fits text into an estimated width in pixels, because SVG text neither wraps nor shrinks. */

const countFittingChars = (width, fontSize) => Math.max(5, Math.floor(width / (fontSize * 0.56)));

function elideMiddle(content, maxChars) {
  const tail = Math.floor((maxChars - 1) / 2);
  return content.length <= maxChars ? content
    : `${content.slice(0, maxChars - 1 - tail)}…${content.slice(content.length - tail)}`.replace(/…+/g, "…");
}

/** Shortens one text by removing its middle. For a name among others, use `shortenNames`. */
export const truncateToWidth = (content, width, fontSize = 13) => elideMiddle(content, countFittingChars(width, fontSize));

/**
 * Returns a map from each name to a label that fits the width, and differs from all other labels.
 * Names that are too long lose what they have in common before they lose anything else.
 */
export function shortenNames(allNames, width, fontSize = 13) {
  const names = [...new Set(allNames)];
  const maxChars = countFittingChars(width, fontSize);
  const long = names.filter((name) => name.length > maxChars);
  const attempts = [elideSharedWords(long, maxChars), elideSharedEnds(long)]
    .map((shortened) => shortened.map((name) => elideMiddle(name, maxChars)));
  const labels = attempts.find((attempt) => new Set(attempt).size === long.length)
    ?? long.map((name, i) => `${elideMiddle(name, maxChars - 1 - String(i + 1).length)}#${i + 1}`);
  return new Map(names.map((name) => [name, labels[long.indexOf(name)] ?? name]));
}

/** Removes the words that all names have, from the left, until the names fit. */
function elideSharedWords(names, maxChars) {
  const split = names.map((name) => name.split(/[-_.]/));
  const shared = names.length > 1 ? split[0].filter((word) => split.every((words) => words.includes(word))) : [];
  return shared.reduce((shortened, word) => shortened.every((name) => name.length <= maxChars) ? shortened
    : shortened.map((name) => name.replace(/[^-_.…]+/g, (each) => each === word ? "…" : each).replace(/[-_.]?…[-_.…]*/g, "…")), names);
}

function elideSharedEnds(names) {
  if (names.length < 2) return names;
  const countShared = (charAt) => {
    let count = 0;
    while (count < names[0].length && names.every((name) => charAt(name, count) === charAt(names[0], count))) count++;
    return count;
  };
  const head = countShared((name, i) => name[i]);
  const tail = countShared((name, i) => name.at(-1 - i));
  return names.map((name) => `${head ? "…" : ""}${name.slice(head, name.length - tail)}${tail ? "…" : ""}`);
}

/** Returns the lines of a text. A word is split only if it is longer than a line. */
export function wrapToWidth(content, width, fontSize = 13) {
  const maxChars = countFittingChars(width, fontSize);
  return content.match(new RegExp(`\\S.{0,${maxChars - 1}}(?=\\s|$)|\\S{${maxChars}}`, "g")) ?? [];
}
