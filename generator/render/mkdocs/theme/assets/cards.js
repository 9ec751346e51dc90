// Draws a prepared answer as a card, in the markup of parts.answer, which listening and sharing read.
// `base` is the path to the home of the village or office whose answer it is.
self.cunwuCard = function (answer, base, place, words, make) {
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

  // The markup of parts.bars. A line has its label, figure, note, address, and the length of its bar in per cent.
  function drawLine(line, rows) {
    var item = make("li", "", rows), row = make(line[3] ? "a" : "div", "row", item);
    var text = make("span", "t", row), head = make("span", "head", text);
    make("span", "", head, line[0]);
    head.append(" ");
    if (line[1]) make("b", line[1].length < 16 ? "amt" : "", head, line[1]);
    if (line[2]) text.append(" ", make("small", "", null, line[2]));
    if (line[4]) {
      var bar = shape("svg", { "class": answer.out ? "m out" : "m", "aria-hidden": true }, text);
      shape("rect", { width: line[4] + "%", height: "100%", rx: 3 }, bar);
    }
    if (line[3]) icon("right", row).href = base + line[3];
    return item;
  }

  // Whether a further sentence only reads out the bars.
  function repeatsLines(text) {
    var bars = (answer.lines || []).filter(function (line) { return line[4]; });
    return bars.length > 1 && bars.every(function (line) { return text.includes(line[0]) && text.includes(line[1]); });
  }

  var card = make("section", "card flush"), hero = make("div", "hero said", card), body = make("div", "body", card);
  card.dataset.answer = answer.private ? "private" : "";
  make("p", "sub", hero, place);
  make("h2", "", hero, answer.asked[0]).dataset.question = "";
  var statement = make("p", "", hero);
  statement.dataset.sentence = "";
  statement.append(make("b", "", null, answer.scope), answer.sentence);
  (answer.remarks || []).forEach(function (remark) { make("p", "note", body, remark); });

  var details = (answer.details || []).filter(function (text) { return !repeatsLines(text); });
  var further = details.length && make("ul", "further", body);
  details.forEach(function (text) { make("li", "", further, text); });
  if (answer.title) make("h3", "", body, answer.title);
  var rows = answer.lines && make("ul", "rows", body);
  (answer.lines || []).forEach(function (line) { drawLine(line, rows).dataset.line = ""; });
  // Later documents that changed the record are only links, and are not shared or read aloud.
  (answer.later || []).forEach(function (line) { drawLine(line, make("ul", "rows", body)); });

  if (answer.source) make("span", "", icon("paper", make("p", "src", body)), answer.source);
  var buttons = make("p", "btns", body), listen = icon("listen", make("button", "btn on", buttons));
  listen.type = "button";
  listen.dataset.listen = "";
  listen.append(words.listen);
  make("a", "btn", buttons, answer.phone ? words.call : words.open).href = answer.phone ? "tel:" + answer.phone : base + answer.url;
  return card;
};
