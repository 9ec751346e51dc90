// Draws each card of figures as a picture, so that a long press in WeChat forwards it.
"use strict";
(function () {
  var WIDTH = 720, MARGIN = 28, ROW = 56, CODE = 200;
  var FONT = 'px "PingFang SC","Noto Sans CJK SC","Microsoft YaHei",sans-serif';

  function draw(card, code) {
    var rows = [].slice.call(card.querySelectorAll("dl > div")), foot = card.querySelector("footer b");
    var canvas = document.createElement("canvas"), pen = canvas.getContext("2d"), y = 148;
    canvas.width = WIDTH;
    canvas.height = y + rows.length * ROW + 16 * card.querySelectorAll(".closing").length + (code ? CODE + 32 : 0);
    function band(colour, top, height, inset) { pen.fillStyle = colour; pen.fillRect(inset, top, WIDTH - 2 * inset, height); }
    function write(text, font, colour, x, line, room, align) {
      pen.font = font + FONT; pen.fillStyle = colour; pen.textAlign = align || "left"; pen.textBaseline = "middle";
      pen.fillText(text, x, line, room);
      return Math.min(room, pen.measureText(text).width);
    }
    band("#fff", 0, canvas.height, 0);
    band("#083d2e", 0, 132, 0);
    write(card.querySelector("header b").textContent, "bold 38", "#fff", MARGIN, 46, WIDTH - 2 * MARGIN);
    write(card.querySelector("header small").textContent, "27", "#fff", MARGIN, 96, WIDTH - 2 * MARGIN);
    rows.forEach(function (row) {
      var isClosing = row.className === "closing", weight = row.className ? "bold " : "";
      if (isClosing) { band("#17211d", y + 2, 3, MARGIN); y += 8; }
      var taken = write(row.lastChild.textContent, weight + (isClosing ? 42 : 34), "#17211d", WIDTH - MARGIN, y + ROW / 2, WIDTH / 2, "right");
      write(row.firstChild.textContent, weight + 28, "#17211d", MARGIN, y + ROW / 2, WIDTH - 3 * MARGIN - taken);
      y += ROW + (isClosing ? 8 : 0);
    });
    if (code) {
      band("#e4f1ec", y, CODE + 32, 0);
      pen.drawImage(code, MARGIN, y + 16, CODE, CODE);
      write(foot.textContent, "bold 32", "#17211d", CODE + 2 * MARGIN, y + 16 + CODE / 2, WIDTH - CODE - 3 * MARGIN);
    }
    var picture = new Image(), save = document.createElement("a"), hint = document.createElement("p");
    picture.src = save.href = canvas.toDataURL("image/png");
    picture.className = "share-picture"; picture.alt = card.textContent.replace(/\s+/g, " ");
    save.className = "btn"; save.textContent = card.dataset.share;
    save.download = card.querySelector("header b").textContent + ".png";
    hint.className = "detail"; hint.textContent = card.dataset.hint;
    [picture, save, hint].forEach(function (part) { card.parentNode.insertBefore(part, card); });
    card.hidden = true;
  }

  [].forEach.call(document.querySelectorAll("[data-share]"), function (card) {
    var svg = card.querySelector("footer svg"), code = new Image();
    if (!svg) return draw(card, null);
    svg = svg.cloneNode(true);
    svg.setAttribute("width", CODE); svg.setAttribute("height", CODE);
    code.onload = function () { draw(card, code); };
    code.src = "data:image/svg+xml," + encodeURIComponent(new XMLSerializer().serializeToString(svg));
  });
}());
