// A list by group: the chosen group's rows alone, the whole list when it is chosen again.
(function () {
  "use strict";

  // A private window may refuse to remember.
  function kept(key, value) {
    try {
      if (value !== undefined) localStorage[key] = value;
      return localStorage[key];
    } catch (refused) { return ""; }
  }

  function each(selector, act) {
    document.querySelectorAll(selector).forEach(act);
  }

  function groups(nav) {
    var isRemembered = nav.hasAttribute("data-remembered");
    nav.addEventListener("click", function (event) {
      var link = event.target.closest("a");
      if (!link) return;
      event.preventDefault();
      choose(link);
    });
    each("[data-group]", function (link) {
      if (isRemembered && !location.hash && link.dataset.group === kept("cunwuGroup")) choose(link);
    });
    function choose(link) {
      var group = link.getAttribute("aria-current") ? "" : link.dataset.group;
      if (isRemembered) kept("cunwuGroup", group);
      each("[data-group]", function (other) { other.removeAttribute("aria-current"); });
      nav.parentNode.classList.toggle("narrowed", Boolean(group));
      if (group) link.setAttribute("aria-current", "true");
      each("[data-subtotal]", function (line) { line.hidden = Boolean(group) && line.dataset.subtotal !== group; });
      each("table.rows tbody tr", function (row) {
        var cell = row.querySelector('[data-label="' + nav.dataset.groups + '"]');
        row.classList.toggle("other", Boolean(group && cell && cell.textContent !== group));
        // It may stand in a part that is not drawn yet.
        if (group) row.hidden = false;
      });
    }
  }

  each("[data-groups]", groups);
})();
