// A page's points, read from the page itself, so that picture, copied text and speech cannot say anything else.
// What is private or carries data-names is not passed on; a line whose label names a person has a neutral one in data-line.
(function () {
  "use strict";
  var _ = window.cunwuFormat.translate;
  var article = document.querySelector("article");
  var isList = Boolean(document.querySelector('meta[name="robots"][content^="noindex"]')); // no line of a list of persons leaves the page
  var PATIENCE = 3000, MOST_LINES = 6, HEARD_LINES = 3, HEARD_ANSWERS = 3, HEARD_LETTERS = 1500;
  var TOP_EDGE = 24, BOTTOM_EDGE = 72; // pixels
  var ARTICLE_TEXTS = ".article > :not(table):not(ul), .article li > p, .article tr";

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
    var box = card.querySelector("[data-largest]") || card.querySelector(".adds") && all("[data-largest]", article)[0] || card, lines = all("[data-line]", card.dataset.lines ? article.querySelector(card.dataset.lines) : box);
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
    return all("p[data-balance]", card).map(words).join(" ");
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

  // What every message has, whichever part of the page it is about.
  function pagePoints() {
    var code = document.querySelector(".cw-code[data-code]"), lasting = article.querySelector("[data-address]");
    var address = code ? code.dataset.code : location.href.split(/[?#]/)[0];
    return {
      title: wordsIn(article, "h1"),
      address: lasting ? new URL(lasting.dataset.address, address).href : address,
      today: cunwuFormat.day(cunwuToday()),
      isDemo: Boolean(document.querySelector(".cw-demo")),
      sentences: [], linesTitle: "", lines: [], remarks: warnings(), source: wordsIn(article, ".src")
    };
  }

  function addAnswer(points, card) {
    points.sentences = description(points.title);
    points.text = isList || article.querySelector("[data-text][data-names]") ? "" : unquoted("[data-text]").join("\n");
    if (!card) return;
    var big = card.querySelector(".big"), own = linesOf(card, true);
    var sides = all("[data-role=income], [data-role=expense]", card), source = card.querySelector(".btns a:not([href^='tel:'])");
    points.sentences = all("[data-sentence], .further li", card).map(words);
    points.told = points.sentences.concat(balanceOf(card));
    if (card.matches(".elected, .team")) points.sentences[0] = points.sentences[0].replace(/[：，]/g, "$&\n"); // an office to a line
    points.remarks = points.remarks.concat(notesOf(card));
    if (card.matches(".owner")) {
      points.title = card.dataset.owner + " · " + points.title;
      points.address += "#" + card.id;
    } else if (!isList) {
      points.source = wordsIn(card, ".src");
    }
    points.linesTitle = own.title;
    points.lines = own.lines;
    if (big) {
      points.heading = wordsIn(card, "[data-heading]") || wordsIn(card, "h2");
      points.figure = words(big);
      points.below = all(".big + .sub > span", card).map(words);
    }
    // A month's picture leads with what is left; its tiles and lines say all that the sentence does.
    if (balanceOf(card)) {
      var earlier = card.querySelector("[data-earlier]");
      points.heading = earlier ? earlier.dataset.earlier || _("Balance at the time") : _("In the accounts");
      points.figure = card.querySelector("[data-balance]").dataset.balance;
      points.below = [balanceOf(card)];
      points.sentences = [];
    }
    if (sides.length === 2) points.tiles = sides.map(function (side, n) {
      return { label: words(side.firstElementChild), figure: words(side.lastElementChild), tone: n ? "out" : "in" };
    });
    if (points.tiles && points.figure) dropRepeatedSums(points);
    // A date that opens the sentence is not printed above it as well.
    if (big && points.sentences.length) points.below = points.below.filter(function (text) { return points.sentences[0].indexOf(text) !== 0; });
    // An answer that search has found is passed on with the address of its table.
    if (/\/search\/$/.test(location.pathname) && source) {
      points.address = new URL(source.getAttribute("href"), points.address).href;
      points.title = big ? "" : wordsIn(card, "h2");
    }
  }

  // An element does not count while only its edge shows, or while it is behind a phone's bottom bar.
  function isOnScreen(element) {
    var box = element.getBoundingClientRect();
    return box.bottom > TOP_EDGE && box.top < innerHeight - BOTTOM_EDGE;
  }

  function listedRows() {
    return Array.from(article.querySelectorAll(".entries tbody tr:not(.off):not(.other):not(.away)"));
  }

  // The open row of a bill that is on the screen; of several, the one that was tapped last.
  function openRow() {
    var rows = isList ? [] : listedRows().filter(function (row) { return row.matches("#bill .open") && isOnScreen(row); });
    return rows.find(function (row) { return row.matches(".asked"); }) || rows[0];
  }

  // An entry's amount gets the same word as the month's sum, which the head and the filters carry: 收入 or 进账.
  function amountName(row, cell) {
    var heading = cell.dataset.label.replace(/ ?[（(].*/, ""), isIn = cell.matches(".in");
    if (cell.matches(".left")) return heading;
    if (row.matches(".apart")) return isIn ? pgettext("transfer", "Money in") : pgettext("transfer", "Money out");
    return wordsIn(article, isIn ? '[data-role=income] dt, [data-only^=".came"]' : '[data-role=expense] dt, [data-only^=".went"]') || heading;
  }

  function withUnit(figure) {
    return article.querySelector(".entries").dataset.unit.replace("#", words(figure));
  }

  // Remarks and receipts stay on the page, for they may name anybody.
  function entryOf(row) {
    var cells = Array.from(row.querySelectorAll(row.matches(".came, .went") ? ".came > .in, .went > .out" : ".left"));
    return {
      label: row.hasAttribute("data-names") ? _("See the page for what this entry was for") : wordsIn(row, ".lead summary"),
      day: wordsIn(row, ".day"),
      sums: cells.filter(words).map(function (cell) { return { label: amountName(row, cell), figure: withUnit(cell) }; }),
      marks: all(".lead [data-mark]", row).map(function (mark) { return mark.dataset.mark; })
    };
  }

  function addEntry(points, row) {
    var entry = entryOf(row), sum = entry.sums[0];
    // Under the page's title the entry's amount would read as the total of the month.
    points.title = _("{place}: one ledger entry", { place: placeName() });
    points.address += "#" + row.id;
    points.told = [entry.label, entry.day].concat(entry.sums.map(lineText));
    points.remarks = points.remarks.concat(entry.marks);
    if (entry.sums.length === 1) Object.assign(points, { heading: entry.label + "\n" + sum.label, figure: sum.figure, below: [entry.day] });
    else points.sentences = points.told;
  }

  // The entries are never added up here. Their only total is that of the chosen bar, which covers all accounts.
  function addFiltered(points, bill, card) {
    var scope = wordsIn(bill, "[role=status]"), total = article.querySelector(':not(.off) > .rows > [aria-pressed="true"] > b');
    points.address += bill.dataset.view;
    points.sentences = [scope];
    if (total && !bill.querySelector(".finer [aria-current]")) points.sentences.push(_("Total") + " " + withUnit(total));
    if (!isList) points.lines = listedRows().map(entryOf).map(function (entry) {
      return { label: [entry.day, entry.label].concat(entry.marks).join(" · "), figure: entry.sums.map(lineText).join(" ") };
    });
    points.remarks = points.remarks.concat(notesOf(card));
  }

  // The category, article or correction that the address names. Once the reader has scrolled away from both that
  // part and the page's answer, the parts on the screen take its place.
  function shownParts(card) {
    var parts = all("[data-part]", article);
    var named = parts.find(function (part) { return part.matches(":target") || part.querySelector(":target"); });
    // A category stays chosen as its list scrolls. On a desktop, the reader must scroll to the top to share.
    if (named && (named.matches(".kind") || isOnScreen(named) || matchMedia("(min-width: 60em)").matches)) return [named];
    return card && isOnScreen(card) ? [] : parts.filter(isOnScreen);
  }

  // The page's answer follows the parts, because it says which edition an article belongs to.
  function addParts(points, parts, card) {
    points.address += "#" + parts[0].dataset.part;
    points.sentences = parts.filter(function (part) { return !part.hasAttribute("data-names"); }).map(function (part) {
      return all("[data-quote], " + ARTICLE_TEXTS, part).map(words).join("\n");
    });
    if (points.sentences.length < parts.length) points.sentences.push(_("There is more on the page."));
    points.remarks = points.remarks.concat(all("[data-sentence], .fix[data-heard]", article).map(words), card ? notesOf(card) : []);
  }

  function lineText(line) {
    return (line.label + " " + line.figure).trim();
  }

  // The desk writes the same text from the same answer: desk/pages/board/group_message.py.
  function textOf(points) {
    var rest = points.lines.length - MOST_LINES;
    return [].concat(
      _("[{title}]", points), points.told || points.sentences, points.text,
      points.linesTitle, points.lines.slice(0, MOST_LINES).map(lineText), rest > 0 && _("{count} more", { count: rest }),
      points.remarks, daysIn(article).filter(isNameless).map(function (day) { return day.when + " " + day.text; }),
      points.source, points.isDemo && _("Demo data, all fictitious"), _("See the full page: {address}", points)
    ).filter(Boolean).join("\n");
  }

  // Promises the text and the picture of what the screen shows. Both have the link that opens the same view.
  function shared(button) {
    var points = pagePoints(), card = cardOf(button), place = placeName();
    var row = openRow(), filtered = article.querySelector(".entries[data-view^='#']"), parts = shownParts(card);
    if (row) addEntry(points, row);
    else if (filtered) addFiltered(points, filtered, card);
    else if (parts.length) addParts(points, parts, card);
    else addAnswer(points, card);
    if (!points.title.includes(place)) points.title = (place + " " + points.title).trim();
    points.remarks = once(points.remarks);
    return (row || filtered || parts.length ? Promise.resolve([]) : comingDays()).then(function (days) {
      points.days = days.filter(isNameless);
      return { title: points.title, text: textOf(points), picture: cunwuPicture(points) };
    });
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
    var cards = chosenOwner() ? [chosenOwner()] : all("[data-answer]", article), texts = isList ? [] : unquoted("[data-text], .chapter, " + ARTICLE_TEXTS);
    var days = daysIn(article).map(function (day) { return day.when + pgettext("clauses", ", ") + day.text; });
    var answers = cards.length ? heardOf(cards[0]).concat(cards.slice(1, HEARD_ANSWERS).map(function (card) {
      return all("[data-sentence], .note", card).map(words).join(" ");
    })) : [];
    var told = [].concat(days, answers, all(".say", article).slice(0, HEARD_ANSWERS).map(words), all("[data-until], [data-heard]", article).map(words), texts);
    var first = warnings().filter(function (warning) { return told.indexOf(warning) < 0; });
    return [wordsIn(article, "h1") || document.title].concat(once(first), told.length ? told : heardPlainly()).filter(Boolean);
  }

  window.cunwuPoints = { shared: shared, heard: heard };
})();
