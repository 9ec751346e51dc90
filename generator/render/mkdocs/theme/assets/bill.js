// A month's bill: the rows by day or by size, or only some of them. owners.js adds the choice of an owner,
// and the links to and from a filtered view.
// render/village/year/bill_rows.py gives the rows their classes.
(function () {
  "use strict";
  var _ = window.cunwuFormat.translate;
  var bill = document.querySelector(".entries"), table = bill.querySelector("table"), body = table.tBodies[0];
  var finer = bill.querySelector(".finer"), filed = Array.from(body.rows), ALL = "tr", only = ALL;
  var count = finer.nextElementSibling, choices = make("p", "", finer);
  var bySize = toggle(_("Largest first")), asTable = toggle(_("Whole table"));
  // The section of the owner whose money is shown, or null for all owners.
  var owner = null;
  // What owners.js offers, and the element that loads it. Most readers choose nothing, and never need it.
  var owners = null, ownersScript = null;
  var folder = document.currentScript.src.replace(/assets\/[^/]*$/, "");

  function make(tag, text, parent, look) {
    return parent.appendChild(Object.assign(document.createElement(tag), { textContent: text, className: look }));
  }

  function each(selector, act) {
    document.querySelectorAll(selector).forEach(act);
  }

  function isOn(button) {
    return button.getAttribute("aria-pressed") === "true";
  }

  function toggle(label) {
    var button = make("button", label, choices, "btn");
    button.setAttribute("aria-pressed", false);
    button.addEventListener("click", function () { button.setAttribute("aria-pressed", !isOn(button)); });
    return button;
  }

  // An opening balance is in the head, so its row is listed only for a link, a correction or a reply.
  function repeatsHead(row) {
    return row.matches(".kept") && !row.matches(":target, .found") && !row.querySelector(".due[data-mark]");
  }

  function size(row) {
    return Math.max.apply(null, Array.from(row.querySelectorAll("td.in, td.out"), function (cell) {
      return +cell.textContent.replace(/[^0-9.]/g, "");
    }).concat(0));
  }

  // Old browsers do not keep equal rows in their order.
  function ordered() {
    return filed.map(function (row, place) {
      return [isOn(bySize) ? -size(row) : !isOn(asTable) && +row.dataset.at || 0, place];
    }).sort(function (a, b) { return a[0] - b[0] || a[1] - b[1]; }).map(function (pair) { return filed[pair[1]]; });
  }

  // The anchor from which owners.js restores the view. A filter is named after the first word of its selector.
  function viewAnchor() {
    return "#only=" + /\w+/.exec(only)[0] + "," + (owner ? owner.id : "");
  }

  function draw() {
    var rows = ordered(), book = finer.querySelector("[aria-current]"), names = book ? [book.dataset.group] : [], shown = 0;
    if (owner) names.push(owner.dataset.owner);
    bill.id = isOn(asTable) ? "" : "bill";
    bill.parentNode.classList.toggle("tabled", isOn(asTable));
    if (rows.some(function (row, place) { return body.rows[place] !== row; })) rows.forEach(function (row) { body.append(row); });
    rows.forEach(function (row) {
      row.classList.toggle("off", !row.matches(only) || Boolean(owner) && !row.classList.contains(owner.id));
      row.classList.toggle("away", only === ALL && !book && repeatsHead(row));
      if (!row.matches(".off, .other, .away")) shown++;
    });
    each("[data-only]", function (button) {
      button.setAttribute("aria-pressed", button.dataset.only === only && !(book && only === ALL));
      if (isOn(button) && only !== ALL && !button.closest(".off")) names.push((button.querySelector(".t b") || button.firstChild).textContent);
      if (button.matches("button.row")) button.hidden = !isOn(button) && (only !== ALL || Boolean(book || owner));
    });
    count.textContent = names.length ? _("Only {names}: {count} shown", { names: names.join(pgettext("clauses", ", ")), count: shown }) : "";
    bill.dataset.view = only !== ALL || book ? viewAnchor() : "";
    if (owners) owners.offerKind(count);
    table.dispatchEvent(new Event("sifted"));
  }

  function showAll() {
    only = ALL;
    each(".finer [aria-current]", function (book) { book.click(); });
  }

  function listEntries(section, selector) {
    owner = section;
    only = selector || ALL;
    draw();
  }

  // The page stays on the total until owners.js arrives. If that script fails, the styles show an owner's sum.
  function holdTotal(isHeld) {
    each(".owner:not(:target), .passed", function (section) { section.classList.toggle("passed", isHeld); });
    each('.owners [href="#owners"]', function (link) { link.setAttribute("aria-current", isHeld); });
  }

  // If the script is already on its way, "then" replaces what was to follow.
  function loadOwners(then) {
    ownersScript = ownersScript || make("script", "", document.head, "");
    ownersScript.onload = function () {
      owners = window.cunwuOwners(listEntries);
      then();
    };
    ownersScript.onerror = function () {
      ownersScript = null;
      holdTotal(false);
    };
    // The build adds the digest to this name.
    ownersScript.src = folder + "assets/owners.js";
  }

  // A link chooses an owner, a filter or a row. A link to a row wins over filters and folds.
  function arrive() {
    var namesChoice = document.querySelector(".owner:target") || /^#(owner|only)/.test(location.hash);
    if (owners) owners.followAddress();
    else if (namesChoice) loadOwners(arrive);
    var row = owners && owners.restoreView(bill) || body.querySelector("tr:target") || /^#r/.test(location.hash) && body.querySelector(".found");
    if (!row) return;
    if (owner && !row.classList.contains(owner.id)) owners.choose(null);
    if (row.matches(".off, .other")) showAll();
    draw();
    while (row.hidden) table.nextElementSibling.click();
    row.scrollIntoView();
  }

  function filterBy(button) {
    if (button.matches(".beyond")) owners.choose(null);
    only = isOn(button) ? ALL : button.dataset.only;
    if (button.dataset.only === ALL) showAll();
    draw();
    if (!owners) loadOwners(draw);
    var top = bill.getBoundingClientRect().top;
    if (top < 0 || top > innerHeight * .6) bill.scrollIntoView();
  }

  // Back must return to the same entries after a link, such as that of a receipt, has left the page.
  function keepView(link) {
    var row = link.closest(".entries tr");
    if (row || bill.dataset.view) history.replaceState(null, "", viewAnchor() + "," + (row ? row.id : ""));
  }

  // Without scripts, a bar is a link to its category's page.
  each("a[data-only]", function (link) { link.setAttribute("role", "button"); });
  // The listeners are the document's, because owners.js adds bars later.
  document.addEventListener("keydown", function (event) {
    if (event.key !== " " || !event.target.matches("a[data-only]")) return;
    event.preventDefault();
    event.target.click();
  });
  document.addEventListener("click", function (event) {
    var control = event.target.closest("a, [data-only]");
    if (!control || event.defaultPrevented) return;
    if (control.dataset.only) {
      event.preventDefault();
      filterBy(control);
    } else if (control.pathname !== location.pathname) {
      keepView(control);
    } else if (control.href === location.href) {
      arrive(); // the same link again changes no address
    }
  });
  each(".sift [aria-expanded]", function (button) {
    button.addEventListener("click", function () { button.setAttribute("aria-expanded", finer.classList.toggle("open")); });
  });
  // Search and paper go by its place in the file.
  filed.forEach(function (row, place) { row.dataset.r = place + 1; });
  each(".entries .life", function (history) { history.closest("tr").classList.add("corrected"); });
  finer.addEventListener("click", draw);
  window.addEventListener("hashchange", arrive);
  window.addEventListener("afterprint", draw);
  holdTotal(true);
  draw();
  arrive();
})();
