// Draws a page's points as the picture for a WeChat group: 750 × 1334, no type under 28 px. The desk uses it too.
// No sentence, remark, label or day is ever cut, for its end may take back its beginning: the picture grows instead.
(function () {
  "use strict";
  var WIDTH = 750, HEIGHT = 1334, EDGE = 40, ROOM = WIDTH - 2 * EDGE, LEAST = 28, FOOT = 220;
  var DEEP = "#0a4f3b", PALE = "#d3e9de", GOLD = "#ffd984", INK = "#1b2420", SOFT = "#4a544e", DUE = "#663c00";
  var TONES = { "in": ["#0a6243", "#e5f1ea"], out: ["#96360f", "#fcece1"] };
  // From roomy to tight; the first that fits is drawn. Type of the sentence, most lines, most days.
  var PLANS = [[52, 6, 4], [44, 6, 4], [40, 5, 4], [36, 5, 4], [36, 3, 4], [36, 3, 3], [36, 3, 2], [36, 3, 1]];
  // What no line ends within: a figure and its unit, a word, a character and the marks that close it.
  var PIECE = /[（「“(]*(?:[−+]?¥)?(?:[-−+]?\d(?:[\d,.:]*\d)?%?(?: ?[万亿]?[元户人年月日亩份笔])?(?: ?\d+ ?[月日]){0,2}|[A-Za-z'’]+|[\ud800-\udbff].|.)[，。、；：！？）」”,.;:)]*/g;
  var pen;

  function _(message, facts) { // what the page's language says instead
    return ((window.cunwuWords || {})[message] || message).replace(/\{(\w+)\}/g, function (all, name) { return facts[name]; });
  }

  function widthOf(text, size, bold) {
    pen.font = (bold ? "bold " : "") + size + 'px "PingFang SC","Noto Sans CJK SC","Microsoft YaHei",sans-serif';
    return pen.measureText(text).width;
  }

  function fitted(text, size, bold, room) {
    return Math.max(LEAST, Math.min(size, Math.floor(size * room / (widthOf(text, size, bold) || 1))));
  }

  // A text that is cut says so, and never ends within a figure.
  function wrapped(text, size, bold, room, most) {
    var lines = [[]];
    function add(piece) {
      var line = lines[lines.length - 1];
      if (widthOf(piece, size, bold) > room && piece.length > 2) return Array.from(piece).forEach(add);
      if (line.length && widthOf((line.join("") + piece).trim(), size, bold) > room) lines.push(line = []);
      if (line.length || piece !== " ") line.push(piece);
    }
    text.split("\n").forEach(function (part, n) {
      if (n) lines.push([]);
      (part.match(PIECE) || []).forEach(add);
    });
    if (lines.length > most) {
      var last = (lines = lines.slice(0, most))[most - 1];
      while (last.length && widthOf(last.join("") + "…", size, bold) > room) last.pop();
      last.push("…");
    }
    return lines.map(function (line) { return line.join("").trim(); }).filter(Boolean);
  }

  function write(text, size, bold, colour, x, middle, align) {
    var width = widthOf(text, size, bold);
    pen.fillStyle = colour;
    pen.textAlign = align || "left";
    pen.fillText(text, x, Math.round(middle + size * .36), ROOM);
    return width;
  }

  function fill(colour, x, y, width, height) {
    pen.fillStyle = colour;
    pen.fillRect(x, y, width, height);
  }

  // A block knows its height before it is painted.
  function block(height, paint) {
    return { height: height, paint: paint || function () {} };
  }

  function stack(blocks) {
    blocks = blocks.filter(Boolean);
    return block(blocks.reduce(function (sum, one) { return sum + one.height; }, 0), function (y) {
      blocks.forEach(function (one) { one.paint(y); y += one.height; });
    });
  }

  function paragraph(text, size, bold, colour, most, room, x) {
    var step = Math.round(size * 1.38);
    return stack(wrapped(text || "", size, bold, room || ROOM, most).map(function (line) {
      return block(step, function (y) { write(line, size, bold, colour, x || EDGE, y + step / 2); });
    }));
  }

  // Two texts at the two ends of a line, or one under the other.
  function ends(left, right) {
    var line = paragraph(left, fitted(left || "", 32, false, ROOM), false, PALE);
    if (!right || widthOf(left + right, 32) + 24 > ROOM) return stack([line, paragraph(right, 32, false, PALE)]);
    return block(line.height, function (y) {
      line.paint(y);
      write(right, 32, false, PALE, WIDTH - EDGE, y + line.height / 2, "right");
    });
  }

  function figure(points) {
    var parts = /^(.*\d) ?(.*)$/.exec(points.figure), number = parts[1], unit = parts[2];
    var heading = points.heading || "", half = Math.ceil(heading.length / 2);
    var room = ROOM - widthOf(unit, 60, true) - 12, beside = /^[\u4e00-\u9fff]{4}$/.test(heading) ? 140 : 0;
    var size = fitted(number, beside ? 184 : 150, true, room - beside), height = Math.max(size, beside);
    return stack([!beside && paragraph(heading, 40, true, "#fff"), block(height + (/,/.test(number) ? size / 10 : 0), function (y) {
      if (beside) [heading.slice(0, half), heading.slice(half)].forEach(function (words, n) {
        write(words, 58, true, "#fff", EDGE, y + height / 2 + 68 * n - 34);
      });
      var width = write(number, size, true, GOLD, EDGE + beside, y + height / 2);
      write(unit, 60, true, GOLD, EDGE + beside + width + 12, y + height / 2 + (size - 60) * .36);
    })]);
  }

  function head(points) {
    var size = fitted(points.title, 56, true, ROOM);
    var title = paragraph(points.title, size < 38 ? 44 : size, true, "#fff", 3);
    var parts = stack([block(24), title, points.figure && stack([
      block(22, function (y) { fill("#4b8370", EDGE, y + 10, ROOM, 2); }),
      figure(points),
      ends(points.below[0], points.below[1])
    ]), block(22)]);
    return block(parts.height, function (y) { fill(DEEP, 0, y, WIDTH, parts.height); parts.paint(y); });
  }

  function tiles(both) {
    var room = WIDTH / 2 - EDGE - 30;
    var size = Math.min.apply(null, both.map(function (tile) { return fitted(tile.figure, 60, true, room); }));
    return block(140, function (y) {
      both.forEach(function (tile, n) {
        var tone = TONES[tile.tone], x = n * WIDTH / 2;
        fill(tone[1], x, y, WIDTH / 2, 140);
        paragraph(tile.label, 32, true, tone[0], 1, room, x + EDGE).paint(y + 14);
        write(tile.figure, size, true, tone[0], x + EDGE, y + 94);
      });
    });
  }

  // On one line if any type allows it.
  function rowWords(text, room, x) {
    return paragraph(text, widthOf(text, LEAST) > room ? 32 : fitted(text, 36, false, room), false, INK, Infinity, room, x);
  }

  function line(one, n) {
    var size = fitted(one.figure || "", 40, true, ROOM * .55), taken = widthOf(one.figure || "", size, true);
    var isBelow = taken > ROOM * .6, room = isBelow ? ROOM : ROOM - taken - 20;
    var label = rowWords(one.label, room);
    var words = stack([label, isBelow && paragraph(one.figure, 34, true, INK)]), height = Math.max(58, words.height + 10);
    return block(height, function (y) {
      if (n) fill("#e2ded1", EDGE, y, ROOM, 2);
      words.paint(y + (height - words.height) / 2);
      if (!isBelow) write(one.figure || "", size, true, INK, WIDTH - EDGE, y + height / 2, "right");
    });
  }

  function day(one) {
    var width = widthOf(one.when, 30, true) + 24, room = ROOM - width;
    var words = rowWords(one.text, room, EDGE + width + 16);
    var height = Math.max(58, words.height + 6);
    return block(height, function (y) {
      fill("#fdeec9", EDGE, y + height / 2 - 24, width, 48);
      write(one.when, 30, true, DUE, EDGE + 12, y + height / 2);
      words.paint(y + (height - words.height) / 2);
    });
  }

  function list(title, all, most, row) {
    if (!all || !all.length || !most) return null;
    var rest = all.length - most, note = rest > 0 ? _("{count} more", { count: rest }) : "";
    var room = ROOM - widthOf(note, LEAST) - 16;
    var heading = paragraph(title, fitted(title, 32, true, room), true, SOFT, 2, room);
    return stack([block(Math.max(heading.height, note ? 44 : 0), function (y) {
      heading.paint(y);
      write(note, LEAST, false, SOFT, WIDTH - EDGE, y + 22, "right");
    })].concat(all.slice(0, most).map(row)));
  }

  // Each statement of an answer begins a line, behind a dot. One within brackets or quotes does not count.
  function statements(text, size) {
    var all = text.match(/(?:「[^」]*」|（[^）]*）|[^。])+。*/g) || [];
    if (all.length < 2) return paragraph(text, size, false, INK);
    return stack(all.map(function (one, n) {
      var words = paragraph(one.trim(), size, !n, INK, Infinity, ROOM - 28, EDGE + 28);
      return block(words.height + 6, function (y) { fill(DEEP, EDGE, y + size * .69 - 5, 10, 10); words.paint(y); });
    }));
  }

  function remarks(points) {
    var words = stack((points.remarks || []).map(function (text) {
      return paragraph(text, 30, false, DUE, Infinity, ROOM - 40, EDGE + 24);
    }));
    return words.height && block(words.height + 20, function (y) {
      fill("#fdf5e0", EDGE, y, ROOM, words.height + 20);
      fill("#d9a520", EDGE, y, 6, words.height + 20);
      words.paint(y + 10);
    });
  }

  // Only a notice's text is cut before the lines and days have made way. Beside a figure it is left out.
  function body(points, room) {
    var GAP = 16, prose = !points.figure && points.text, parts, left;
    function lay(plan) {
      parts = [
        stack((points.sentences || []).map(function (text) { return statements(text, plan[0]); })),
        list(points.linesTitle, points.lines, plan[1], line),
        remarks(points),
        list(_("Dates to remember, from {day}", { day: points.today }), points.days, plan[2], day)
      ].filter(function (part) { return part && part.height; });
      left = room - stack(parts).height - GAP * (parts.length + 1);
      var wanted = prose ? Math.min(7 * 50, paragraph(prose, 36, false, INK, 99).height) + GAP : 0;
      return left >= wanted;
    }
    PLANS.some(lay);
    if (prose && left >= 50 + GAP) {
      var text = paragraph(prose, 44, false, INK, 99);
      if (text.height > left - GAP) text = paragraph(prose, 36, false, INK, Math.floor((left - GAP) / 50));
      parts.splice(points.days && points.days.length ? -1 : parts.length, 0, text);
      left -= text.height + GAP;
    }
    var gap = GAP + Math.min(28, Math.floor(Math.max(left, 0) / (parts.length + 1)));
    return stack(parts.map(function (part) { return stack([block(gap), part]); }));
  }

  // Whole pixels to a module, and four modules of white around them.
  function code(rows, most, middle, centre) {
    var unit = Math.floor(most / (rows.length + 8)), side = unit * (rows.length + 8);
    var x = Math.round(centre - side / 2), y = Math.round(middle - side / 2);
    fill("#fff", x, y, side, side);
    rows.forEach(function (row, down) {
      row.forEach(function (dark, right) { if (dark) fill("#000", x + (right + 4) * unit, y + (down + 4) * unit, unit, unit); });
    });
  }

  // A picture with little else to say has its code large, in the room that is `free` above the foot.
  function foot(points, top, free) {
    var rows = points.address && cunwuCode.matrix(points.address), side = 0;
    fill("#f5f2e9", 0, top, WIDTH, FOOT);
    if (rows && free > 480) code(rows, Math.min(free - 40, 600), top - free / 2, WIDTH / 2);
    else if (rows) code(rows, side = FOOT - 10, top + FOOT / 2, WIDTH - 20 - side / 2);
    var room = ROOM - side, call = _("Scan for the whole page");
    var words = stack([
      rows && paragraph(call, fitted(call, 36, true, room), true, INK, 1, room),
      paragraph(points.source, LEAST, false, SOFT, 2, room),
      paragraph(_("Created on {day}", { day: points.today }), LEAST, false, SOFT, 1, room),
      points.isDemo && paragraph(_("Demo data, all fictitious"), LEAST, true, DUE, 1, room)
    ]);
    words.paint(top + (FOOT - words.height) / 2);
  }

  // Returns the picture as a data URL: WeChat can save and send that, and no other kind made on the phone.
  window.cunwuPicture = function (points) {
    var canvas = document.createElement("canvas");
    pen = canvas.getContext("2d");
    var top = stack([head(points), points.tiles && tiles(points.tiles)]);
    var all = stack([top, body(points, HEIGHT - FOOT - top.height)]);
    var end = Math.max(HEIGHT - FOOT, Math.ceil(all.height) + 16);
    canvas.width = WIDTH;
    canvas.height = end + FOOT;
    fill("#fff", 0, 0, WIDTH, canvas.height);
    all.paint(0);
    foot(points, end, end - all.height);
    return canvas.toDataURL("image/png");
  };
})();
