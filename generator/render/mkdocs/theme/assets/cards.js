// Draws the computed answers that search has found. search.js loads it with the index.
self.cunwuCards = function (words, say, make) {
  "use strict";

  function shape(tag, attributes, parent) {
    var element = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (var name in attributes) element.setAttribute(name, attributes[name]);
    return parent.appendChild(element);
  }

  function icon(name, parent) {
    make("i", "i i-" + name + (name === "right" ? " go" : ""), parent);
    return parent;
  }

  // The markup of the filter figure_rows.
  function rowsOf(text, item) {
    var ROW = /((?:\d[\d,.]* )?[^：；。 ]{1,18}?)( -?\d[\d,.]* [\u4e00-\u9fff]{1,3}|\d{4}年\d+月\d+日(?=。))([，。])/g;
    if (text.replace(ROW, "")) item.append(text);
    else text.replace(ROW, function (all, label, figure, mark) {
      var row = make("span", "head", item, label);
      make("b", "", row, figure);
      make("i", "", row, mark).hidden = true;
    });
  }

  // The markup of parts.bars.
  function linesOf(lines, isOutgoing, parent) {
    var rows = make("ul", "rows", parent);
    lines.forEach(function (line) {
      var item = make("li", "", rows), row = make(line[3] ? "a" : "div", "row", item), text = make("span", "t", row), head = make("span", "head", text);
      item.dataset.line = "";
      make("span", "", head, line[0]);
      head.append(" ");
      if (line[1]) make("b", line[1].length < 16 ? "amt" : "", head, line[1]);
      if (line[2]) text.append(" ", make("small", "", null, line[2]));
      if (line[4]) {
        var bar = shape("svg", { "class": isOutgoing ? "m out" : "m", "aria-hidden": true }, text);
        shape("rect", { width: line[4] + "%", height: "100%", rx: 3 }, bar);
      }
      if (line[3]) icon("right", row).href = "../" + line[3];
    });
    return rows;
  }

  function readsOut(lines, text) {
    return lines.length > 1 && lines.every(function (line) { return line[1] && text.includes(line[0].split(/ ?[（(]/)[0]) && text.includes(line[1]); });
  }

  // The markup of parts.answer, with two buttons more: listening and sharing read either.
  function cardOf(found) {
    var card = make("section", "card flush" + (found.figure ? " split" : "")), hero = make("div", "hero said", card), body = make("div", "body", card);
    card.dataset.answer = found.private ? "private" : "";
    if (found.isNear) make("p", "note", hero, words.near);
    make(found.figure && found.heading ? "p" : "h2", "", hero, found.asked[0]).dataset.question = "";
    if (found.figure && found.heading) make("h2", found.asked[0].includes(found.heading) ? "sr" : "", hero, found.heading);
    // Below a figure stands either the sentence, or the exact sum and what else the sentence says (1: nothing).
    var brief = found.figure && found.brief;
    if (found.figure) {
      var parts = /^(.*\d) (\D+)$/.exec(found.figure[0]) || ["", found.figure[0]], big = make("p", "big" + (found.figure[0].length > 10 ? " long" : ""), hero, parts[1]);
      if (parts[2]) make("small", "", big, " " + parts[2]);
      var exact = make("p", brief ? "sub head" : "sub unseen", hero);
      found.figure.slice(1).filter(Boolean).forEach(function (part) { exact.append(make("span", "", null, part), " "); });
    }
    if (brief && brief !== 1) make("p", "further", body, brief);
    make("p", brief ? "unseen" : "", hero, found.leastAge ? say(words.leastAge, { age: found.leastAge }) : found.sentence).dataset.sentence = "";
    // The lines take the place of a sentence that only reads them out.
    var details = (found.details || []).filter(function (text) { return !readsOut(found.lines || [], text); });
    var linesLead = found.lines && (found.listing || !found.source) || details.length < (found.details || []).length;
    if (linesLead) linesOf(found.lines, found.out, body);
    var further = details.length && make("ul", "further", body);
    details.forEach(function (text) { rowsOf(text, make("li", "", further)); });
    if (found.source) make("span", "", icon("paper", make("p", "src", body)), found.source);
    var buttons = make("p", "btns", body), listen = icon("listen", make("button", "btn on", buttons));
    listen.type = "button";
    listen.dataset.listen = "";
    listen.append(words.listen);
    make("a", "btn", buttons, found.phone ? words.call : found.isQuote ? words.text : found.button || words.table).href = found.phone ? "tel:" + found.phone : "../" + found.url;
    if (found.kind) make("a", "btn", buttons, words.kind).href = "../" + found.kind;
    if (found.title && !linesLead) make("h3", "", body, found.title);
    if (found.lines && !linesLead) linesOf(found.lines, found.out, body);
    (found.remarks || []).forEach(function (remark) { make("p", "note", body, remark); });
    // Links, and no part of what is passed on.
    if (found.later) linesOf(found.later, false, body).querySelectorAll("li").forEach(function (item) { delete item.dataset.line; });
    return card;
  }

  // The questions that may have been meant; a tap puts the answer in its place.
  // One that `isAll` that was found shows its sentence at once.
  function offersOf(offers, onCard, isAll) {
    var box = make("section", "card"), rows;
    box.dataset.offers = "";
    make("h2", "", box, words.offers);
    rows = make("ul", "rows", box);
    offers.forEach(function (offer) {
      var row = make("a", "row", make("li", "", rows)), text = make("span", "t", row, offer.asked[0]);
      var hasTwin = offers.some(function (other) { return other !== offer && other.asked[0] === offer.asked[0]; });
      make("small", "", text, hasTwin || isAll && offers.length === 1 && offer.end ? [offer.sentence].concat(offer.remarks || []).join(" ") : offer.figure ? offer.figure[2] : offer.span);
      icon("right", row).href = "../" + offer.url;
      row.addEventListener("click", function (event) {
        var card = box.parentNode.insertBefore(cardOf(offer), box);
        event.preventDefault();
        onCard(card);
        row.parentNode.remove();
        if (!rows.firstChild) box.remove();
        card.tabIndex = -1;
        card.focus();
      });
    });
    return box;
  }

  return { cardOf: cardOf, offersOf: offersOf };
};
