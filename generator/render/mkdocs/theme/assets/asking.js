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
  // Names the entry at the top of the panel, where "Ask about this entry" leads.
  var chosen = document.createElement("strong");
  var NUMBER_WORDS = piecesOf(_("“Number {row}”", { row: "" }));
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

  function piecesOf(text) {
    return text.normalize("NFKC").toLowerCase().match(/\d+|[a-z]+|[\u4e00-\u9fff]/g) || [];
  }

  // Punctuation, leading zeros and the words for "number" do not count. Any other word does: 记-021 is not 021.
  function comparable(number) {
    return piecesOf(number).filter(function (piece) { return !NUMBER_WORDS.includes(piece); }).map(spoken).join(" ");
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

  function voucherOf(row) {
    var bill = row.closest("[data-voucher]");
    var cell = bill && all(row, "td").find(function (cell) { return cell.dataset.label === bill.dataset.voucher; });
    return cell ? cell.textContent : "";
  }

  // Several entries may share a voucher.
  function rowsNumbered(typed) {
    var rows = all(document, 'article [id^="n"]:not(.former-entry)'), wanted = comparable(typed);
    var matches = [numberOf, referenceOf, voucherOf].map(function (keyOf) {
      return rows.filter(function (row) { return wanted && comparable(keyOf(row)) === wanted; });
    });
    return matches.find(function (found) { return found.length; }) || [];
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
    var rows = rowsNumbered(typed);
    var row = rows.length === 1 && rows[0];
    var reference = row ? pageReference + "-" + referenceOf(row) : pageReference;
    texts.forEach(function (own) { own.part.textContent = own.text.replace(pageReference, reference); });
    links.forEach(function (own) { own.link.href = own.href.replace(pageReference, reference); });
    if (row) message.append(described(row));
    var number = row ? _("“Number {row}”", { row: spoken(numberOf(row)) }) : "";
    if (said) said.textContent = number || saidOfPage;
    chosen.textContent = row ? described(row) || number : "";
    status.textContent = typed && !rows.length ? _("No entry on this page has that number.") : "";
    if (rows[1]) status.textContent = _("Several entries have that number. Open the one that you mean.");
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
  panel.querySelector("h2").after(chosen);
  input.addEventListener("input", followInput);
  followInput();
})();
