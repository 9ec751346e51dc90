// Adds up the ledger's rows whose summary has the words of a question, and says no more than that. Touches no page.
self.cunwuTotals = function (tables, say) {
  "use strict";
  var INCOME = 0, SPENDING = 1, MOST_LINES = 12, MOST_OFFERS = 3;
  // Households 交 to the village, and the village to others.
  var SIDES = { 收入: INCOME, 卖: INCOME, 赚: INCOME, 支出: SPENDING, 付: SPENDING, 发: SPENDING, 交: null };
  // Without a verb only a kind of payment asks for a total: 复印多少钱 asks for a price.
  var PAYMENT = /(费|工资|工钱|报酬|利息|补贴|补助|收益)$/, synonyms = new Map(), words;
  // A cut, marked by a line's end, that runs through a number or a post.
  var IN_WORD = /\d\.?\n\d|\d\n\.\d|[一二两三四五六七八九十百千万零〇]\n[十百千万零〇]|[十百千万零〇]\n[一二两三四五六七八九]|(^|[^正、])副\n[书主组村]|第一\n书/;

  tables.synonyms.forEach(function (line) {
    var all = line.split(" "), kind = /^[-^*?]$/.test(all[0]) ? all.shift() : "";
    all.forEach(function (word) { synonyms.set(word, { kind: kind, key: all[0], size: word.length }); });
  });

  function wordAt(text, isEnd) {
    for (var size = 6; size; size--) {
      var word = synonyms.get(isEnd ? text.slice(-size) : text.slice(0, size));
      if (word) return word;
    }
    return { key: isEnd ? text.slice(-1) : text[0], size: 1 };
  }

  // The side of a verb that opens a subject: 发的补贴, but not 发包费.
  function sideOfOpening(text) {
    var word = wordAt(text, false), key = word.key === "分" ? "发" : word.key;
    return key in SIDES && /^[了的放]/.test(text.slice(word.size)) ? SIDES[key] : null;
  }

  // What is left between the fillers, the verb and 多少钱 is the subject, as it is written.
  function subjectOf(text) {
    var verb = "", isAsked = false, word;
    function isIdle() { return word.kind === "-" || /^(一共|每年)$/.test(word.key); }
    for (; text; text = text.slice(0, -word.size)) {
      word = wordAt(text, true);
      if (word.key === "多少") isAsked = true;
      else if (!verb && word.key in SIDES) verb = word.key;
      else if (!isIdle() && (verb || !/^(有|钱)$/.test(word.key))) break;
    }
    for (; text; text = text.slice(word.size)) {
      word = wordAt(text, false);
      if (!isIdle() && !(word.kind === "^" && word.size > 1) && !(word.key === "买" && verb === "支出")) break;
    }
    var side = verb ? SIDES[verb] : sideOfOpening(text);
    text = text.replace(/的/g, "");
    var isTotal = verb ? isAsked || /^(收入|支出)$/.test(verb) : PAYMENT.test(text);
    return isTotal && /^[\u3400-\u9fff]{2,12}$/.test(text) && { text: text, verb: verb, side: side };
  }

  // The amount that ends a cell of the index: "-7,200.00 元", or "−¥7,200" on a site that has only English.
  function fenIn(cell) {
    var amount = / ([-−]?)(?:([\d,.]+) 元|¥([\d,.]+))$/.exec(cell);
    if (!amount) return 0;
    var fen = Math.round(100 * (amount[2] || amount[3]).replace(/,/g, ""));
    return amount[1] ? -fen : fen;
  }

  // A year's entries; none unless they give the sums of its books, as they do once the whole index is there.
  function entriesOf(books, pageAt) {
    var entries = [], sums = [0, 0];
    // A reversal that cites a voucher goes by the words of that row too.
    function citedLabel(place) {
      var page = place && pageAt(books.pages[place[0]][0]);
      return page && (page.rows[place[1]] || "").split("\t")[1] || "";
    }
    books.pages.forEach(function (own) {
      var page = pageAt(own[0]);
      (page ? page.rows : []).forEach(function (line, n) {
        var cells = line.split("\t");
        if (own[2].indexOf(n) < 0) [INCOME, SPENDING].forEach(function (side) {
          var fen = fenIn(cells[2 + side]);
          var entity = own[5] ? own[5][n] : (books.owners || {})[cells[own[1]]] || cells[own[1]];
          sums[side] += fen;
          if (fen) entries.push({ day: cells[0], label: cells[1], entity: entity || "", others: cells.slice(4), side: side, fen: fen, period: page.period, url: own[0] + "#r" + (n + 1), cited: citedLabel(own[3][n]), isGiven: own[4].includes(n) });
        });
      });
    });
    return sums.join(" ") === books.fen.join(" ").replace(/,/g, "") ? entries : [];
  }

  function wholeYear(year, pageAt) {
    if (!year.entries || !year.entries.length) year.entries = entriesOf(year.books, pageAt);
    return { year: year, entries: year.entries, title: year.span || year.figure[2], remarks: year.remarks || [] };
  }

  // The newest year, the year asked for, or months that are over and all published.
  function spanOf(time, years, pageAt, today) {
    var year = years.find(function (one) { return !time || one.year === +time.start.slice(0, 4); });
    if (!year || time && time.months < 12 && (!time.months || time.end >= today)) return;
    var whole = wholeYear(year, pageAt), entries = whole.entries, starts = new Set(), months = 0;
    if (!entries.length) return;
    words = year.books.words;
    if (!time || time.months === 12) return whole;
    function isWithin(period) { return period.start >= time.start && period.end <= time.end; }
    year.books.pages.forEach(function (own) {
      var page = pageAt(own[0]);
      if (!page || !isWithin(page.period) || starts.has(page.period.start)) return;
      starts.add(page.period.start);
      months += page.period.months;
    });
    if (months !== time.months) return;
    var first = +time.start.slice(5, 7), last = +time.end.slice(5, 7), names = year.books.monthNames || [];
    var title = say(months > 1 ? words.months : words.month, { year: year.year, first: first, last: last, first_name: names[first - 1], last_name: names[last - 1] });
    return Object.assign(whole, { entries: entries.filter(function (entry) { return isWithin(entry.period); }), title: title, remarks: year.books.remarks });
  }

  // 一组 does not stand in 十一组, nor 3 号 in 13 号, nor 书记 in 副书记.
  function standsIn(label, piece) {
    function isCut(at) { return IN_WORD.test(label.slice(0, at) + "\n" + label.slice(at)); }
    var at = label.indexOf(piece);
    while (at >= 0 && (isCut(at) || isCut(at + piece.length))) at = label.indexOf(piece, at + 1);
    return at >= 0;
  }

  function having(entries, pieces) {
    return entries.filter(function (entry) { return pieces.every(function (piece) { return standsIn(entry.label, piece) || standsIn(entry.cited, piece); }); });
  }

  function on(entries, side) {
    return entries.filter(function (entry) { return side === null || entry.side === side; });
  }

  // The subject whole, or in two halves (保洁员 9 月工资), or its two characters around a third (茶鲜叶).
  function piecesOf(text, entries) {
    var ways = [[text]];
    for (var at = 2; at <= text.length - 2; at++) ways.push([text.slice(0, at), text.slice(at)]);
    if (text.length === 2 && !having(entries, [text]).length) {
      var labels = entries.map(function (entry) { return entry.label; }).join();
      new Set(labels.match(new RegExp(text[0] + "[\u3400-\u9fff]" + text[1], "g"))).forEach(function (found) { ways.push([found]); });
    }
    return ways.reduce(function (best, way) { return having(entries, way).length > having(entries, best).length ? way : best; });
  }

  // For each word of the subject itself or one that bears on it, as far as some row has them all.
  function nearPieces(terms, entries) {
    if (!terms.length) return [[]];
    var concept = terms[0].concept || { words: [], related: [] }, found = [];
    new Set([terms[0].text].concat(concept.words, concept.related)).forEach(function (word) {
      var own = word.length > 1 ? having(entries, [word]) : [];
      if (own.length) nearPieces(terms.slice(1), own).forEach(function (rest) { found.push([word].concat(rest)); });
    });
    return found;
  }

  function yuan(entries) {
    var fen = entries.reduce(function (sum, entry) { return sum + entry.fen; }, 0);
    return cunwuFormat.money((fen / 100).toFixed(2));
  }

  function noteOf(entry) {
    return [entry.day.replace(/^\d{4}-\d\d-\d\d$/, cunwuFormat.day), entry.entity].filter(Boolean).join(" · ");
  }

  function quote(pieces) {
    function isNeeded(piece) { return !pieces.some(function (other) { return other !== piece && standsIn(other, piece); }); }
    return Array.from(new Set(pieces)).filter(isNeeded).map(function (piece) { return say(words.quoted, { word: piece }); }).join(words.and);
  }

  function countOf(entries) {
    return say(entries.length === 1 ? words.entry : words.entries, { count: entries.length });
  }

  function sideName(side) {
    return side ? words.spending : words.income;
  }

  // Where only the other side has the words, says that the side asked for has none.
  function denialsOf(subject, span) {
    var entries = on(span.entries, 1 - subject.side), pieces = piecesOf(subject.text, entries), others = having(entries, pieces);
    var facts = { span: span.title, words: quote(pieces), side: sideName(subject.side), other: sideName(1 - subject.side), entries: countOf(others) };
    return !others.length ? [] : [{
      asked: [say(words.totalAsked, facts)], sentence: say(words.none, facts),
      source: span.year.source, url: others[0].url.split("/")[0] + "/", details: [say(words.onlyOtherSide, facts)], remarks: span.remarks
    }];
  }

  // The kind of a total, as in figure_kinds.py. A total that includes a grant is not what was earned.
  function kindsOf(entries) {
    if (entries[0].side === SPENDING) return { spending: "any" };
    return entries.some(function (entry) { return entry.isGiven; }) ? { received: "any" } : { income: "any" };
  }

  function answerOf(pieces, subject, span) {
    var all = subject.entries || having(span.entries, pieces), side = subject.side !== null ? subject.side : Number(2 * on(all, SPENDING).length >= all.length), own = on(all, side);
    function facts(entries) { return { span: span.title, words: quote(pieces), side: sideName(entries[0].side), count: entries.length, entries: countOf(entries), amount: yuan(entries) }; }
    var rest = own.slice(MOST_LINES);
    var lines = own.slice(0, MOST_LINES).map(function (entry) { return [entry.label, yuan([entry]), noteOf(entry), entry.url]; });
    if (rest.length) lines.push([say(words.rest, facts(rest)), yuan(rest)]);
    return {
      asked: [say(words.totalAsked, facts(own))], sentence: say(words.total, facts(own)), details: subject.verb === "赚" ? [words.gross] : [], span: say(words.totalShort, facts(own)),
      source: span.year.source, url: own[0].period === own[own.length - 1].period ? own[0].url : own[0].url.split("/")[0] + "/", lines: lines, out: side, "private": 1, gives: kindsOf(own),
      // 卫生费交多少 may ask what a household pays, and not what all paid together.
      fee: (subject.verb === "交" || !subject.verb && side === INCOME) && subject.text,
      remarks: span.remarks
    };
  }

  // A group, an entity or a category (工程, 村委会) has rows whose summary does not name it.
  function isWider(subject, terms, entries) {
    return terms.length === 1 && (terms[0].isPlace || (terms[0].concept || {}).isGeneral) || entries.some(function (entry) {
      return !standsIn(entry.label, subject) && entry.others.some(function (cell) { return cell.indexOf(subject) === 0; });
    });
  }

  // The thing as it was named; of its other words only those that no row has are replaced, by words of their meaning.
  function isReworded(pieces, terms, entries) {
    return pieces.length > 1 && pieces.every(function (piece, n) {
      return piece === terms[n].text || n > 0 && piece === terms[n].concept.words[0] && !having(entries, [terms[n].text]).length;
    });
  }

  // The total for a subject that the caller has read: its `words`, its side, and a test for an entry's description.
  function totalOf(subject, span) {
    var side = subject.isIncome ? INCOME : SPENDING;
    var entries = on(span ? span.entries : [], side).filter(function (entry) { return subject.isIn(entry.label) || subject.isIn(entry.cited); });
    return entries.length ? [answerOf(subject.words, { side: side, entries: entries }, span)] : [];
  }

  // `cards` has the total for the question's own words; one that may be a part, or is for near words, is only among the `offers`.
  return function (question, years, pageAt, termsOf, today) {
    if (question.subject) return { cards: totalOf(question.subject, spanOf(question.time, years, pageAt, today)), offers: [] };
    var subject = !question.isVague && !question.isUnsure && !question.isEnd && subjectOf(question.text), reply = { cards: [], offers: [] };
    var span = subject && spanOf(question.time, years, pageAt, today);
    if (!span) return reply;
    var entries = on(span.entries, subject.side), pieces = piecesOf(subject.text, entries), told = new Set(having(entries, pieces)), terms = termsOf(subject.text);
    subject.near = terms.length ? nearPieces(terms, entries) : [];
    var newest = spanOf(null, years, pageAt) || span;
    var isPart = isWider(subject.text, terms, entries.concat(on(newest.entries, subject.side)));
    if (told.size) (isPart ? reply.offers : reply.cards).push(answerOf(pieces, subject, span));
    else if (subject.side !== null && !isPart) reply.cards = denialsOf(subject, span);
    subject.near.forEach(function (near) {
      var before = told.size;
      having(entries, near).forEach(told.add, told);
      if (told.size === before || reply.offers.length >= MOST_OFFERS) return;
      var isMeant = !before && !reply.cards.length && subject.side !== null && isReworded(near, terms, entries);
      (isMeant ? reply.cards : reply.offers).push(answerOf(near, subject, span));
    });
    return reply;
  };
};
