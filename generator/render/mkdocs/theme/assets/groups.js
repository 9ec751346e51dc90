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

  // The record's own word for a group, which is the same in every language.
  function nameOf(link) {
    return link.dataset.written || link.dataset.group;
  }

  function groups(nav) {
    // The attribute names the village. In a custom template it may be empty, and the choice is then for this list alone.
    var key = nav.hasAttribute("data-remembered") && "cunwuGroup " + (nav.dataset.remembered || location.pathname);
    nav.addEventListener("click", function (event) {
      var link = event.target.closest("a");
      if (!link) return;
      event.preventDefault();
      choose(link);
    });
    each("[data-group]", function (link) {
      if (key && !location.hash && nameOf(link) === kept(key)) choose(link);
    });
    function choose(link) {
      var group = link.getAttribute("aria-current") ? "" : link.dataset.group;
      if (key) kept(key, group && nameOf(link));
      each("[data-group]", function (other) { other.removeAttribute("aria-current"); });
      nav.parentNode.classList.toggle("narrowed", Boolean(group));
      if (group) link.setAttribute("aria-current", "true");
      each("[data-subtotal]", function (line) { line.hidden = Boolean(group) && line.dataset.subtotal !== group; });
      each("table.rows tbody tr", function (row) {
        var cell = row.querySelector('[data-label="' + nav.dataset.groups + '"]');
        row.classList.toggle("other", Boolean(group && cell && cell.textContent !== group));
      });
      each("table.rows", function (table) { table.dispatchEvent(new Event("sifted")); });
    }
  }

  each("[data-groups]", groups);
})();
