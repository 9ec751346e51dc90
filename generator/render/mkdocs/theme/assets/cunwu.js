// Large type, reading aloud, long tables in parts, days left. Pages can be read without this script.
(function () {
  "use strict";
  var _ = window.cunwuFormat.translate;
  var root = document.documentElement;
// A private window may refuse to remember.

  function kept(key, value) {
    try {
      if (value !== undefined) localStorage[key] = value;
      return localStorage[key];
    } catch (refused) { return ""; }
  }
// Rows fold by "taps": a county's copy of an older script cannot open them.

  root.classList.add("js", "taps");
  if (kept("cunwuElder") === "yes") root.classList.add("elder");

  function elder(button) {
    function show(large) {
      button.setAttribute("aria-pressed", large);
      return large;
    }
    button.addEventListener("click", function () {
      kept("cunwuElder", show(root.classList.toggle("elder")) ? "yes" : "no");
    });
    show(root.classList.contains("elder"));
  }

  // A real button in the label's place; without scripts the box itself takes the keyboard.
  function drawer(label) {
    var box = document.getElementById("__drawer"), button = document.createElement("button");
    function show(open) {
      box.checked = open;
      button.setAttribute("aria-expanded", open);
    }
    button.type = "button";
    button.className = label.className;
    button.textContent = label.textContent;
    button.addEventListener("click", function () { show(!box.checked); });
    box.addEventListener("change", function () { show(box.checked); });
    document.addEventListener("keydown", function (event) {
      if (event.key === "Escape") show(false);
    });
    show(box.checked);
    label.replaceWith(button);
  }

  // What was typed goes on to the search page behind a "#": no server is told of it.
  function onward(form) {
    form.addEventListener("submit", function (event) {
      event.preventDefault();
      location.href = form.action + "#q=" + encodeURIComponent(form.querySelector("input").value.trim());
    });
  }

  function days(element) {
    var left = window.cunwuToday ? (Date.parse(element.dataset.due) - Date.parse(cunwuToday())) / 864e5 : NaN;
    // In a list of what is on display the days would push the lines below down.
    if (isNaN(left) || element.closest(".list .chip.ok")) return;
    var near = [_(" (1 day ago)"), _(" (today)"), _(" (1 day left)")][left + 1];
    element.append(near || (left > 0 ? _(" ({days} days left)", { days: left }) : _(" ({days} days ago)", { days: -left })));
  }

  // 听 and 发到群里, also on a card that is drawn later. Their scripts come with the first tap; the build adds the digests.
  var folder = document.currentScript.src.replace(/assets\/[^/]*$/, ""), scripts = {};
  function fetched(name) {
    return scripts[name] = scripts[name] || new Promise(function (done, failed) {
      var script = document.createElement("script");
      script.src = folder + name;
      script.onload = done;
      script.onerror = function () { delete scripts[name]; failed(); };
      document.head.append(script);
    });
  }
  document.addEventListener("click", function (event) {
    var button = event.target.closest("[data-listen], [data-read], [data-share]");
    if (!button) return;
    event.preventDefault();
    var shares = button.hasAttribute("data-share"), act = shares ? "cunwuShare" : "cunwuListen";
    if (window[act]) return window[act](button);
    // An iPhone speaks later only if it was asked to during a tap.
    if (!shares && window.speechSynthesis && window.SpeechSynthesisUtterance) speechSynthesis.speak(new SpeechSynthesisUtterance(""));
    if (button.hasAttribute("aria-busy")) return;
    button.setAttribute("aria-busy", true);
    var own = shares ? ["assets/qr.js", "assets/picture.js", "assets/share.js"] : ["assets/listen.js"];
    Promise.all(["assets/panel.js", "assets/points.js"].map(fetched)).then(function () {
      return Promise.all(own.map(fetched));
    }).then(function () {
      button.removeAttribute("aria-busy");
      window[act](button);
    }, function () {
      button.removeAttribute("aria-busy");
      alert(_("No connection. Please try again in a moment."));
    });
  });

  // An open row has a class, since an old browser cannot style a row by what is in it. The address may name one.
  document.addEventListener("toggle", function (event) {
    if (event.target.matches(".folds .lead > details:first-of-type")) event.target.closest("tr").classList.toggle("open", event.target.open);
  }, true);
  function unfold() {
    var row = document.getElementById(location.hash.slice(1));
    if (row && row.matches(".folds tr")) (row.querySelector(".lead > details") || {}).open = true;
    if (row && row.matches("details")) row.open = true;
    // An entry or a whole page may have moved to another file.
    var moved = row ? row.matches(".former-entry") && row.querySelector("[data-forward]") : document.getElementById("moved-to");
    if (moved) location.replace(moved.href);
    each(".former-entry[data-row]", function (notice) {
      if (row && row.id === notice.dataset.row) (row.querySelector(".lead") || row.cells[0]).append(notice);
    });
  }
  window.addEventListener("hashchange", unfold);
  document.addEventListener("DOMContentLoaded", unfold);

  // A table of a thousand rows is on the page whole; a small phone draws it in parts.
  var PART = 100;
  function inParts(table) {
    var rows = [].slice.call(table.tBodies[0] ? table.tBodies[0].rows : []);
    if (rows.length <= 2 * PART) return;
    var shown = 0, button = document.createElement("button");
    button.type = "button";
    button.className = "btn more";
    function show(until) {
      shown = Math.min(until, rows.length);
      rows.forEach(function (row, index) { row.hidden = index >= shown; });
      button.hidden = shown === rows.length;
      button.textContent = _("{shown} of {count} shown; show {more} more", { shown: shown, count: rows.length, more: Math.min(PART, rows.length - shown) });
    }
    function toTarget() {
      var wanted = location.hash.length > 1 && document.getElementById(decodeURIComponent(location.hash.slice(1)));
      var place = wanted ? rows.indexOf(wanted.closest("tr")) : -1;
      if (place < shown) return;
      show(place + PART);
      wanted.scrollIntoView();
    }
    button.addEventListener("click", function () { show(shown + PART); });
    window.addEventListener("hashchange", toTarget);
    window.addEventListener("beforeprint", function () { show(rows.length); });
    // After a filter has changed, the parts are of the rows that it selects.
    table.addEventListener("sifted", function () {
      rows = [].slice.call(table.querySelectorAll("tbody tr:not(.off):not(.other)"));
      show(PART);
    });
    table.after(button);
    show(PART);
    toTarget();
  }

  // One button walks along the rows, and puts a row's number into the panel for questions. asking.js does the rest.
  function asking(panel) {
    var input = panel.querySelector("input"), ways = panel.querySelector("details");
    each("[data-ask-here]", function (link) { link.href = "#ask"; });
    function load() {
      if (!ways || ways.open) fetched("assets/asking.js").catch(function () {});
    }
    panel.addEventListener("toggle", load, true);
    load();
    if (!input) return;
    var button = document.createElement("a");
    button.className = "btn";
    button.href = "#ask";
    button.addEventListener("click", function () {
      var row = button.closest("tr"), note = row.querySelector("[data-number]");
      input.value = note ? note.dataset.number : row.id.slice(1);
      input.dispatchEvent(new Event("input"));
      ways.open = true;
    });
    function stand(row) {
      if (!row) return;
      each("tr.asked", function (other) { other.classList.remove("asked"); });
      row.classList.add("asked");
      button.textContent = row.querySelector("td.in, td.out") ? _("Ask about this entry") : _("Ask about this row");
      (row.querySelector(".lead") || row.cells[0]).append(button);
    }
    document.addEventListener("click", function (event) {
      if (!event.target.closest("a, button")) stand(event.target.closest("tr[id]"));
    });
    function arrive() {
      var row = document.getElementById(location.hash.slice(1));
      if (row && row.tagName === "TR") stand(row);
    }
    window.addEventListener("hashchange", arrive);
    arrive();
  }

  // The QR code: its script is loaded when the address is opened. A desktop, which may print, opens it at once.
  function code(box) {
    function draw() {
      if (box.querySelector("svg") || !window.cunwuCode) return;
      box.querySelector("p").insertAdjacentHTML("beforebegin", cunwuCode.svg(box.dataset.code));
    }
    function load() {
      fetched("assets/qr.js").then(draw, function () {});
    }
    box.addEventListener("toggle", load);
    box.open = matchMedia("(min-width: 60em)").matches;
    window.addEventListener("beforeprint", draw);
  }

  function periods(link) {
    link.addEventListener("click", function (event) {
      event.preventDefault();
      fetched("assets/periods.js").then(function () {
        return window.cunwuPeriods(link);
      }).catch(function () { location.href = link.href; });
    });
  }

  function each(selector, act) {
    document.querySelectorAll(selector).forEach(act);
  }

  document.addEventListener("DOMContentLoaded", function () {
    each("[data-elder]", elder);
    each(".cw-bar__menu", drawer);
    each("[data-filter]", function () { fetched("assets/villages.js").catch(function () {}); });
    each("[data-find]", onward);
    each("[data-due]", days);
    each(".md-content table.rows", inParts);
    // In a county's own bar.
    each("[data-read]", function (button) { button.hidden = false; });
    each("[data-ask]", asking);
    each("[data-groups]", function () { fetched("assets/groups.js").catch(function () {}); });
    each(".entries", function (bill) { fetched("assets/bill.js").catch(function () { bill.id = ""; }); });
    // A cell that has only a row's history or reply does not show its column's heading.
    each("td > .life, td > .reply", function (note) {
      if (!note.previousSibling) note.parentNode.removeAttribute("data-label");
    });
    each("[data-periods]", periods);
    each("[data-code]", code);
  });
})();
