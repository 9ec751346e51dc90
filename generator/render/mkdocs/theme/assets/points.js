// A page's points, read from the page itself, so that picture, copied text and speech cannot say anything else.
// What is private or carries data-names is not passed on; a line whose label names a person has a neutral one in data-line.
(function () {
  "use strict";
  var article = document.querySelector("article");
  var isList = Boolean(document.querySelector('meta[name="robots"][content^="noindex"]')); // no line of a list of persons leaves the page
  var PATIENCE = 3000, MOST_LINES = 6, HEARD_LINES = 3, HEARD_ANSWERS = 3, HEARD_LETTERS = 1500;
  var TOP_EDGE = 24, BOTTOM_EDGE = 72; // pixels

  function _(message, facts) { // what the page's language says instead
    return ((window.cunwuWords || {})[message] || message).replace(/\{(\w+)\}/g, function (all, name) { return facts[name]; });
  }

  function all(selector, within) {
    return [].filter.call(within.querySelectorAll(selector), function (part) { return !part.closest("[hidden]"); });
  }

  function words(part) {
    return part ? part.textContent.replace(/\u2060/g, "").replace(/\s+/g, " ").trim() : "";
  }

  function wordsIn(within, selector) {
    return words(within.querySelector(selector));
  }

  function once(texts) {
    return Array.from(new Set(texts.filter(Boolean)));
  }

  // On a ledger's page, the section of the owner that the reader chose takes the place of the answer.
  function chosenOwner() {
    return article.querySelector(".owner.chosen, .owner:target:not(.passed)");
  }

  function cardOf(button) {
    return chosenOwner() || button.closest("[data-answer]") || all("[data-answer]", article)[0];
  }

  // A bill's largest payments stand in a card of their own, which speaks for the answer.
  function linesOf(card, isShared) {
    var box = card.querySelector("[data-largest]") || card.querySelector(".fat, .adds") && all("[data-largest]", article)[0] || card, lines = all("[data-line]", card.dataset.lines ? article.querySelector(card.dataset.lines) : box);
    if (box !== card) lines = lines.slice(0, HEARD_LINES);
    if (isList || isShared && box.dataset.answer === "private") lines = [];
    var largest = box.dataset.largest === "neutral" ? pgettext("unclassified", "The largest payments") : _("The largest payments");
    return {
      title: !lines.length ? "" : box === card ? wordsIn(card, "h3") : largest,
      lines: lines.map(function (line) {
        return { label: isShared && line.dataset.line || line.dataset.label || wordsIn(line, ".head > span"), figure: wordsIn(line, ".head > b, .valued > b") };
      })
    };
  }

  function balanceOf(card) {
    return all("p[data-balance], [data-balance] tr:last-child > *", card).map(words).join(" ").replace(/^[＝= ]+/, "");
  }

  // What a reader must know before the answer: that a text is replaced, or a table held back or left out.
  function warnings() {
    return all(".held[role=note] b, p.held, [data-warning]", article).map(words);
  }

  function notesOf(card) {
    return all(".note", card).concat(card.matches(".owner") ? all(".owner-caveat", article) : []).map(words);
  }

  function daysIn(page) {
    return all("[data-when]", page).filter(function (line) { return line.dataset.last >= cunwuToday(); }).map(function (line) {
      return { when: line.dataset.when, text: wordsIn(line, ".t b"), hasNames: line.hasAttribute("data-names") };
    });
  }

  function isNameless(day) {
    return !day.hasNames;
  }

  // The coming days are the home page's. Without network the picture does without them.
  function comingDays() {
    var home = document.querySelector(".cw-bar__name");
    if (!home || home.pathname === location.pathname) return Promise.resolve(daysIn(article));
    return Promise.race([
      fetch(home.href).then(function (answer) { return answer.text(); }).then(function (text) {
        return daysIn(new DOMParser().parseFromString(text, "text/html"));
      }),
      new Promise(function (done) { setTimeout(done, PATIENCE, []); })
    ]).catch(function () { return []; });
  }

  function description(title) {
    var meta = document.querySelector('meta[name="description"]');
    return meta && meta.content.slice(-title.length) !== title && document.title.indexOf(meta.content) !== 0 ? [meta.content] : [];
  }

  // A record's own text, unless the answer has quoted it whole.
  function unquoted(selector) {
    var texts = all(selector, article).map(words);
    return all("[data-sentence], .further li", article).map(words).join(" ").indexOf(texts.join(" ").replace(/。$/, "")) < 0 ? texts : [];
  }

  function placeName() {
    var home = document.querySelector(".cw-back[data-place]");
    if (home) return home.dataset.place;
    var site = document.querySelector('meta[property="og:site_name"]');
    return wordsIn(document, ".cw-bar__name b") || (site ? site.content : "");
  }

  function amountsIn(text) {
    return (text.match(/¥[\d,.]*\d|\d[\d,.]* ?万?元/g) || []).map(function (amount) {
      return Number(amount.replace(/[^\d.]/g, ""));
    }).join();
  }

  // The picture prints the two sums in its tiles, so it leaves out the texts that only repeat them.
  function dropRepeatedSums(points) {
    var sums = points.tiles.map(function (tile) { return amountsIn(tile.figure); }).filter(Boolean);
    if (sums.length < 2) return;
    points.below = points.below.filter(function (text) { return !sums.includes(amountsIn(text)); });
    if (amountsIn(points.sentences[0] || "") === sums.join()) points.sentences.shift();
  }

  function pointsOf(card) {
    var code = document.querySelector(".cw-code[data-code]");
    var place = placeName(), title = wordsIn(article, "h1");
    var points = {
      address: code ? code.dataset.code : location.href.split(/[?#]/)[0],
      today: cunwuFormat.day(cunwuToday()),
      isDemo: Boolean(document.querySelector(".cw-demo")),
      sentences: description(title), remarks: warnings(), lines: [],
      text: isList || article.querySelector("[data-text][data-names]") ? "" : unquoted("[data-text]").join("\n")
    };
    var lasting = article.querySelector("[data-address]");
    if (lasting) points.address = new URL(lasting.dataset.address, points.address).href;
    if (card) {
      var big = card.querySelector(".big"), below = all(".big + .sub > span", card).map(words), own = linesOf(card, true);
      var sides = all(".fat .head, [data-role=income], [data-role=expense]", card), source = card.querySelector(".src a, .btns a");
      points.sentences = all("[data-sentence], .further li", card).concat(all("[data-result]", article)).map(words);
      points.told = points.sentences.concat(balanceOf(card));
      if (card.matches(".elected, .team")) points.sentences[0] = points.sentences[0].replace(/[：，]/g, "$&\n"); // an office to a line
      points.remarks = once(points.remarks.concat(notesOf(card)));
      points.source = wordsIn(isList || card.matches(".owner") ? article : card, ".src");
      if (card.matches(".owner")) {
        title = card.dataset.owner + " · " + title;
        points.address += "#" + card.id;
      }
      points.linesTitle = own.title;
      points.lines = own.lines;
      if (big) {
        points.heading = wordsIn(card, "[data-heading]") || wordsIn(card, "h2");
        points.figure = words(big);
        points.below = below;
      }
      // A month's picture leads with what is left; its tiles and lines say all that the sentence does.
      if (balanceOf(card)) {
        var earlier = card.querySelector("[data-earlier]");
        points.heading = earlier ? earlier.dataset.earlier || _("Balance at the time") : _("In the accounts");
        points.figure = card.querySelector("[data-balance]").dataset.balance;
        points.below = [balanceOf(card)];
        points.sentences = [];
      }
      if (card.matches(".totals")) sides.reverse(); // a month leads with its spending
      if (sides.length === 2) points.tiles = sides.map(function (side, n) {
        return { label: words(side.firstElementChild), figure: words(side.lastElementChild), tone: n ? "out" : "in" };
      });
      if (points.tiles && points.figure) dropRepeatedSums(points);
      // A date that opens the sentence is not printed above it as well.
      if (big && points.sentences.length) points.below = points.below.filter(function (text) { return points.sentences[0].indexOf(text) !== 0; });
      // An answer that search has found is passed on with the address of its table.
      if (/\/search\/$/.test(location.pathname) && source) {
        points.address = new URL(source.getAttribute("href"), points.address).href;
        title = big ? "" : wordsIn(card, "h2");
      }
    }
    points.title = title.indexOf(place) < 0 ? (place + " " + title).trim() : title;
    return points;
  }

  // A row does not count while only its edge shows, or while it is behind a phone's bottom bar.
  function isOnScreen(row) {
    var box = row.getBoundingClientRect();
    return box.bottom > TOP_EDGE && box.top < innerHeight - BOTTOM_EDGE;
  }

  // The open row of a bill that is on the screen; of several, the one that was tapped last.
  function openRow() {
    var rows = isList ? [] : all("#bill tr.open:not(.off):not(.other):not(.away)", article).filter(isOnScreen);
    return rows.filter(function (row) { return row.matches(".asked"); })[0] || rows[0];
  }

  // An entry's amount gets the same word as the month's sum, which the head and the filters carry: 收入 or 进账.
  function amountName(row, cell) {
    var heading = cell.dataset.label.replace(/ ?[（(].*/, ""), isIn = cell.matches(".in");
    if (cell.matches(".left")) return heading;
    if (row.matches(".apart")) return isIn ? pgettext("transfer", "Money in") : pgettext("transfer", "Money out");
    return wordsIn(article, isIn ? '[data-role=income] dt, [data-only^=".came"]' : '[data-role=expense] dt, [data-only^=".went"]') || heading;
  }

  // Remarks and receipts stay on the page, for they may name anybody.
  function rowPoints(row) {
    var points = pointsOf(null), marks = all(".lead [data-mark]", row).map(function (mark) { return mark.dataset.mark; });
    var label = row.hasAttribute("data-names") ? _("See the page for what this entry was for") : wordsIn(row, ".lead summary");
    var sums = all(row.matches(".came, .went") ? ".came > .in, .went > .out" : ".left", row).filter(words).map(function (cell) {
      return { label: amountName(row, cell), figure: row.closest("#bill").dataset.unit.replace("#", words(cell)) };
    });
    var day = wordsIn(row, ".day");
    if (sums.length === 1) Object.assign(points, { heading: label + "\n" + sums[0].label, figure: sums[0].figure, below: [day] });
    var told = [label, day].concat(sums.map(lineText));
    return Object.assign(points, {
      // Under the page's title the entry's amount would read as the total of the month.
      title: _("{place}: one ledger entry", { place: placeName() }),
      address: points.address + "#" + row.id, sentences: points.figure ? [] : told, told: told,
      remarks: points.remarks.concat(marks), source: wordsIn(article, ".src")
    });
  }

  function shared(button) {
    if (openRow()) return Promise.resolve(rowPoints(openRow()));
    var points = pointsOf(cardOf(button));
    return comingDays().then(function (days) {
      points.days = days.filter(isNameless);
      return points;
    });
  }

  function lineText(line) {
    return (line.label + " " + line.figure).trim();
  }

  // The desk writes the same text from the same answer: desk/pages/board/group_message.py.
  function text(points) {
    var rest = points.lines.length - MOST_LINES;
    return [].concat(
      _("[{title}]", points), points.told || points.sentences, points.text,
      points.linesTitle, points.lines.slice(0, MOST_LINES).map(lineText), rest > 0 && _("{count} more", { count: rest }),
      points.remarks, daysIn(article).filter(isNameless).map(function (day) { return day.when + " " + day.text; }),
      points.source, points.isDemo && _("Demo data, all fictitious"), _("See the full page: {address}", points)
    ).filter(Boolean).join("\n");
  }

  function heardOf(card) {
    var own = linesOf(card, false), rest = own.lines.length - HEARD_LINES;
    return [].concat(
      all("[data-sentence], .further li", card).map(words), balanceOf(card), own.title, own.lines.slice(0, HEARD_LINES).map(function (line) { return line.label + pgettext("clauses", ", ") + line.figure; }),
      rest > 0 && _("{count} more", { count: rest }), notesOf(card)
    );
  }

  // A page without answer or text, such as a guide, is read as it stands, without tables and what is folded.
  function heardPlainly() {
    var letters = 0, parts = isList ? [] : all("h2, h3, p, li, .news div > .row, .county div > .row, [data-terms] .facts > div", article).filter(function (part) {
      if (part.tagName === "DIV" && part.closest("[data-terms]").querySelector("[role=status] b")) return false; // the result has said it
      return part.offsetParent && !part.closest("table, nav, form, details, .ask, .held[role=note]") && !part.querySelector("p, li");
    }).map(function (part) { return part.innerText; });
    var read = parts.filter(function (part) { return (letters += part.length) - part.length < HEARD_LETTERS; });
    return read.concat(read.length < parts.length && _("There is more on the page."));
  }

  function heard(button) {
    if (button.closest("[data-answer]")) return heardOf(cardOf(button)).filter(Boolean);
    var cards = chosenOwner() ? [chosenOwner()] : all("[data-answer]", article), texts = isList ? [] : unquoted("[data-text], .chapter, .article > :not(table):not(ul), .article li > p, .article tr");
    var days = daysIn(article).map(function (day) { return day.when + pgettext("clauses", ", ") + day.text; });
    var answers = cards.length ? heardOf(cards[0]).concat(cards.slice(1, HEARD_ANSWERS).map(function (card) {
      return all("[data-sentence], .note", card).map(words).join(" ");
    })) : [];
    var told = [].concat(days, answers, all(".say", article).slice(0, HEARD_ANSWERS).map(words), all("[data-until], [data-heard]", article).map(words), texts);
    var first = warnings().filter(function (warning) { return told.indexOf(warning) < 0; });
    return [wordsIn(article, "h1") || document.title].concat(once(first), told.length ? told : heardPlainly()).filter(Boolean);
  }

  window.cunwuPoints = { shared: shared, text: text, heard: heard };
})();
