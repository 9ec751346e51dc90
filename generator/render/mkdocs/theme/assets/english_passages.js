// Ranks the titles, rows and articles of the English index by the stems of a question. Touches no page.
self.cunwuEnglishPassages = function (reader, periodOf) {
  "use strict";
  // What a match is worth, by where it is, and for an unknown word that begins like a known one.
  var TITLE = 1.1, ABOVE = 0.8, NOTE = 0.75, ON_PAGE = 0.4, BEGUN = 0.5;
  var SECONDARY = 0.7, OTHER_TIME = 0.5, OWN_TIME = 1.3, SAME_KIND = 1.3, IN_PERIOD = 0.5, FLOOR = 0.4;
  // A passage is the title of a page with its note, a line, or a computed answer, which stands for its page.
  // What an answer has `told` only helps to rank it: the answer may name a candidate, and no name leads to a page.
  var pages = new Map(), passages = [], lines = new Map(), foldersByStem = new Map(), folders = new Set(), cells = new Map();

  // The rows of a table repeat most of their cells.
  function stemsIn(text) {
    return [].concat.apply([], text.split("\t").map(function (cell) {
      if (!cells.has(cell)) cells.set(cell, reader.stemsOf(cell).concat(reader.translatedStems(cell)));
      return cells.get(cell);
    }));
  }

  function addPassage(passage) {
    passages.push(passage);
    passage.stems.concat(passage.note || []).forEach(function (stem) {
      if (!foldersByStem.has(stem)) foldersByStem.set(stem, new Set());
      if (!passage.page.isSecondary) foldersByStem.get(stem).add(passage.page.folder);
      passage.page.all.add(stem);
    });
  }

  function addPage(entry, base, office, answers) {
    var path = entry[0], page = { url: base + path, title: entry[1], note: entry[2], office: office, period: periodOf(path), all: new Set(), texts: 0 };
    page.folder = base + path.split("/")[0];
    page.stems = stemsIn(page.title);
    page.isSecondary = Boolean(office) || /^(?:topics|\.\.|$)/.test(path);
    pages.set(page.url, page);
    folders.add(page.folder);
    addPassage({ page: page, stems: page.stems, note: stemsIn(page.note), isTitle: true });
    answers.forEach(function (one) {
      if ("../" + one.answer.url.split("#")[0] === page.url) addPassage({ page: page, stems: one.asked.stems, told: one.told, kinds: one.asked.kinds });
    });
    return page;
  }

  // Adds a file of the index whose site is at `base`. `office` names the township or county, if the file is theirs.
  function add(part, base, office, answers) {
    part.pages.forEach(function (entry) {
      if (office && /^(?:$|topics|calendar|corrections|year|entitlement|whom-to-ask)/.test(entry[0])) return;
      var page = pages.get(base + entry[0]) || addPage(entry, base, office, answers);
      entry[3].forEach(function (group) {
        if (group[0] === "a") page.isReplaced = !part.rules.includes(entry[0]);
        group[2].forEach(function (line, n) {
          var anchor = group[0] && "#" + group[0] + (group[1] + n + 1);
          lines.set(page.url + (anchor || ++page.texts), line);
          addPassage({ page: page, stems: stemsIn(line), line: line, anchor: anchor });
        });
      });
    });
  }

  // The English line at an address. A line without an anchor is known by its `place` on the page.
  function lineAt(url, place) {
    return lines.get(url) || lines.get(url + place);
  }

  // A stem of the question, with the stems of the index that match it. A word of every month's ledger is still rare.
  function termOf(stem, question) {
    var matches = new Map(), seen = new Set(), beginning = !has(stem) && (question.isSentence ? /^[a-z]{6}/ : /^[a-z]{3,6}/).exec(stem);
    foldersByStem.forEach(function (own, other) {
      var worth = reader.likeness(stem, other) || (beginning && other.startsWith(beginning[0]) ? BEGUN : 0);
      if (!worth) return;
      matches.set(other, worth);
      if (other.includes(stem)) own.forEach(seen.add, seen);
    });
    return {
      matches: matches, weight: reader.weightOf(stem) * Math.log(2 + folders.size / (seen.size + 1)),
      isName: question.names.includes(stem), isNeeded: question.needed.includes(stem),
      within: function (stems) { return stems.reduce(function (best, own) { return Math.max(best, matches.get(own) || 0); }, 0); }
    };
  }

  function isTimely(passage, time) {
    var day = /^\d{4}-\d\d-\d\d/.exec(passage.line || ""), period = day ? { start: day[0], end: day[0] } : passage.page.period;
    return Boolean(period) && period.start >= time.start && period.end <= time.end;
  }

  // Returns null unless the passage itself has one of the `leading` terms.
  function rated(passage, terms, leading, question) {
    var page = passage.page, score = 0, isWhole = !question.isVague, met = 0;
    // A question without a subject asks about its period, and above all about the ledger.
    if (question.time && !question.names.length && isTimely(passage, question.time)) score = IN_PERIOD * (page.folder === "../finance" ? 2 : 1);
    else if (!leading.some(function (term) { return term.within(passage.stems) || term.isName && term.within(passage.note || []); })) return null;
    terms.forEach(function (term) {
      var own = term.within(passage.stems), worth = Math.max(own * (passage.isTitle ? TITLE : 1), term.within(passage.note || passage.told || []) * NOTE, term.within(page.stems) * ABOVE);
      if (term.isNeeded && !worth) isWhole = false;
      score += term.weight * (worth || ON_PAGE * Array.from(term.matches.keys()).some(page.all.has, page.all));
      met += own;
    });
    // The records of the township and the county are many, and most share some word with any question.
    if (page.office && !(isWhole && question.names.length)) return null;
    // Of two passages with the same words, the one with fewer other words is closer.
    score *= 1 + 0.1 * met / (passage.stems.length + 1);
    if (page.isSecondary || page.isReplaced) score *= SECONDARY;
    if (passage.kinds ? passage.kinds.includes(question.kinds[0]) : question.asksLeave && /#a/.test(passage.anchor)) score *= SAME_KIND;
    if (question.time) {
      var isOwnTime = isTimely(passage, question.time);
      score *= isOwnTime ? OWN_TIME : page.period || !question.names.length ? OTHER_TIME : 1;
      isWhole = isWhole && isOwnTime;
    }
    return { passage: passage, score: score, isWhole: isWhole };
  }

  function hitOf(found, terms) {
    var passage = found.passage, page = passage.page, words = reader.wordsOf(passage.line || page.title);
    return {
      url: page.url + (passage.anchor || ""), title: page.title, note: page.note, line: passage.line === page.note ? undefined : passage.line, office: page.office,
      year: page.period && page.period.end.slice(0, 4), isReplaced: page.isReplaced, isWhole: found.isWhole, isRelated: true,
      terms: terms.map(function (term) {
        return { isFirm: term.isName, met: words.filter(function (word) { return term.matches.has(reader.stemOf(word)); }) };
      })
    };
  }

  // The hits, best first. Words such as "spend" find pages but no rows, whose figures would be about something else.
  function rank(question) {
    var terms = question.stems.map(function (stem) { return termOf(stem, question); }), shown = new Set();
    var isOfDay = question.time && !question.time.months && !question.names.length;
    function matching(leading, hasLines) {
      return passages.map(function (passage, order) {
        var one = (hasLines || !passage.line) && rated(passage, terms, leading, question);
        return one && Object.assign(one, { order: order });
      }).filter(Boolean);
    }
    var found = question.names.length ? matching(terms.filter(function (term) { return term.isName; }), true) : [];
    if (!found.length) found = matching(terms, isOfDay);
    found.sort(function (one, other) { return other.score - one.score || one.order - other.order; });
    return found.filter(function (one) {
      // A page may have two addresses.
      var page = one.passage.page, caption = [page.office, page.title, page.note].join();
      return one.score >= found[0].score * FLOOR && (one.passage.anchor || !shown.has(caption)) && shown.add(caption);
    }).map(function (one) { return hitOf(one, terms); });
  }

  // Whether a hit is outside every item whose whole title is in the question. The ledger has rows on any subject.
  function isOfOtherItem(hit, question) {
    var named = Array.from(pages.values()).filter(function (page) {
      return page.url === page.folder + "/" && page.stems.length > 0 && page.stems.every(function (stem) { return question.names.includes(stem); });
    });
    return named.length > 0 && !named.concat({ url: "../finance/" }).some(function (page) { return hit.url.startsWith(page.url); });
  }

  function officeAt(url) { return (pages.get(url.split("#")[0]) || {}).office; }

  function has(stem) { return reader.strength(stem, Array.from(foldersByStem.keys())) > 0; }

  return { add: add, has: has, rank: rank, isOfOtherItem: isOfOtherItem, lineAt: lineAt, officeAt: officeAt };
};
