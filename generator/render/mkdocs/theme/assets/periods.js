// Opens and closes the list of months below 换月份. cunwu.js loads this script on the first tap.
// The months come from the item's page, so that a new month changes no older page.
(function () {
  "use strict";
  var list = Object.assign(document.createElement("nav"), { className: "periods", hidden: true });

  function addMonth(line, link) {
    var address = new URL(line.getAttribute("href"), link.href);
    // A period without a page links back to the item.
    if (address.pathname === link.pathname) return;
    line.querySelectorAll("small, .chip").forEach(function (note) { note.remove(); });
    var title = line.textContent.replace(link.dataset.periods, "").replace(/^[\s,:]+|[\s,:]+$/g, "");
    var month = Object.assign(document.createElement("a"), { className: "btn", textContent: title, href: address });
    if (address.pathname === location.pathname) month.setAttribute("aria-current", "page");
    list.append(month);
  }

  // Returns a promise that is rejected if the months cannot be loaded.
  window.cunwuPeriods = function (link) {
    (link.closest(".cw-side") || link).after(list);
    list.setAttribute("aria-label", link.textContent);
    link.setAttribute("aria-expanded", list.hidden);
    list.hidden = !list.hidden;
    if (list.firstChild) return Promise.resolve();
    return fetch(link.href).then(function (answer) { return answer.text(); }).then(function (text) {
      var periods = new DOMParser().parseFromString(text, "text/html").getElementById("periods");
      list.textContent = "";
      periods.querySelectorAll("a").forEach(function (line) { addMonth(line, link); });
    });
  };
})();
