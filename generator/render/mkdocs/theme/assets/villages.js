// Narrows the county's list of villages as the reader types. The button opens the village if only one is left.
(function () {
  "use strict";
  var folder = document.currentScript.src.replace(/assets\/[^/]*$/, ""), traditional = null;

  function each(selector, act) {
    document.querySelectorAll(selector).forEach(act);
  }

  function simplified(text) {
    var table = window.cunwuTraditional;
    if (!table) return text;
    return text.replace(/[\u3400-\u9fff]/g, function (mark) { return table[1][table[0].indexOf(mark)] || mark; });
  }

  // The table of traditional characters is large, so it is loaded only when a Chinese name is not found.
  function loadTraditional() {
    traditional = document.head.appendChild(document.createElement("script"));
    traditional.onload = function () { narrow(document.querySelector("[data-filter]").value); };
    traditional.src = folder + "assets/traditional.js";
  }

  // Each Latin word and each other character between blanks, in small letters and without accents.
  function wordsOf(text) {
    var words = simplified(text).normalize("NFKD").toLowerCase().replace(/[\u0300-\u036f]/g, "").match(/[a-z\d]+|[^\0-\x7f]/g) || [];
    return " " + words.join(" ") + " ";
  }

  function squeezed(text) {
    return wordsOf(text).replace(/ /g, "");
  }

  // The entries whose name is in `text` among other words. A name counts unless it is part of a longer one there.
  function namedIn(text, entries) {
    var typed = wordsOf(text), names = entries.map(function (entry) {
      return (entry.dataset.short || "").split("|").map(wordsOf).find(function (name) { return typed.includes(name); }) || "";
    });
    return entries.filter(function (entry, n) {
      return names[n] && !names.some(function (other) { return other !== names[n] && other.includes(names[n]); });
    });
  }

  function narrow(text) {
    var wanted = squeezed(text), entries = Array.from(document.querySelectorAll("[data-filter-list] [data-name]"));
    var matches = entries.filter(function (entry) { return squeezed(entry.dataset.name).includes(wanted); });
    if (!matches.length) matches = namedIn(text, entries);
    if (!matches.length && !traditional && /[\u3400-\u9fff]/.test(text)) loadTraditional();
    entries.forEach(function (entry) { entry.hidden = !matches.includes(entry); });
    each("#villages table", function (table) { table.hidden = !matches.length; });
    each("[data-no-village]", function (status) { status.textContent = matches.length ? "" : status.dataset.noVillage; });
    // On a phone, the chart would be between the box and the villages that it finds.
    each(".county-spending", function (chart) { chart.classList.toggle("wide", !!wanted); });
    each("[data-filter-list] details", function (fold) { fold.open = !!wanted; });
    each("[data-filter-list] section", function (section) {
      section.hidden = !section.querySelector("[data-name]:not([hidden])");
    });
  }

  each("form[action='#villages']", function (form) {
    form.addEventListener("submit", function (event) {
      event.preventDefault();
      var found = document.querySelectorAll("#villages [data-name]:not([hidden]) th a");
      location.href = found.length === 1 ? found[0].href : "#villages";
    });
  });

  each("[data-filter]", function (input) {
    input.addEventListener("input", function () { narrow(input.value); });
    // The reader may have typed before this script arrived.
    if (input.value) narrow(input.value);
  });
})();
