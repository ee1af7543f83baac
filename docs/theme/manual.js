// A link to a heading in the tab of the other cloud selects that tab.
function showTarget() {
  const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  const block = target?.closest(".tabbed-block");
  if (block && !block.checkVisibility()) {
    const index = [...block.parentElement.children].indexOf(block);
    block.closest(".tabbed-set").querySelectorAll(":scope > input")[index].click();
    target.scrollIntoView();
  }
}

// On a phone each row of a wide table is a block, in which a cell needs the name of its column.
for (const cell of document.querySelectorAll("article td")) {
  const column = cell.closest("table").rows[0].cells[cell.cellIndex].textContent;
  if (column) {
    cell.dataset.label = column;
  }
}

// The search finds nothing for a text with a colon, such as 'fence: stop' or the subject of a mail.
// Of a whole subject, only the part that says what has happened can name an entry.
document.querySelector(".md-search__input").addEventListener("input", ({target}) => {
  if (target.value.includes(":")) {
    target.value = target.value
      .replace(/^\S+: .*?(?:; (?:earlier: )?|, but )|^\S+: \S+ (?=is |moved )/, "")
      .replace(/ \(.*\)$|->/g, "")
      .replaceAll(":", " ");
    target.dispatchEvent(new KeyboardEvent("keyup"));
  }
});

addEventListener("load", showTarget);
addEventListener("hashchange", showTarget);

// Each word of a search also matches as a prefix, so the 'a' of "reboot a node" would find "Addresses".
// The index keeps all words, because alerts consist of words such as 'not' and 'all'. These are taken
// out of the query on its way to the theme's search worker, so the reader's text stays as it is.
const STOP_WORDS = /(?<!\S)(?:an?|the|and|or|of|to|in|on|at|for|from|with|by|as|is|are|be|it|its|this|that|i|my|we|our|do|does|did|can|how|what|when|which|if|no|but|vs|will|should|need|have|has|you|your|me|there)(?!\S)/gi;
const sendToWorker = Worker.prototype.postMessage;
Worker.prototype.postMessage = function (message, ...rest) {
  const query = typeof message?.data === "string" && message.data.replace(STOP_WORDS, "").trim();
  sendToWorker.call(this, query ? {...message, data: query} : message, ...rest);
};
