// Replaces the link on a kind's page with the county's comparison, and marks this village in it.
// If the county's page cannot be loaded, the link stays. If it has no comparison, the card is removed.
(function () {
  "use strict";
  var card = document.querySelector("[data-peers]");
  var link = card.querySelector("a.more");
  var flag = card.querySelector(".flag");

  // Returns the position on the axis in per cent, or null if the amount is outside it.
  function placeOf(amount, group) {
    var from = Number(group.dataset.from);
    var to = Number(group.dataset.to);
    if (amount < from || amount > to) return null;
    return to > from ? 100 * (amount - from) / (to - from) : 0;
  }

  function mark(place, label) {
    card.classList.add("marked");
    card.querySelector(".mine").setAttribute("cx", place + "%");
    flag.textContent = label;
    flag.style.left = place + "%";
    flag.style.transform = "translateX(-" + place + "%)";
  }

  function replace(element, message) {
    message.hidden = false;
    element.replaceWith(message);
  }

  function show(county) {
    var group = county.querySelector('[data-peers="' + card.dataset.peers + '"]');
    if (!group) return card.remove();
    var own = JSON.parse(card.dataset.figures)[group.dataset.since];
    var place = own ? placeOf(Number(own[0]), group) : null;
    var largest = card.querySelector("[data-since]");
    // The county may compare an earlier quarter than this village's newest.
    if (largest) largest.hidden = largest.dataset.since !== group.dataset.since;
    card.querySelector(".sub").textContent = group.dataset.caption;
    link.replaceWith(group.querySelector("[data-chart]"));
    if (place === null) replace(flag.parentNode, county.querySelector("[data-absent]"));
    else mark(place, own[1]);
  }

  if (window.fetch) fetch(link.href).then(function (answer) { return answer.text(); }).then(function (text) {
    show(new DOMParser().parseFromString(text, "text/html"));
  }).catch(function () {});
})();
