// The manual's search engine: MiniSearch with an English stemmer, so that "upgrading" finds "Upgrade".
// This web worker replaces the theme's own, and answers the same messages from the search box.
// hooks.py adds the two libraries to the site.
importScripts("minisearch.js", "stemmer.js");

const [SETUP, READY, QUERY, RESULT] = [0, 1, 2, 3];
const RUNBOOK_ENTRY = /^guides\/paged\.html#(?!on-)/; // "On AWS" and "On Oracle Cloud" only group the entries.
const EXCERPT_WORDS = 36;

// Unlike the usual lists, this one keeps 'not', 'no', 'all' and 'down', which distinguish one alert from another.
const STOP_WORDS = new Set(`a an and are as at be but by can did do does for from has have how i if in is it its me my
  need of on or our should that the there this to vs we what when which will with you your`.split(/\s+/));

const termOf = (word) => STOP_WORDS.has(word.toLowerCase()) ? null : stemmer(word.toLowerCase());
const wordsOf = (text) => text.toLowerCase().match(/\w+|->/g) ?? [];
const pageOf = (location) => location.split("#")[0];
const withoutTags = (html) => html.replace(/<[^>]+>/g, " ");

const engine = new MiniSearch({
  idField: "location",
  fields: ["title", "page", "text"],
  tokenize: (html) => html.split(/&#?\w+;|[^a-z\d]/i),
  processTerm: termOf,
});
const sections = new Map();

addEventListener("message", ({data: {type, data}}) => {
  if (type === SETUP) {
    index(data.docs);
    postMessage({type: READY});
  } else if (type === QUERY) {
    postMessage({type: RESULT, data: {items: byPage(search(data.trim().toLowerCase()))}});
  }
});

/** Indexes the sections that MkDocs has extracted. The top of each page is a section without an anchor. */
function index(docs) {
  for (const {location, title, text} of docs) {
    sections.set(location, {location, title: withoutTags(title), text: withoutTags(text)});
  }
  sections.forEach((section) => engine.add({...section, page: sections.get(pageOf(section.location)).title}));
}

function search(query) {
  const alerts = [...sections.keys()].filter((each) => RUNBOOK_ENTRY.test(each) && quotesAlert(query, sections.get(each)));
  const options = {
    boost: {title: 3, page: 2},
    // The reader may still be typing the last word.
    prefix: (_, position, terms) => position === terms.length - 1,
    boostDocument: (location) => alerts.includes(location) ? 10 : 1,
  };
  const hits = engine.search(query, options);
  // A typo matches no stem, and neither does a half-typed ending such as 'upgradi'.
  return hits.length > 0 ? hits : engine.search(query, {...options, fuzzy: 0.35});
}

/**
 * Returns whether a query was copied from the email of this runbook entry. It is then either the name of the alert,
 * which is the entry's anchor, or a subject, which contains the entry's heading with NODE and GROUP filled in.
 */
function quotesAlert(query, {location, title}) {
  const fixedWords = wordsOf(title.replace("&gt;", ">").replace(/\b[A-Z]+\b/g, ""));
  return location.endsWith(`#${query}`) || fixedWords.every((word) => wordsOf(query).includes(word));
}

/** Returns one list of results for each page. The search box requires the top of the page in each list. */
function byPage(hits) {
  const pages = new Map(hits.map((hit) => [pageOf(hit.id), []]));
  hits.forEach((hit) => pages.get(pageOf(hit.id)).push(hit));
  return [...pages].map(([page, found]) =>
    (found.some((hit) => hit.id === page) ? found : [...found, {id: page, score: 0, terms: []}]).map(result));
}

/** Returns a hit as the search box shows it: its title, and an excerpt that begins just before the first match. */
function result({id, score, terms}) {
  const {title, text} = sections.get(id);
  const highlighted = (html) =>
    html.replace(/&#?\w+;|[a-z\d]+/gi, (word) => terms.includes(termOf(word)) ? `<mark>${word}</mark>` : word);
  const words = text.split(/\s+/);
  const start = Math.max(0, words.findIndex((word) => highlighted(word) !== word) - 8);
  const end = start + EXCERPT_WORDS;
  const excerpt = (start > 0 ? "… " : "") + words.slice(start, end).join(" ") + (end < words.length ? " …" : "");
  return {location: id, score, title: highlighted(title), text: `<p>${highlighted(excerpt)}</p>`, terms: {}};
}
