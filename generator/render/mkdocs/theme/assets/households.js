// Marks one's own village in the comparison. The page names no village: the address does (#qingshi), and that
// village's own file has its figures.
(function () {
  "use strict";
  var source = document.currentScript.dataset.source;

  function each(parent, selector, act) {
    [].forEach.call(parent.querySelectorAll(selector), act);
  }

  function mark(card, figure) { // figure: the amount, and as it is written
    var from = Number(card.dataset.from), to = Number(card.dataset.to);
    var place = to > from ? 100 * (figure[0] - from) / (to - from) : 0, flag = card.querySelector(".flag");
    if (place < 0 || place > 100) return false; // a village's pages may be older than this one
    card.querySelector("[data-figure]").textContent = figure[1];
    card.querySelector(".mine").setAttribute("cx", place + "%");
    flag.style.left = place + "%";
    flag.style.transform = "translateX(-" + place + "%)";
    return true;
  }

  function show(slug, village) {
    var count = 0;
    each(document, "[data-peers]", function (card) {
      var figure = village.figures[card.dataset.peers], isMarked = !!figure && mark(card, figure);
      card.classList.toggle("marked", isMarked);
      count += isMarked;
    });
    each(document, "[data-peers]", function (card) { card.hidden = count > 0 && !card.classList.contains("marked"); });
    each(document, "[data-peers] [data-own], [data-compared]", function (part) { part.hidden = !count; });
    each(document, "[data-uncompared]", function (part) { part.hidden = !slug || count > 0; });
    each(document, "[data-nobody]", function (part) { part.hidden = !!slug; });
    each(document, "[data-village]", function (part) { part.textContent = village["name-" + document.documentElement.lang] || village.name; });
    each(document, "[data-back]", function (link) {
      link.hidden = !slug;
      link.href = "../" + slug + "/";
    });
  }

  function look() {
    var slug = location.hash.slice(1);
    if (!/^[a-z][a-z0-9-]*$/.test(slug) || document.getElementById(slug) || !window.fetch) return;
    fetch(source.replace("/-/", "/" + slug + "/")).then(function (answer) { return answer.json(); }).then(function (village) {
      show(slug, village);
    }).catch(function () { show("", { name: "", figures: {} }); });
  }

  window.addEventListener("hashchange", look);
  look();
})();
