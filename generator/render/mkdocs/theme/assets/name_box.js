// Finds a name in the list on this page, within the chosen group. What is typed is neither stored nor sent.
// The build puts `cunwuMasks`, the characters and words that hide a name or a part of it, before this script.
(function () {
  "use strict";
  var box = document.querySelector("[data-name-box]");
  if (!box) return;
  var HIDDEN = "\0";
  var input = box.querySelector("input");
  var status = box.querySelector("[role=status]");
  var list = box.parentNode;
  var rows = [].slice.call(list.querySelectorAll("table.rows tbody tr"));
  var names = rows.map(function (row) {
    return readName((row.querySelector(".lead summary") || row.querySelector(".lead") || row).textContent);
  });

  function plain(text) {
    return text.normalize("NFKC").toLowerCase().replace(/\u2060/g, "");
  }

  function fold(text) {
    return plain(text).replace(/\s/g, "");
  }

  // A word or a single character. A Latin word is a mask only as a whole, so the X of Xin hides nothing.
  function withMasksMarked(text) {
    var characters = plain(cunwuMasks.characters);
    cunwuMasks.words.forEach(function (word) { text = text.split(plain(word)).join(HIDDEN); });
    return text.replace(/[a-z]+|[^]/g, function (piece) {
      var isMask = piece.split("").every(function (mark) { return characters.includes(mark); });
      return isMask ? HIDDEN.repeat(piece.length) : piece;
    });
  }

  // `masked` is "" for a name that is shown in full. A note in brackets, such as a group, is not part of it.
  function readName(text) {
    var marked = fold(withMasksMarked(plain(text)));
    var masked = marked.replace(/(.)\(.*\)$/, "$1");
    return { text: fold(text), masked: masked.includes(HIDDEN) ? masked : "" };
  }

  // Whether `typed` may be the whole name. A run of masks stands for one or more characters.
  function mayBeWhole(masked, typed) {
    var shown = masked.split(/\0+/).map(function (part) { return part.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"); });
    return new RegExp("^" + shown.join(".+") + "$").test(typed);
  }

  // Whether `typed` may be a part of the name. The part must include a character that is shown.
  function mayBePart(masked, typed) {
    var own = Array.from(masked);
    var wanted = Array.from(typed);
    return own.some(function (first, start) {
      function isShown(mark, n) { return own[start + n] === mark; }
      function fits(mark, n) { return isShown(mark, n) || own[start + n] === HIDDEN; }
      return wanted.every(fits) && wanted.some(isShown);
    });
  }

  // The words of a name may be typed in either order.
  function matches(name, words) {
    if (words.every(function (word) { return name.text.includes(word); })) return true;
    if (!name.masked) return false;
    return [words.join(""), words.slice().reverse().join("")].some(function (typed) {
      return mayBeWhole(name.masked, typed) || mayBePart(name.masked, typed);
    });
  }

  // A row's group may be typed beside the name.
  function withoutGroup(words, row) {
    var groups = list.querySelector("[data-groups]");
    var cell = groups && row.querySelector('[data-label="' + groups.dataset.groups + '"]');
    var group = cell && plain(cell.textContent);
    return group && words.join(" ").replace(group, " ").match(/\S+/g) || words;
  }

  function isMasked(name) {
    return Boolean(name.masked);
  }

  // The names in the rows that `selector` matches. Rows that lack the typed name are "off", and groups.js marks
  // the rows outside the chosen group as "other".
  function namesIn(selector) {
    return names.filter(function (name, index) { return rows[index].matches(selector); });
  }

  // Where names are masked, the box can neither confirm a name nor rule one out.
  // A copy of an earlier template lacks some of these messages.
  function message() {
    var shown = namesIn(":not(.off):not(.other)");
    if (shown.length) return shown.some(isMasked) ? box.dataset.possible : "";
    if (namesIn(":not(.off)").length) {
      var group = list.querySelector("[data-group][aria-current]").dataset.group;
      return (box.dataset.elsewhere || "").split("{group}").join(group);
    }
    return names.some(isMasked) ? box.dataset.unsure : box.dataset.none;
  }

  function report() {
    status.textContent = list.matches(".searched") && message() || "";
  }

  function find(event) {
    if (event.isComposing) return;
    var words = plain(input.value).match(/\S+/g);
    list.classList.toggle("searched", Boolean(words));
    rows.forEach(function (row, index) {
      row.classList.toggle("off", Boolean(words) && !matches(names[index], withoutGroup(words, row)));
    });
    list.querySelectorAll("table.rows").forEach(function (table) { table.dispatchEvent(new Event("sifted")); });
  }

  // A table is sifted when the name or the group changes.
  list.addEventListener("sifted", report, true);
  input.addEventListener("input", find);
  input.addEventListener("compositionend", find);
})();
