// Comfort only: every way through the desk works without this file.
"use strict";
(function () {
  document.querySelectorAll("[data-scripted]").forEach(function (note) { note.hidden = false; });

  // The button of an owed table opens the file chooser, and the chosen files are sent at once.
  document.querySelectorAll("[data-choose-files]").forEach(function (form) {
    var files = form.elements.files, button = form.querySelector("button");
    files.hidden = true;
    button.addEventListener("click", function (event) {
      event.preventDefault();
      files.value = "";
      files.click();
    });
    files.addEventListener("change", function () {
      if (!files.files.length) return;
      if (form.requestSubmit) form.requestSubmit(button);
      else form.submit();
    });
  });

  // A list offers the county's own items, and a last line that adds the others. Safari cannot hide options,
  // so the folded groups are taken out of the list.
  document.querySelectorAll("select").forEach(function (list) {
    var folded = Array.from(list.querySelectorAll("[data-folded]"));
    if (!folded.length || list.querySelector("[data-folded] :checked")) return;
    var more = new Option(folded[0].dataset.folded, "");
    folded.forEach(function (group) { group.remove(); });
    list.append(more);
    list.addEventListener("change", function () {
      if (!more.parentNode || !more.selected) return;
      more.replaceWith.apply(more, folded);
      list.selectedIndex = 0;
      try { list.showPicker(); } catch (unsupported) { list.focus(); }
    });
  });

  // A choice that another list depends on presses its button by itself.
  document.querySelectorAll("[data-sends]").forEach(function (choice) {
    var button = document.getElementById(choice.dataset.sends);
    button.parentNode.hidden = true;
    choice.addEventListener("change", function () { button.click(); });
  });

  // An embedded public page loses the site's menus and its 已公开, and is as tall as its text: one page scrolls.
  document.querySelectorAll("iframe.public-page").forEach(function (frame) {
    function fit() {
      var page = frame.contentDocument, article = page && page.querySelector("article");
      if (!article || !window.ResizeObserver) return;
      page.head.appendChild(page.createElement("style")).textContent =
        ".cw-top, .cw-demo, .md-skip, .md-sidebar, .md-content > nav, footer, article > p > .chip," +
        " .cw-title > p > .chip, .statement-notes > .chip," +
        " .cw-ask, .closing, [data-sign-off], [data-sign-off] ~ * { display:none !important } html { overflow-y:hidden }";
      article.querySelectorAll("a:not([href^='#'])").forEach(function (link) { link.target = "_top"; });
      new frame.contentWindow.ResizeObserver(function () {
        frame.style.height = article.getBoundingClientRect().bottom + frame.contentWindow.pageYOffset + 16 + "px";
      }).observe(article);
    }
    frame.addEventListener("load", fit);
    fit();
  });

  document.querySelectorAll("[data-ask]").forEach(function (button) {
    button.addEventListener("click", function (event) {
      if (!window.confirm(button.dataset.ask)) event.preventDefault();
    });
  });

  // WeChat's browser may lack the clipboard interface, so the text is selected and copied the old way.
  document.querySelectorAll("[data-copy]").forEach(function (button) {
    button.addEventListener("click", function () {
      window.getSelection().selectAllChildren(document.getElementById(button.dataset.copy));
      if (document.execCommand("copy")) button.lastChild.textContent = button.dataset.copied;
    });
  });

  // A slow request shows that it is running, and a second click is not sent.
  document.addEventListener("submit", function (event) {
    if (event.defaultPrevented) return;
    var pressed = event.submitter;
    window.setTimeout(function () {
      event.target.querySelectorAll("button").forEach(function (one) { one.disabled = true; });
      if (pressed && !pressed.classList.contains("unseen")) {
        pressed.dataset.said = pressed.textContent;
        pressed.textContent = pressed.dataset.busy || document.body.dataset.busy;
      }
    }, 0);
  });
  window.addEventListener("pageshow", function () {
    document.querySelectorAll("button:disabled").forEach(function (one) {
      one.disabled = false;
      if (one.dataset.said) { one.textContent = one.dataset.said; delete one.dataset.said; }
    });
  });
  document.querySelectorAll("[data-back]").forEach(function (link) {
    // Going back keeps the input of the previous page.
    link.addEventListener("click", function (event) {
      if (window.history.length > 1) { event.preventDefault(); window.history.back(); }
    });
  });

  var drop = document.querySelector("[data-drop]");
  if (drop) {
    drop.classList.add("scripted");
    var chooser = drop.querySelector("input[type=file]"), zone = drop.querySelector(".zone"), told = drop.querySelector("[data-zone]");
    // Choosing files sends the form at once: it needs no other input.
    var take = function () {
      if (!chooser.files.length) return;
      told.textContent = Array.from(chooser.files, function (file) { return file.name; }).join(document.body.dataset.listMark);
      if (drop.requestSubmit) drop.requestSubmit(drop.querySelector("button.main"));
      else drop.submit();
    };
    // After going back, the same file must count as a new choice.
    chooser.addEventListener("click", function () { chooser.value = ""; });
    chooser.addEventListener("change", take);
    // A file that misses the zone must not replace the page.
    ["dragover", "drop"].forEach(function (name) {
      document.addEventListener(name, function (event) { event.preventDefault(); });
    });
    document.addEventListener("dragover", function () { zone.classList.add("over"); });
    document.addEventListener("dragleave", function () { zone.classList.remove("over"); });
    document.addEventListener("drop", function (event) {
      zone.classList.remove("over");
      if (!event.dataTransfer || !event.dataTransfer.files.length) return;
      chooser.files = event.dataTransfer.files;
      take();
    });
  }

  // Text that is typed and not sent yet survives a change of language. Passphrases are not stored.
  var TYPED_KEY = "cunwu-typed";
  function typedBoxes() {
    return Array.from(document.querySelectorAll("form textarea, form select, form input")).filter(function (box) {
      return box.name && !/^(hidden|password|file)$/.test(box.type);
    });
  }
  function isTicked(box) { return box.type === "checkbox" || box.type === "radio"; }
  function isChanged(box) {
    if (box.options) return box.selectedIndex >= 0 && !box.options[box.selectedIndex].defaultSelected;
    return isTicked(box) ? box.checked !== box.defaultChecked : box.value !== box.defaultValue;
  }
  function boxId(box, index) { return index + " " + box.name; }
  document.querySelectorAll("a.language").forEach(function (link) {
    link.addEventListener("click", function () {
      var values = {};
      typedBoxes().forEach(function (box, index) {
        if (isChanged(box)) values[boxId(box, index)] = isTicked(box) ? box.checked : box.value;
      });
      window.sessionStorage.setItem(TYPED_KEY, JSON.stringify(values));
    });
  });
  try {
    var typedBefore = JSON.parse(window.sessionStorage.getItem(TYPED_KEY)) || {};
    window.sessionStorage.removeItem(TYPED_KEY);
    typedBoxes().forEach(function (box, index) {
      var value = typedBefore[boxId(box, index)];
      if (value === undefined) return;
      box[isTicked(box) ? "checked" : "value"] = value;
      if (!isTicked(box) && !box.options && box.closest("details")) box.closest("details").open = true;
    });
  } catch (storageIsOff) { /* The page then opens as it is stored. */ }

  // A long form is saved every few seconds, so that a closed window loses nothing.
  var long = document.querySelector("form.document"), waits = null, isSaving = false;
  if (long && window.fetch) {
    long.addEventListener("input", function (event) {
      if (event.target.type === "file" || event.target.name === "pasted" || waits) return;
      waits = window.setTimeout(keep, 5000);
    });
    long.addEventListener("submit", function () { window.clearTimeout(waits); });
  }
  function keep() {
    // Only one autosave runs at a time, so that an older one never overwrites a newer one.
    waits = isSaving ? window.setTimeout(keep, 1000) : null;
    if (isSaving) return;
    isSaving = true;
    var sent = new FormData(long);
    sent.delete("text"); sent.delete("pasted"); sent.set("act", "keep");
    window.fetch(long.action, { method: "POST", body: sent, credentials: "same-origin" }).then(function (answer) {
      if (!answer.ok) return;
      return answer.text().then(function (version) { long.elements.version.value = version; });
    }).catch(function () {}).then(function () { isSaving = false; });
  }

  // Two touches on a picture, at opposite corners, add one area to black out.
  document.querySelectorAll("[data-cover]").forEach(function (card) {
    var picture = card.querySelector("svg"), list = card.querySelector(".bars"), corner = null;
    function draw(left, top, right, bottom) {
      var shape = document.createElementNS("http://www.w3.org/2000/svg", "polygon");
      shape.setAttribute("points", [[left, top], [right, top], [right, bottom], [left, bottom]].join(" "));
      picture.append(shape);
      return shape;
    }
    picture.addEventListener("click", function (event) {
      var box = picture.getBoundingClientRect();
      var x = Math.round((event.clientX - box.left) / box.width * 1000), y = Math.round((event.clientY - box.top) / box.height * 1000);
      if (!corner) { corner = { x: x, y: y, mark: draw(x - 8, y - 6, x + 8, y + 6) }; return; }
      corner.mark.remove();
      var shape = draw(Math.min(x, corner.x), Math.min(y, corner.y), Math.max(x, corner.x), Math.max(y, corner.y));
      corner = null;
      var line = document.createElement("li"), label = document.createElement("label"), tick = document.createElement("input");
      label.className = "check"; tick.type = "checkbox"; tick.checked = true;
      tick.name = "bar." + card.dataset.cover; tick.value = shape.getAttribute("points");
      label.append(tick, " " + card.dataset.byHand); line.append(label); list.append(line);
    });
    list.addEventListener("change", function (event) {
      picture.querySelectorAll("polygon").forEach(function (shape) {
        if (shape.getAttribute("points") === event.target.value) shape.toggleAttribute("data-off", !event.target.checked);
      });
    });
  });

  var grid = document.querySelector("form.grid");
  if (!grid) return;
  // The button for saving appears with the first cell that is open for typing; a category saves itself.
  var save = grid.querySelector("[data-save]");
  save.hidden = !grid.querySelector("td.open:not(.unsure)");
  grid.addEventListener("change", function (event) {
    if (save.hidden && event.target.matches(".pinned select")) save.click();
  });
  grid.addEventListener("click", function (event) {
    var cell = event.target.closest("td");
    if (!cell || !cell.id || cell.classList.contains("open") || event.target.closest("button, a")) return;
    open(cell);
  });
  // What is typed and not saved goes along with any answer, and is saved before any link is followed.
  function typed() {
    return Array.from(grid.querySelectorAll("[name^='cell.']")).filter(function (input) {
      return input.value !== grid.elements[input.name.replace("cell", "was")].value;
    });
  }
  document.addEventListener("submit", function (event) {
    var form = event.target;
    if (form === grid || !form.elements.version) return;
    function carry(name, value) {
      form.append(Object.assign(document.createElement("input"), { type: "hidden", className: "carried", name: name, value: value }));
    }
    form.querySelectorAll(".carried").forEach(function (old) { old.remove(); });
    typed().forEach(function (input, index) {
      var was = grid.elements[input.name.replace("cell", "was")];
      if (!index) carry("with_cells", "1");
      carry(input.name, input.value); carry(was.name, was.value);
    });
  });
  document.addEventListener("click", function (event) {
    var link = event.target.closest("a[href]");
    if (!link || !typed().length) return;
    var isHere = link.pathname + link.search === window.location.pathname + window.location.search;
    if ((isHere && link.hash) || link.target || link.pathname.includes("/marked/") || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    // If saving fails, the form itself is sent, so that its page says why.
    window.fetch(grid.action, { method: "POST", body: new URLSearchParams(new FormData(grid)), redirect: "manual" }).then(function (answer) {
      if (answer.type === "opaqueredirect") window.location.assign(link.href);
      else save.click();
    }, function () { save.click(); });
  });
  function open(cell) {
    var kept = cell.querySelector(".was"), shown = cell.querySelector("[data-text]");
    var text = "hidden" in cell.dataset ? "" : (shown || cell).textContent.trim();
    // Where only certain words are allowed they are offered.
    var words = "choice" in cell.dataset && document.getElementById("words-" + cell.id.replace(/[0-9]+/, ""));
    var was = document.createElement("input"), input = document.createElement(words ? "select" : "input");
    if (words) {
      input.append(words.content.cloneNode(true));
      if (!Array.from(input.options).some(function (one) { return one.value === text; })) {
        input.prepend(new Option(text, text, true, true));
      }
    }
    was.type = "hidden"; was.name = "was." + cell.id; was.value = text;
    input.name = "cell." + cell.id; input.value = text; input.autocomplete = "off";
    input.setAttribute("aria-label", cell.id);
    if (!words) input.size = Math.max(6, Math.min(24, text.length * 2));
    cell.textContent = ""; cell.append(was, input); if (kept) cell.append(kept);
    cell.classList.add("open");
    if (!words || !cell.classList.contains("pinned")) save.hidden = false;
    input.focus(); if (input.select) input.select();
  }
  // Enter goes to the next open cell, as in a spreadsheet; in the last one it saves.
  grid.addEventListener("keydown", function (event) {
    if (event.key !== "Enter" || !event.target.matches("td input")) return;
    var inputs = Array.from(grid.querySelectorAll("td.open input:not([type=hidden]), td.open select"));
    var next = inputs[inputs.indexOf(event.target) + 1];
    if (next) { event.preventDefault(); next.focus(); if (next.select) next.select(); }
  });
  // The cell to fix may be beyond the edge of the grid. Only a returned row moves the page too, because the
  // reviewer's reason is repeated above it; an error's advice is beside or above the grid.
  var returned = grid.querySelector("tr.returned"), frame = grid.querySelector(".scroll");
  var toFix = grid.querySelector("td.error") || (returned && document.getElementById(returned.dataset.cell));
  if (toFix && !window.location.hash) {
    var box = toFix.getBoundingClientRect(), edge = frame.getBoundingClientRect();
    frame.scrollLeft += Math.max(0, box.right - edge.right + 24);
    frame.scrollTop += Math.max(0, box.bottom - Math.min(edge.bottom, window.innerHeight) + 48);
    if (returned && toFix.getBoundingClientRect().bottom > window.innerHeight) toFix.scrollIntoView({ block: "center", inline: "nearest" });
  }
  var first = document.querySelector("td:target input:not([type=hidden]), td.error.open input:not([type=hidden])");
  if (first && window.location.hash) { first.focus(); first.select(); }
}());
