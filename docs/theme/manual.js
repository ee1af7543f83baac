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

addEventListener("load", showTarget);
addEventListener("hashchange", showTarget);
