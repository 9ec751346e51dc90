// Puts the entry that a reader asks about into every message of the panel for questions, and copies that message.
// cunwu.js loads this script when the panel is opened.
(function () {
  "use strict";
  var _ = window.cunwuFormat.translate;
  var panel = document.querySelector("[data-ask]");
  var input = panel.querySelector("input");
  var message = panel.querySelector("[data-copied]");
  var said = panel.querySelector("[data-said]");
  var copyButton = Object.assign(document.createElement("button"), { type: "button", className: "btn", textContent: _("Copy") });
  var status = document.createElement("div");
  var pageReference = panel.dataset.ask;
  // What the panel says when the question is about the whole page.
  var texts = all(panel, "[data-ref], [data-copied]").map(function (part) { return { part: part, text: part.textContent }; });
  var links = all(panel, "a.btn").map(function (link) { return { link: link, href: link.href }; });
  var saidOfPage = said && said.textContent;

  function all(within, selector) {
    return Array.from(within.querySelectorAll(selector));
  }

  function spoken(number) {
    return number.replace(/^0+(?=\d+$)/, "");
  }

  function comparable(number) {
    return spoken(number.normalize("NFKC").replace(/[^0-9A-Za-z-]/g, "")).toLowerCase();
  }

  // A row keeps its first number in its id and its inquiry number.
  function referenceOf(row) {
    return row.id.slice(1);
  }

  // A renumbered row has a note with its present number.
  function numberOf(row) {
    var note = row.querySelector("[data-number]");
    return note ? note.dataset.number : referenceOf(row);
  }

  function rowNumbered(typed) {
    var rows = all(document, 'article [id^="n"]:not(.former-entry)');
    function findBy(keyOf) {
      return rows.find(function (row) { return comparable(keyOf(row)) === comparable(typed); });
    }
    return findBy(numberOf) || findBy(referenceOf);
  }

  function textIn(row, selector) {
    var part = row.querySelector(selector);
    return part ? part.textContent.replace(/\u2060/g, "").replace(/\s+/g, " ").trim() : "";
  }

  // Only a ledger's entry is described, and never with a person's name, because messages get forwarded.
  function described(row) {
    var bill = row.closest(".entries");
    if (!bill) return "";
    var amounts = [textIn(row, "td.in"), textIn(row, "td.out")].filter(Boolean).map(function (amount) {
      return (bill.dataset.unit || "#").replace("#", amount);
    });
    var description = row.hasAttribute("data-names") ? "" : textIn(row, ".lead summary");
    var facts = [textIn(row, ".day"), description].concat(amounts).filter(Boolean);
    return facts.length ? _(" The entry is: {entry}.", { entry: facts.join(pgettext("clauses", ", ")) }) : "";
  }

  function followInput() {
    var typed = input.value.trim();
    var row = typed && rowNumbered(typed);
    var reference = row ? pageReference + "-" + referenceOf(row) : pageReference;
    texts.forEach(function (own) { own.part.textContent = own.text.replace(pageReference, reference); });
    links.forEach(function (own) { own.link.href = own.href.replace(pageReference, reference); });
    if (row) message.append(described(row));
    if (said) said.textContent = row ? _("“Number {row}”", { row: spoken(numberOf(row)) }) : saidOfPage;
    status.textContent = typed && !row ? _("No entry on this page has that number.") : "";
    copyButton.textContent = _("Copy");
  }

  function copy() {
    var text = message.textContent;
    getSelection().selectAllChildren(message);
    if (!navigator.clipboard) return;
    navigator.clipboard.writeText(text).then(function () {
      if (message.textContent === text) copyButton.textContent = _("Copied");
    }, function () {});
  }

  copyButton.addEventListener("click", copy);
  message.after(document.createElement("br"), copyButton);
  if (!input) return;
  status.setAttribute("role", "status");
  input.parentNode.after(status);
  input.addEventListener("input", followInput);
  followInput();
})();
