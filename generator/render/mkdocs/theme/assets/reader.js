// The last day of a list, the row that a search found, passing a page on, what changed since the last visit, reading without network.
(function () {
  "use strict";
  var words = window.cunwuWords || {};
  var script = document.currentScript, article = document.querySelector("article");
  var PLACES = { r: "table.rows tbody tr", a: ".article", s: "ol.stages > li" };

  function _(message, facts) { // what the page's language says instead
    return (words[message] || message).replace(/\{(\w+)\}/g, function (all, name) { return facts[name]; });
  }

  function make(tag, text, parent, look) {
    var element = document.createElement(tag);
    element.textContent = text;
    if (look) element.className = look;
    if (tag === "button") element.type = "button";
    return parent.appendChild(element);
  }

  // Today for every script, as 2026-10-20: the day in China, or the one that a demonstration's strip names.
  function today() {
    var named = document.querySelector("time[data-today]");
    return named ? named.getAttribute("datetime") : new Date(Date.now() + 288e5).toISOString().slice(0, 10);
  }
  window.cunwuToday = today;

  // A list of persons goes on its day, from a page too that lay open, was kept by a browser or is being printed:
  // when this clock says that the day in China is over, or the server does.
  function until(notice) {
    function close() {
      if (!notice.dataset.over) return;
      notice.textContent = notice.dataset.over;
      notice.removeAttribute("data-over");
      article.querySelectorAll("nav[data-lasting]").forEach(function (link) { notice.after(link); });
      [].slice.call(article.childNodes).forEach(function (part) {
        if (part !== notice && !/^(H1|HEADER|NAV)$/.test(part.tagName)) part.remove();
      });
    }
    function look() {
      if (today() > notice.dataset.until) close();
    }
    function ask() {
      look();
      if (notice.dataset.over && !document.hidden && window.fetch) fetch(location.href, { method: "HEAD", cache: "no-store" }).then(function (answer) {
        if (answer.status === 404 || answer.status === 410) close();
      }).catch(function () {});
    }
    window.addEventListener("pageshow", function (event) { // what came over the line just now need not be asked about
      var visit = performance.getEntriesByType("navigation")[0];
      if (event.persisted || visit && !visit.transferSize) ask();
    });
    document.addEventListener("visibilitychange", ask);
    window.addEventListener("beforeprint", look);
    setInterval(look, 3e4);
    look();
  }

  // Days that have passed leave their card, and those folded away move up.
  function passing(card) {
    var lists = card.querySelectorAll("ul"), room = lists[0].children.length;
    card.querySelectorAll("[data-last]").forEach(function (line) { if (line.dataset.last < today()) line.remove(); });
    while (lists[1] && lists[1].children.length && lists[0].children.length < room) lists[0].append(lists[1].children[0]);
    if (lists[1] && !lists[1].children.length) lists[1].parentNode.remove();
    if (!lists[0].children.length) card.remove();
  }

  // A township's page is built without its villages' records; their figures and late records come from the portal's page.
  function villages(card) {
    fetch(card.querySelector("a.more").href).then(function (answer) { return answer.text(); }).then(function (text) {
      var page = new DOMParser().parseFromString(text, "text/html");
      page.querySelectorAll("a[href]").forEach(function (link) { link.href = link.getAttribute("href").slice(3); });
      // The second name of each pair is that of a county's copy of the released template.
      card.replaceWith(page.querySelector(".accounts, .villages") || card, page.querySelector("[data-late]") || "", page.querySelector("[data-news], .news") || "");
    }).catch(function () {});
  }

  function goToPlace() {
    var wanted = /^#([ras])(\d+)$/.exec(location.hash);
    var place = wanted && article.querySelectorAll(PLACES[wanted[1]])[wanted[2] - 1];
    if (!place) return;
    // Rows may have been moved up, or divided into lists.
    var lists = place.closest(".row-lists"), number = lists ? wanted[2] : place.sectionRowIndex + 1;
    place = (lists || place.parentNode).querySelector('[data-r="' + number + '"]') || place;
    article.querySelectorAll(".found").forEach(function (former) { former.classList.remove("found"); });
    for (var around = (place.querySelector(".lead > details") || place).closest("details"); around; around = around.parentNode.closest("details")) around.open = true;
    var table = place.closest("table"), more = table && table.nextElementSibling; // a long table is drawn in parts
    while (place.hidden && more && more.matches("button.more") && !more.hidden) more.click();
    place.classList.add("found");
    place.tabIndex = -1;
    place.focus({ preventScroll: true });
    // Centring would hide the first line of a long article, or of an open row in large text.
    place.scrollIntoView();
  }

  // Paper has the order of the file, in which balances run.
  window.addEventListener("beforeprint", function () {
    document.querySelectorAll(".rows > tbody").forEach(function (body) {
      var rows = Array.from(body.rows), filed = [], put = function (row) { body.append(row); };
      rows.forEach(function (row, place) { filed[row.dataset.r || place + 1] = row; });
      filed.forEach(put);
      rows.forEach(addHistoryRow);
      window.addEventListener("afterprint", function () {
        body.querySelectorAll(".history").forEach(function (history) { history.remove(); });
        rows.forEach(put);
      }, { once: true });
    });
  });

  // In their own cells, a row's history and replies would take the width of the other columns.
  function addHistoryRow(row) {
    var parts = row.querySelectorAll(".life, .reply");
    if (!parts.length) return;
    var history = make("tr", "", row.parentNode, "history"), cell = make("td", "", history);
    cell.colSpan = row.cells.length;
    parts.forEach(function (part) { cell.append(part.cloneNode(true)); });
    row.classList.add("has-history");
    row.after(history);
  }

  // Kept on this device alone: what the village's pages held when the reader last said so.
  function changes(box) {
    var key = "cunwuSeen " + location.pathname, seen;
    try { seen = JSON.parse(localStorage.getItem(key)); } catch (refused) { return; }
    if (seen && seen.mark === box.dataset.mark) return;
    // A first visit has nothing to show here, so its request waits until the page is on the screen.
    new Promise(function (go) {
      if (seen) go();
      else requestAnimationFrame(function () { setTimeout(go, 500); });
    }).then(function () { return fetch(box.dataset.changes); }).then(function (answer) { return answer.json(); }).then(function (found) {
      var now = {}, fresh = [], other = [];
      found.pages.forEach(function (page) {
        if (!page[2] && !page[3]) return;
        now[page[0]] = page[3];
        if (!seen) return;
        if (!(page[0] in seen.pages)) fresh.push(page);
        else if (seen.pages[page[0]] !== page[3]) other.push(page);
      });
      function keep() {
        var kept = { mark: box.dataset.mark, pages: now, day: cunwuFormat.monthDay(today()) };
        try { localStorage.setItem(key, JSON.stringify(kept)); } catch (refused) { return; }
      }
      if (!fresh.length && !other.length) return keep();
      make("h2", _("Since your last visit ({day})", { day: seen.day }), box);
      make("p", [fresh.length && _("{count} newly published", { count: fresh.length }), other.length && _("{count} changed", { count: other.length })].filter(Boolean).join(pgettext("clauses", ", ")), box);
      var list = make("ul", "", box, "list");
      fresh.concat(other).forEach(function (page, n) {
        var link = make("a", "", make("li", "", list));
        link.href = page[0];
        make("span", page[1], link);
        make("span", n < fresh.length ? _("New") : page[3] ? pgettext("since the last visit", "Changed") : _("Awaiting correction"), link, n < fresh.length ? "chip ok" : "chip due");
      });
      make("button", _("Mark as seen"), make("p", "", box), "btn").addEventListener("click", function () {
        keep();
        box.hidden = true;
      });
      box.hidden = false;
    }).catch(function () {}); // without network there is nothing to compare
  }

  // Only a reader who asked the calculator to remember her household loads the scripts that show it.
  function household(box) {
    function load() {
      try {
        if (!localStorage.getItem(box.dataset.household)) return;
      } catch (refused) { return; }
      window.removeEventListener("pageshow", load);
      box.dataset.scripts.split(" ").forEach(function (address) {
        document.head.append(Object.assign(document.createElement("script"), { src: address, async: false }));
      });
    }
    window.addEventListener("pageshow", load);
    load();
  }

  function offline(page) {
    if (/^#from=/.test(location.hash)) page.querySelector("[data-offline]").hidden = false;
    var shelf = page.querySelector("[data-kept]");
    if (!shelf || !window.caches) return;
    caches.keys().then(function (names) {
      return Promise.all(names.filter(function (name) { return /^cunwu-pages/.test(name); }).map(function (name) {
        return caches.open(name).then(function (cache) {
          return cache.keys().then(function (kept) {
            return Promise.all(kept.map(function (request) {
              return /\/$/.test(request.url) && request.url !== location.href.split("#")[0] && cache.match(request).then(function (answer) { return answer.text(); }).then(function (text) {
                return [request.url, new DOMParser().parseFromString(text, "text/html").title];
              });
            }));
          });
        });
      }));
    }).then(function (lists) {
      var list = shelf.querySelector("ul");
      [].concat.apply([], lists).filter(Boolean).forEach(function (page) {
        var link = make("a", "", make("li", "", list));
        link.href = page[0];
        make("span", page[1], link);
        shelf.hidden = false;
      });
    });
    shelf.querySelector("button").addEventListener("click", function () {
      caches.keys().then(function (names) {
        return Promise.all(names.filter(function (name) { return /^cunwu-pages/.test(name); }).map(function (name) { return caches.delete(name); }));
      }).then(function () { shelf.hidden = true; });
    });
  }

  // Most apps ignore a download without a word.
  function downloadHint(link) {
    link.addEventListener("click", function () {
      alert(_("Tap … at the top right, open the page in the browser, and try again."));
    });
  }

  // The other language opens at the same place, such as a row. owners.js then puts a chosen owner into the link.
  document.addEventListener("click", function (event) {
    var link = event.target.closest(".cw-tongues a");
    if (link) link.href = link.href.split("#")[0] + location.hash;
  }, true);

  if (!article) return;
  article.querySelectorAll("[data-until]").forEach(until);
  article.querySelectorAll("[data-days]").forEach(passing);
  article.querySelectorAll("[data-villages]").forEach(villages);
  // A host has one error page. A reader who was in another language's folder goes on to that language's.
  article.querySelectorAll("[data-lost]").forEach(function (link) {
    if (location.pathname.startsWith(link.dataset.lost) && location.pathname !== link.pathname) location.replace(link.href);
  });
  article.querySelectorAll(".my-household").forEach(household);
  goToPlace();
  window.addEventListener("hashchange", goToPlace);
  article.querySelectorAll("[data-changes]").forEach(changes);
  if (article.querySelector("[data-kept]")) offline(article);
  var isInApp = /MicroMessenger|; wv\)|\(iP(?!.*Safari)/.test(navigator.userAgent);
  if (isInApp) article.querySelectorAll("a[download]").forEach(downloadHint);
  // Inside another app an iPhone keeps no page.
  if (isInApp && isSecureContext && !navigator.serviceWorker) {
    make("p", _("To read offline, tap … at the top right and open the page in the browser."), article);
  }
  if (script.dataset.worker && "serviceWorker" in navigator && isSecureContext) {
    window.addEventListener("load", function () {
      navigator.serviceWorker.register(script.dataset.worker).catch(function () {}); // reading needs no help
    });
  }
})();
