// Narrows the county's list of villages as the reader types. The button opens the village if only one is left.
(function () {
  "use strict";

  function each(selector, act) {
    document.querySelectorAll(selector).forEach(act);
  }

  function narrow(text) {
    var wanted = text.replace(/\s+/g, "").toLowerCase();
    each("[data-filter-list] [data-name]", function (entry) {
      entry.hidden = entry.dataset.name.toLowerCase().indexOf(wanted) < 0;
    });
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
