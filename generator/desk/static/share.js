// Shows each message for the group as the public page's own picture, which a long press in WeChat forwards.
"use strict";
document.querySelectorAll("[data-points]").forEach(function (card) {
  var points = JSON.parse(card.dataset.points), picture = new Image(), save = card.querySelector("a");
  picture.src = save.href = cunwuPicture(points);
  picture.className = "share-picture";
  picture.alt = card.dataset.alt;
  save.download = points.title + ".png";
  card.insertBefore(picture, save);
  card.hidden = false;
});
