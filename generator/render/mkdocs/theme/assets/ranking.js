// Ranks a village's pages and rows for a question, and picks the computed answers that were asked for. Touches no page.
self.cunwuRanking = function (tables, ownName, fold, totals) {
  "use strict";
  // What a match is worth, by where it stands and by how the word was reached.
  var LINE = 1, TITLE = 1.1, SUBJECT = 1.15, ELSEWHERE = 0.3, BOTH = 0.25, SYNONYM = 0.9, RELATED = 0.55, PAIR = 0.7;
  var KINDS = { "": 1, "?": 0.3, "+": 0.12 }, GENERAL = 0.6, LOOSE = 0.25, AGAIN = 0.62, FLOOR = 0.22, MET = 0.58, HAS_FIGURE = 1.5, IN_BAND = 1.3, OUT_OF_BAND = 0.4;
  // The ledger is what most questions are about; its sums and plans repeat its words.
  var FOLDERS = { finance: 1.06, finance_summary: 0.82, finance_plan: 0.85, topics: 0.6 }, MIXED = /^(finance|year)$/;
  var ASKS_AMOUNT = /(?:多少|好多|几多|几个|几块)钱|(?:[花交缴拿发收卖赔补领给分欠]|报销)了?(?:多少|好多|几多)(?![\u3400-\u9fff])/;
  var reader = self.cunwuQuestion(tables, ownName), wordings = [], bySense = new Map(), years = [], answers = [], articles = [];
  // A unit is the subjects of a folder, the title of a page, or a line. `text` has them all, one after another.
  var units = [], starts = [], text = "", sound = "", pages = new Map(), folders = new Map(), found = new Map(), titles = [];

  function squeezed(words) {
    return fold(words).replace(/[^\S\t]+/g, "");
  }

  function periodOf(path) {
    var stem = /\/(\d{4})(?:-(\d\d)(-\d\d)?|Q(\d)|H(\d))?(?:--[^/]*)?\//.exec(path);
    if (!stem) return null;
    var count = stem[2] ? 1 : stem[4] ? 3 : stem[5] ? 6 : 12;
    var period = reader.months(Number(stem[1]), stem[2] ? Number(stem[2]) : ((stem[4] || stem[5] || 1) - 1) * count + 1, count);
    return stem[3] ? { start: stem[0].slice(1, 11), end: stem[0].slice(1, 11), months: 0 } : period;
  }

  // Adds a file of an index whose site lies at `base`. `office` names the township or county, if it is theirs;
  // `told` has titles and notes in the page's language.
  function add(part, base, office, told) {
    var pieces = [], at = text.length;
    function unit(words, facts) {
      var piece = squeezed(words);
      starts.push(at);
      pieces.push(piece, "\n");
      at += piece.length + 1;
      facts.size = piece.length;
      return units.push(facts) - 1;
    }
    part.pages.forEach(function (entry) {
      var path = entry[0], name = path.replace("../", "").split("/")[0] || ".", page = pages.get(base + path);
      if (office && /^(\.|topics|calendar|corrections|year|entitlement|whom-to-ask)$/.test(name)) return;
      if (!folders.has(base + name)) {
        var fresh = { latest: "", weight: (FOLDERS[name] || (tables.subjects[name] ? 1 : 0.85)) * (office ? 0.92 : 1), name: name };
        fresh.topics = tables.subjects[name] ? tables.subjects[name].split(" ") : [];
        fresh.unit = unit(fresh.topics.join("|"), { folder: fresh });
        folders.set(base + name, fresh);
      }
      var folder = folders.get(base + name);
      if (!page) {
        var own = told && told[path] || [entry[1], entry[2]], title = name === "." ? "" : own[0] === entry[1] ? own[0] : own[0] + "|" + entry[1];
        page = { url: base + path, path: path, title: own[0], note: own[1], office: office, folder: folder, period: periodOf(path), rows: [], texts: [], isTop: path.split("/").length <= 2 };
        page.unit = unit(title, { folder: folder, page: page });
        pages.set(page.url, page);
        if (page.isTop) titles.push(entry[1]);
        if (page.period && page.period.end > folder.latest) folder.latest = page.period.end;
      }
      var numbers = part.numbers && part.numbers[path];
      entry[3].forEach(function (group) {
        group[2].forEach(function (line, n) {
          var place = group[1] + n + 1;
          if (group[0] === "r") page.rows[place - 1] = line;
          if (!group[0]) place = page.texts.push(line);
          if (group[0] === "a") page.isReplaced = !has(part.rules || [path])(path);
          if (group[0] === "a" && !office && part.rules && !page.isReplaced) articles.push({ line: line, url: path + "#a" + place, page: page });
          unit(line, { folder: folder, page: page, line: line, kind: group[0], place: place, number: numbers && group[0] === "r" ? numbers[place - 1] : group[0] === "a" ? 0 : place });
        });
      });
    });
    var added = pieces.join("");
    text += added;
    sound += reader.soundOf(added);
    found.clear();
  }

  function unitAt(at) {
    var low = 0, high = starts.length - 1;
    while (low < high) {
      var middle = (low + high + 1) >> 1;
      if (starts[middle] <= at) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  // 1200 is no part of 11200, 12000, a date or the code A1200, but of 1200.00.
  // The index has no blanks, so a number may follow a word directly, as in "route417".
  function isWhole(within, at, word) {
    var after = within.substr(at + word.length, 4);
    if (/^\d/.test(word) && /(?:\d\.?|-|(?:^|[^a-z])[a-z])$/.test(within.slice(Math.max(0, at - 2), at))) return false;
    if (!/^[\d.]+$/.test(word)) return !(/\d$/.test(word) && /^\d/.test(after));
    return word.indexOf(".") < 0 ? !/^(\d|-|\.0*[1-9])/.test(after) : !/^0*[1-9]/.test(after);
  }

  // The units that have `word`, and in how many folders they lie: a word of every month's ledger is still rare.
  function postings(word) {
    if (!found.has(word)) {
      var list = [], seen = new Set(), hasDigits = /\d/.test(word), at = text.indexOf(word);
      while (at >= 0) {
        var next = at + 1;
        if (!hasDigits || isWhole(text, at, word)) {
          var n = unitAt(at);
          list.push(n);
          seen.add(units[n].folder);
          next = starts[n] + units[n].size + 1;
        }
        at = text.indexOf(word, next);
      }
      found.set(word, { list: list, folders: seen });
    }
    return found.get(word);
  }

  function rarity(count) {
    return Math.log(1 + (folders.size + 10) / (count + 1));
  }

  var corpus = {
    has: function (word) { return text.indexOf(word) >= 0; },
    sounding: function (wanted) {
      var words = new Set();
      for (var at = sound.indexOf(wanted), n = 0; at >= 0 && n < 40; at = sound.indexOf(wanted, at + 1), n++) words.add(text.substr(at, wanted.length));
      return Array.from(words);
    },
    abbreviated: function (letters) { // the beginning of a title or a concept, by its initials or its pinyin
      return letters.length > 1 && titles.concat(tables.concepts.map(function (concept) { return concept[0] ? "" : concept[1].split(" ")[0]; })).filter(function (title) {
        return title.split("").map(function (mark) { return reader.spellingOf(mark)[0]; }).join("").indexOf(letters) === 0 || reader.spellingOf(title).indexOf(letters) === 0;
      }).map(squeezed)[0];
    }
  };

  // A county's own page template may not name that script.
  var meaning = self.cunwuMeaning && self.cunwuMeaning(reader, corpus, fold, tables.subjects);
  // Without the script for kinds of figures, no question asks for a kind.
  function nothing() {}
  var figures = self.cunwuFigureKinds ? self.cunwuFigureKinds(tables.figures) : {
    read: nothing, inGeneralWords: nothing, ledBy: nothing, ledByDetail: nothing, impliedBy: nothing, mayGive: function () { return true; }
  };

  // Gives a term its worth in every unit, and the words by which it was met.
  function weigh(term, isAlone) {
    var concept = term.concept || { words: [], related: [] }, ways = [], seen = new Set();
    function way(strength) {
      return function (word) {
        if (word.length === 1 && term.words.indexOf(word) < 0 && strength === SYNONYM && term.kind) return;
        if (postings(word).list.length) ways.push({ word: word, strength: strength * (word.length > 1 || isAlone && !term.concept ? 1 : word === term.text ? 0.7 : 0.6) });
        if (strength > RELATED && (word.length > 1 || term.words.indexOf(word) >= 0 && !term.concept)) postings(word).folders.forEach(function (folder) { seen.add(folder); });
      };
    }
    term.words.forEach(way(1));
    if (term.kind !== "+") concept.words.forEach(way(SYNONYM));
    concept.related.forEach(way(RELATED));
    if (term.concept && term.text.length > 2 && !term.kind) [term.text.slice(0, 2), term.text.slice(-2)].forEach(way(0.3));
    var own = rarity(seen.size), weight = KINDS[term.kind] * (term.weight || 1) * (term.isLoose && !isAlone ? LOOSE : 1) * (term.isAmount ? 1.4 : concept.isGeneral ? GENERAL : 1);
    term.worth = new Float32Array(units.length);
    term.units = [];
    term.full = own * weight;
    term.met = ways.map(function (one) { return one.word; });
    ways.forEach(function (one) {
      var those = postings(one.word), worth = one.strength * weight * Math.min(own, rarity(those.folders.size) * 1.25);
      those.list.forEach(function (n) {
        // Subjects are whole words: 水 is not the subject 洪水.
        var isPart = !units[n].page && ("|" + text.substr(starts[n], units[n].size) + "|").indexOf("|" + one.word + "|") < 0;
        var here = units[n].page ? worth : isPart ? 0 : term.full * (one.strength > RELATED ? 1 : one.strength) * (term.kind ? 2 : 1);
        if (here && !term.worth[n]) term.units.push(n);
        if (here > term.worth[n]) term.worth[n] = here;
      });
    });
    if (term.row) {
      term.full = rarity(0);
      units.forEach(function (unit, n) {
        if (unit.kind !== "r" || unit.number !== term.row) return;
        term.units.push(n);
        term.worth[n] = term.full * (unit.folder.name === "finance" && !term.isArticle ? 1 : 0.6);
      });
    }
  }

  function timeWeight(page, time) {
    var period = page.period, age = period ? (Date.parse(page.folder.latest) - Date.parse(period.end)) / 31536e6 : 0;
    var recent = 1 - Math.min(0.15, age * 0.1) - (age ? 0.02 : 0);
    if (!time) return recent * (page.isTop ? 1.02 : 1);
    if (!period) return 1;
    if (period.start === time.start && period.end === time.end) return time.months < 12 ? 1.6 : 1.15;
    if (period.start <= time.end && period.end >= time.start) return recent * (period.months <= Math.max(time.months, 1) && time.months < 12 ? 1.3 : 1.03);
    if (time.months === 12 && page.title.indexOf(time.start.slice(0, 4)) >= 0) return recent;
    return recent * (!age ? 0.9 : time.months === 12 ? 0.8 : 0.65);
  }

  // A page of a year says nothing of one of its months, unless the line has a day in that; nor of a day that the line lacks.
  function isTimely(unit, question) {
    var time = question.time, period = unit.page.period;
    if (!time || !period) return !time && !question.isVague;
    if (!time.months && period.months) return (unit.line || "").includes(time.start);
    return period.start <= time.end && period.end >= time.start && (period.months <= Math.max(time.months, 1) || time.months > 1 && Boolean(unit.line) || (unit.line || "").indexOf(time.start.slice(0, 7)) >= 0);
  }

  // What a line must have beside the subject to answer `text`: an amount for 多少钱, a rate for 一个月,
  // and for 交多少 an amount that somebody is to pay, which an office's funds are not.
  function needsOf(text) {
    if (!ASKS_AMOUNT.test(text)) return [];
    if (/[交缴](?:多少|好多|几)|一个?人|每人/.test(text)) return [/(?:[交缴租筹]|每人|每户|人均|标准|应收)[^\t。；]{0,12}\d ?万?元|元[\/每]/].concat(/一个月|每个?月/.test(text) ? /月/ : []);
    return [/\d ?万?元/].concat(/一个月|每个?月/.test(text) ? /每月|月标准|元\s*月|月工资/ : []);
  }

  // Whether one of the bands of ages in `cell` holds `age`; null if it has none.
  function hasBandFor(age, cell) {
    var bands = /(不满|未满)?(\d+)(?:周?岁)?(?:[至到~—–-](不满|未满)?(\d+))?周?岁[(含)及]*(以下)?/g, holds = null, band;
    while ((band = bands.exec(cell))) {
      var isBelow = band[1] || band[5], last = band[4] ? band[4] - Boolean(band[3]) : isBelow ? band[2] - Boolean(band[1]) : Infinity;
      holds = holds || (isBelow || age >= band[2]) && age <= last;
    }
    return holds;
  }

  // Each cell is a condition: the row for 100 周岁及以上 may also say that one applies from 80.
  function holdsAge(line, age) {
    var told = line.indexOf("岁") < 0 ? [] : squeezed(line).split("\t").map(hasBandFor.bind(null, age));
    return told.indexOf(false) >= 0 ? false : told.indexOf(true) >= 0 || null;
  }

  function isLost(page) {
    return /没有过半|没有通过/.test(page.note);
  }

  function rank(question, needs) {
    var terms = question.terms, subjects = terms.filter(function (term) { return !term.kind; }), hits = [];
    if (question.time && !subjects.length) { // 上个月 alone means its ledger
      subjects = [reader.termOf("收支")];
      terms = terms.concat(subjects);
    }
    var firm = subjects.filter(function (term) { return !term.isLoose; });
    if (!firm.length) firm = terms.length === 1 ? terms : terms.filter(function (term) { return term.kind && !subjects.length; });
    question.terms.forEach(function (term) {
      terms = terms.concat((term.written || []).map(function (word) { return reader.termOf(word); }).filter(function (one) { return !one.kind; }));
    });
    // Two near words of one concept count once.
    terms = terms.filter(function (term, n) { return !term.concept || terms.findIndex(function (other) { return other.concept === term.concept; }) === n; });
    terms = terms.concat(question.pairs.filter(corpus.has).map(function (pair) { return { kind: "", text: pair, words: [pair], weight: PAIR / (pair.length > 2 ? 2 : 3) }; }));
    var touched = new Uint8Array(units.length);
    terms.forEach(function (term) {
      weigh(term, terms.length === 1);
      term.isFirm = firm.indexOf(term) >= 0;
      term.isSubject = subjects.indexOf(term) >= 0;
      term.onPage = new Map();
      term.units.forEach(function (n) {
        touched[n] = 1;
        if (units[n].line && term.worth[n] > (term.onPage.get(units[n].page) || 0)) term.onPage.set(units[n].page, term.worth[n]);
      });
    });
    // Of three subjects a row may lack one that the vocabulary knows, and still be what was asked for.
    var spare = subjects.length > 2 ? 1 : 0, weights = new Map(), isByNumber = terms.some(function (term) { return term.row || term.isAmount; });
    var aged = terms.filter(function (term) { return term.age; });
    var names = terms.filter(function (term) { return term.isFirm && !(term.concept || {}).isGeneral; });
    function hasFigure(unit) {
      return needs.every(function (need) { return need.test(unit.line || unit.page.note); });
    }
    units.forEach(function (unit, n) {
      var page = unit.page, isLine = unit.line !== undefined;
      if (!page) return;
      // A notice names its subject in the title, and the amount in a sentence that does not repeat it.
      var isBelowTitle = isLine && !unit.kind && needs.length > 0 && touched[page.unit] && !page.isTop && hasFigure(unit) && firm.every(function (term) { return !term.worth || term.worth[page.unit]; });
      if (!isBelowTitle && (isLine && !touched[n] || !terms.some(function (term) { return isLine ? term.worth[n] && (term.isFirm || term.isSubject) : term.isFirm && (term.worth[n] || term.worth[page.folder.unit]); }))) return;
      var score = 0, isFirm = false, missed = 0, brevity = !isLine ? 0 : isByNumber ? 1 : 0.85 + 0.15 * 60 / (20 + Math.max(40, unit.size));
      terms.forEach(function (term) {
        var line = term.worth[n] * brevity * LINE, around = Math.max(term.worth[page.unit] * TITLE, term.worth[page.folder.unit] * SUBJECT);
        score += Math.max(line, around, (term.onPage.get(page) || 0) * ELSEWHERE) + BOTH * Math.min(line, around);
        if (term.isFirm && (line || around)) isFirm = true;
        // A whole page's sum is not the sum for one of its folder's many subjects.
        if (needs.length && !unit.kind && MIXED.test(page.folder.name) && !(term.concept || {}).isGeneral) around = term.worth[page.unit];
        if (term.isSubject && Math.max(term.worth[n], term.isLoose ? 0 : around) < term.full * MET) missed += term.concept && term.met.length ? 1 : 2;
      });
      if (!isFirm) return;
      if (!weights.has(page)) weights.set(page, page.folder.weight * (page.isReplaced ? AGAIN : 1) * timeWeight(page, question.time));
      var isWhole = missed <= spare && isTimely(unit, question) && hasFigure(unit);
      if (needs.length && missed <= spare && hasFigure(unit) && !isLost(page)) score *= HAS_FIGURE;
      var holds = isLine && aged.length === 1 ? holdsAge(unit.line, aged[0].age) : null;
      if (holds !== null) score *= !holds ? OUT_OF_BAND : unit.kind ? IN_BAND : 1;
      // A row that shares only a word such as 支出 with the question is not even related to it.
      var isRelated = !names.length || names.some(function (term) {
        return term.worth[n] || term.worth[page.unit] || term.worth[page.folder.unit] && !MIXED.test(page.folder.name);
      });
      hits.push({ unit: unit, isRelated: isRelated, score: score * weights.get(page) * (isLine ? 1 : page.isTop === !question.time ? 1.16 : 1.04), isWhole: isWhole && holds !== false });
    });
    return spread(hits).map(function (hit) { return hitOf(hit, terms); });
  }

  function hitOf(hit, terms) {
    var unit = hit.unit, page = unit.page, line = unit.line === page.note ? undefined : unit.line;
    return {
      url: page.url + (unit.kind ? "#" + unit.kind + unit.place : ""), title: page.title, note: page.note, line: line, place: unit.place,
      office: page.office, year: page.period && page.period.end.slice(0, 4), topics: page.folder.topics, terms: terms,
      isTop: page.isTop, isRow: unit.kind === "r", isReplaced: page.isReplaced, isWhole: hit.isWhole, isRelated: hit.isRelated
    };
  }

  // Best first, but a folder's further hits step back, so that twelve ledgers do not hide one contract.
  function spread(hits) {
    function byScore(one, other) { return other.score - one.score || one.order - other.order; }
    var seen = new Map(), shown = new Set();
    hits.forEach(function (hit, n) { hit.order = n; });
    hits.sort(byScore);
    var floor = hits.length && hits[0].score * FLOOR;
    return hits.filter(function (hit) {
      var unit = hit.unit, count = seen.get(unit.folder) || 0, isPage = !unit.kind;
      if (hit.score < floor || isPage && shown.has(unit.page)) return false;
      shown.add(unit.page);
      seen.set(unit.folder, count + 1);
      hit.score *= Math.pow(AGAIN, Math.min(count, 3));
      return true;
    }).sort(byScore);
  }

  // Where the words of `terms` stand in a folded text, as [place, length].
  function marksIn(folded, terms) {
    var marks = [];
    terms.forEach(function (term) {
      if (!term.isFirm) return;
      term.met.some(function (word) {
        var at = folded.indexOf(word);
        while (at >= 0 && !isWhole(folded, at, word)) at = folded.indexOf(word, at + 1);
        return at >= 0 && marks.push([at, word.length]);
      });
    });
    return marks;
  }

  // Questions are read without the records, so that they mean the same in every village.
  var NO_CORPUS = { has: function () { return false; }, sounding: function () { return []; }, abbreviated: function () { return ""; } };
  var LONGEST_QUESTION = 80, MOST_CARDS = 3, MOST_OFFERS = 3, MOST_ALIKE = 6, MOST_TRIED = 5, CLOSE_FIT = 2.1, OLDEST = 120;
  var ASKS = /多少|好多|[几谁哪啥咋吗呢]|什么|怎么|如何|(.)[不没]\1|(?:没有?|不)$/;

  function has(list) {
    return function (key) { return list.indexOf(key) >= 0; };
  }

  function isGroup(key) {
    return /^\d+组$/.test(key);
  }

  // What must be the same in a question and a way of asking. 村里有多少钱 has nothing but words that can be spared.
  function senseOf(reading) {
    var sense = reading.words.join(" ") + "|" + reading.free.join(" ");
    return sense !== "|" ? sense : ["有", "钱"].every(has(reading.spare)) ? "有钱" : "";
  }

  // Wrong characters are mended only where the question means nothing as it is written: 农村危房 has no 村委.
  function asked(text, today) {
    var written = reader.readExactly(text, today);
    var question = bySense.has(senseOf(written)) ? written : reader.readExactly(text, today, NO_CORPUS);
    return Object.assign(question, { figure: figureAsked(text, today) });
  }

  // Whoever is 书记兼主任 is asked about as either, and a thing may be named without its group, number or brackets.
  function addAnswers(list, today) {
    function addWording(answer, reading, words, isPartial) {
      var wording = Object.assign({}, reading, { answer: answer, words: words, isPartial: isPartial }), sense = senseOf(wording);
      wordings.push(wording);
      if (sense) bySense.set(sense, (bySense.get(sense) || []).concat([wording]));
    }
    list.forEach(function (answer) {
      // In English the further ways of asking are Chinese but for their time.
      answer.asked = answer.asked.map(function (way, n) { return n ? way.toLowerCase().replace(/[a-z][a-z \d]+/g, reader.inChinese) : way; });
      answers.push(answer);
      if (answer.books) years.push(answer);
      answer.asked.map(fold).forEach(function (way) {
        new Set([way, way.replace(/\(.*?\)/g, "")]).forEach(function (text) {
          var reading = reader.readExactly(text, today), words = reading.words, at = words.indexOf("兼");
          addWording(answer, reading, words, text !== way);
          if (at > 0) [at - 1, at].forEach(function (from) { addWording(answer, reading, words.slice(0, from).concat(words.slice(from + 2)), true); });
          var number = words.findIndex(function (key) { return /^\d+号$/.test(key); });
          if (number >= 0) addWording(answer, reading, words.slice(number + 1), true);
          if (isGroup(words[0]) && words.length > 1) addWording(answer, reading, words.slice(words[1] === "集体" ? 2 : 1), true);
        });
      });
    });
  }

  // A time needs a flow over just that time, or a way of asking that names it.
  function covers(wording, question, today) {
    var answer = wording.answer, time = question.time;
    if (answer.until < today || question.isVague || question.isUnsure) return false;
    if (question.isEnd) return Boolean(answer.stock && time) && answer.end === time.end && time.end < today;
    if (!time) return !answer.timed; // a quarter is told only to whoever asks for it
    var year = time.months === 12 && Number(time.start.slice(0, 4)), isNamed = Boolean(wording.time) && wording.time.start === time.start && wording.time.end === time.end;
    // Last year's dividend that is paid this year is 今年分红, and 去年分红 may mean the one before it.
    var isPaidLater = answer.standard && answer.year && new RegExp(answer.year + 1 + " ?年 ?\\d+ ?月 ?\\d+ ?日").test(answer.sentence + (answer.details || ""));
    if (isPaidLater && question.isRelative) return year === answer.year + 1;
    if (year && answer.year) return answer.year === year;
    if (!answer.flow && !isNamed) return false;
    return answer.start === time.start && (answer.end === time.end || time.months === 1 && answer.end < time.end);
  }

  function explainsSpare(wording, question) {
    return question.spare.every(function (key) {
      return key === "有" || has(wording.spare)(key) || key === "钱" && wording.answer.money && has(wording.spare)("多少");
    });
  }

  // The answers of `found`, each once; of one question at several times only the newest.
  // Lists on display stand together, the earlier first: it is in the index only if it is the longer.
  function answersOf(found) {
    function bare(answer) { return answer.asked[0].replace(/^\d{4} ?年(?:\d+(?=月))?/, ""); }
    var all = Array.from(new Set(found.map(function (wording) { return wording.answer; })));
    all = all.filter(function (answer) { return !all.some(function (other) { return other.end > answer.end && bare(other) === bare(answer) && !areLists([answer, other]); }); });
    return areLists(all) ? all.sort(function (one, other) { return one.end.localeCompare(other.end); }) : all;
  }

  function areLists(answers) {
    return answers.every(function (answer) { return answer.until && answer.asked[0] === answers[0].asked[0]; });
  }

  // The kind of figure that a question about an amount asks for.
  function figureAsked(text, today) {
    var kinds = meaning ? meaning.read(text, today).kinds : [];
    return kinds.includes("amount") && kinds.every(has(["amount", "what"])) ? figures.read(text) : undefined;
  }

  // Several cards only for like things of several groups: other answers that fit equally are offered.
  function fitting(question, today) {
    var same = (bySense.get(senseOf(question)) || []).filter(function (wording) { return explainsSpare(wording, question) && figures.mayGive(wording.answer, question.figure); });
    var found = same.filter(function (wording) { return covers(wording, question, today); });
    // The plans of one year stand together, though only a group's is paid this year.
    found = same.filter(function (wording) {
      var own = wording.answer;
      return found.some(function (one) { return one === wording || own.standard && own.year && own.year === one.answer.year && own.asked[0] === one.answer.asked[0]; });
    });
    [function (one) { return !one.isPartial; }, function (one) { return question.time || !one.time; }].forEach(function (isCloser) {
      if (found.some(isCloser)) found = found.filter(isCloser);
    });
    var answers = answersOf(found), isSure = answers.length === 1 || answers.length <= MOST_CARDS && (areLists(answers) || found.every(function (one) { return one.isPartial; }));
    return { cards: isSure ? answers : [], alike: isSure ? [] : answers };
  }

  // The questions in a text. What asks nothing itself (除了修路，…) stays with its neighbour, whose meaning it changes.
  function partsOf(text) {
    var parts = [], open = "";
    // An age is no question of its own where the standard of every age is told.
    if (/高龄/.test(text)) text = text.replace(/^(?:我[爸妈爹娘]?)?(?:[今明]年)?满?(?:[89]\d|100|[八九]十[一二三四五六七八九]?|一百)(?:周?岁)?了?,/, "");
    text.split(/[,?!;。]+/).forEach(function (piece) {
      open += (open && piece && ",") + piece.trim();
      if (!ASKS.test(piece.trim())) return;
      parts.push(open);
      open = "";
    });
    if (open) parts.push((parts.length ? parts.pop() + "," : "") + open);
    return parts;
  }

  // 哪天发 after 分红多少: one way of asking of the same answer has these words, and otherwise only those said before.
  // 去哪领 may mean another answer about the same standard. Returns the answers that the question follows up.
  // 今年批了谁 after 宅基地怎么批 may mean a list of the same item, and 哪些数改过 after 哪个村没按时 the same villages.
  function followedUp(question, before, cards, today) {
    var keys = question.words.concat(question.free), isSaid = has(keys.concat(before));
    return question.isVague ? [] : answersOf(wordings.filter(function (wording) {
      var own = wording.words.concat(wording.free), answer = wording.answer;
      var isListed = answer.until && covers(wording, question, today);
      if (question.time && !isListed) return false;
      var isBeside = (answer.standard || isListed || !answer.end) && keys.length && !wording.words.every(has(keys)) && cards.some(function (card) {
        return isListed ? card.url.split("/")[0] === answer.url.split("/")[0] : card.url === answer.url;
      });
      return (isBeside || has(cards)(answer)) && keys.every(has(own)) && own.every(isSaid) && explainsSpare(wording, question);
    }));
  }

  // The main figure stands in large type only if it is what was asked for; else the sentence leads, which has all.
  function fitted(answer, question) {
    if (answer.phone) return answer;
    var led = figures.ledBy(answer, question.figure);
    if (led) return led;
    var isSaid = has(question.words.concat(question.free, question.spare)), isCount = isSaid("几户") || isSaid("几人");
    var isOtherSide = answer.out && (isSaid("收入") && !isSaid("支出") || isSaid("赚") || isSaid("盈"));
    var isPartOfYear = Boolean(question.time) && /^year/.test(answer.url) && answer.start > question.time.start;
    var isOtherKind = isSaid("多少") || isSaid("钱") ? !answer.money && !isCount && isSaid("钱") : isSaid("谁") || isSaid("什么时候") || isSaid("哪里") || isSaid("几人") || isSaid("交");
    var day = answer.standard && isSaid("什么时候") && !isSaid("多少") && (answer.details || []).find(function (detail) { return /发放/.test(detail); });
    if (day) return Object.assign({}, answer, { figure: null, sentence: day, details: [answer.sentence].concat(answer.details.filter(function (detail) { return detail !== day; })) });
    if (isOtherSide) return Object.assign({}, answer, { figure: null, title: "", lines: null });
    return isOtherKind || isPartOfYear || isSaid("新加") || isSaid("一共") && answer.standard || isSaid("支出") && !answer.out ? Object.assign({}, answer, { figure: null }) : answer;
  }

  // Only whoever asks 比去年 reads why nothing is compared.
  function withComparison(card) {
    if (!card.uncompared) return card;
    return Object.assign({}, card, { figure: null, details: [card.uncompared] });
  }

  // `cards` were asked for: every character is explained by one way of asking, and that has no word more.
  // `offers` may have been meant; `open` are the parts of the question that no card answers.
  function answersTo(text, today) {
    var reply = { cards: [], offers: [], open: [], isAlike: false }, parts = partsOf(text), shown = [], before = [], time = null, isClear = true;
    if (text.length > LONGEST_QUESTION) return reply;
    if (parts.length > 1 && fitting(asked(text, today), today).cards.length) parts = [text];
    parts.forEach(function (part, n) {
      var question = asked(part, today), followed = n && isClear ? followedUp(question, before, shown, today) : [];
      if (followed.some(has(shown))) return;
      if (!question.time && time) Object.assign(question, { time: time.time, isRelative: time.isRelative, isUnsure: time.isUnsure });
      // A later part stands alone only with a subject of its own: 修路花了多少，还剩多少 asks for no balance.
      var isOwn = !n || isClear && question.words.some(function (key) { return !/^(结余|欠|欠账|借|赚|账|谁|最大|一笔|还|没|要|拿|工资)$/.test(key); }) && !isGroup(before[0]) && !before.some(has(["集体", "村委会"]));
      var found = followed.length === 1 ? { cards: followed } : isOwn ? fitting(question, today) : { cards: [], alike: [] };
      found.cards.forEach(function (answer) {
        if (!has(shown)(answer)) reply.cards.push(fitted(answer, question));
        shown.push(answer);
      });
      if (!found.cards.length) {
        reply.open.push(part);
        reply.isAlike = reply.isAlike || found.alike.length > 0;
        reply.offers = reply.offers.concat(found.alike);
        isClear = isClear && (shown.length > 0 || /^有没有/.test(part) && !question.isVague);
      }
      before = before.concat(question.words, question.free);
      if (question.time) time = question;
    });
    reply.offers = reply.offers.filter(function (answer, n, all) { return !has(shown)(answer) && all.indexOf(answer) === n; }).slice(0, MOST_ALIKE);
    return reply;
  }

  // The lines of documents that say what each is to pay, and name `fee` or stand below a title that does. Newest first, lost motions last.
  function linesOnFee(fee, question) {
    return units.filter(function (unit) {
      return unit.line && !unit.kind && unit.page.period && (unit.page.title + "|" + unit.line).indexOf(fee) >= 0 && isTimely(unit, question) && /每[户人亩吨方][^\t。；]{0,12}\d ?元/.test(unit.line);
    }).sort(function (one, other) { return isLost(one.page) - isLost(other.page) || other.page.period.end.localeCompare(one.page.period.end); }).map(function (unit) {
      return hitOf({ unit: unit, isWhole: true }, []);
    });
  }

  function quoteOf(article) {
    var cells = article.line.split("\t");
    return { asked: [cells[0]], sentence: cells.slice(1).join(" "), source: article.page.title, url: article.url, isQuote: true, isNear: article.isNear };
  }

  function ledBy(answer, line) {
    return Object.assign({}, answer, { heading: line[0], figure: [line[1]], brief: null });
  }

  // Of a standard for several ages, the line for the age that was named is the figure; who is too young reads so.
  function forAge(answer, age) {
    function holds(years, line) { return holdsAge(line[0] + "\t" + line[2], years); }
    var lines = answer.lines || [], own = lines.filter(holds.bind(null, age)), least = 0;
    if (own.length === 1) return ledBy(answer, own[0]);
    function isTooYoung(line) { return holds(least, line) === false; }
    while (least < OLDEST && lines.every(isTooYoung)) least++;
    return Object.assign({}, answer, { figure: null, leastAge: age < least && least < OLDEST && least });
  }

  // The line that a question names leads, and not the total of all lines.
  function forLine(answer, question) {
    var aged = question.terms.filter(function (term) { return term.age; });
    if (aged.length) return aged.length === 1 ? forAge(answer, aged[0].age) : Object.assign({}, answer, { figure: null });
    var named = (answer.figure && !answer.money && !answer.phone && answer.lines || []).filter(function (line) {
      return question.subjects.some(function (term) { return has([term.text, term.concept && term.concept.words[0]])(line[0]); });
    });
    return named.length === 1 ? ledBy(answer, named[0]) : answer;
  }

  function totalsFor(question, today) {
    if (!totals) return { cards: [], offers: [] };
    function pageAt(path) { return pages.get("../" + path); }
    function termsOf(subject) { return reader.read(subject, today, corpus).terms; }
    function isOfKind(total) { return figures.mayGive(total, question.figure); }
    var found = totals(question, years, pageAt, termsOf, today);
    return { cards: found.cards.filter(isOfKind), offers: found.offers.filter(isOfKind) };
  }

  // The ledger's total for a question that names one side and a subject, in whatever order.
  function totalsByMeaning(question, today) {
    function isSide(term) { return term.concept && /^(收入|支出)$/.test(term.concept.words[0]); }
    var sides = question.subjects.filter(isSide), subject = question.subjects.filter(function (term) { return !isSide(term); }).map(function (term) { return term.text; }).join("");
    if (sides.length !== 1 || !question.kinds.every(has(["amount"])) || question.terms.some(function (term) { return term.isGuess || term.isLoose || term.concept && term.concept.isNarrowing; })) return [];
    return totalsFor(Object.assign({}, question, { text: subject + (/[挣赚]/.test(sides[0].text) ? "赚" : sides[0].concept.words[0]) + "多少" }), today).cards;
  }

  // The reply among `candidates` to a question that asks for the kind `figure`.
  function meantAmong(candidates, text, figure, today) {
    var question = meaning.read(text, today), exact = reader.readExactly(text, today);
    question.figure = exact.figure = figure;
    // What a household owes or has paid is not published.
    if (exact.words[0] === "我" && has(exact.words)("欠") || /收了?[我俺咱]/.test(text)) return { cards: [], offers: [] };
    var found = meaning.answersFor(question, candidates, today, function (fit) {
      // What holds now also answers a question about this year.
      var own = fit.answer, holdsNow = (own.standard || !own.money) && !own.flow && !own.timed && exact.time && exact.time.months === 12 && !exact.isEnd && !exact.isVague && exact.time.end >= today && own.end >= exact.time.start;
      // A year is compared with the year before, and with nothing else.
      if (own.year && /环比/.test(exact.text)) return false;
      return covers(fit, exact, today) || holdsNow;
    });
    var sure = answersOf(found.sure), quotes = meaning.articlesFor(question, articles, today).map(quoteOf);
    var cards = sure.length > MOST_CARDS ? [] : sure.map(function (answer) { return forLine(fitted(answer, exact), question); });
    cards = quotes.length && !(cards.length && found.sure[0].worth > CLOSE_FIT) ? quotes : cards.length ? cards : totalsByMeaning(question, today);
    return { cards: cards, offers: cards.length ? [] : answersOf(found.near).slice(0, MOST_OFFERS) };
  }

  // An answer that gives the asked kind of figure accounts for the words that name the kind.
  function byMeaning(text, today) {
    var figure = figureAsked(text, today), general = figures.inGeneralWords(text, figure, "zh");
    var reply = meantAmong(answers.filter(function (answer) { return figures.mayGive(answer, figure); }), text, figure, today);
    if (reply.cards.length || !general) return reply;
    var other = meantAmong(answers.filter(function (answer) { return figures.gives(answer, figure); }), general, figure, today);
    return other.cards.length && !other.cards[0].isQuote ? other : reply;
  }

  function replyTo(folded, today) {
    var reply = answersTo(folded, today), hits = rank(reader.read(folded, today, corpus), needsOf(folded));
    if (reply.cards.length || reply.isAlike || !reply.open.length) return Object.assign(reply, { hits: hits });
    var question = reader.readExactly(folded, today, /[a-z]/.test(folded) && NO_CORPUS), none = { cards: [], offers: [] };
    question.figure = figureAsked(folded, today);
    var added = reply.open.length === 1 ? totalsFor(question, today) : none;
    var fee = !/一共|总共|合计/.test(folded) && (added.cards[0] || added.offers[0] || {}).fee, fees = fee ? linesOnFee(fee, question) : [];
    var isListed = has(fees.map(function (hit) { return hit.url; }));
    if (fees.length) return Object.assign(reply, { isRecorded: true, hits: fees.concat(hits.filter(function (hit) { return !isListed(hit.url); })) });
    var meant = meaning && !added.cards.length ? byMeaning(folded, today) : none, open = [];
    if (meaning && !meant.cards.length && reply.open.length > 1) {
      meant = byMeaning(reply.open[0], today);
      open = reply.open.slice(1);
    }
    return { cards: added.cards.concat(meant.cards), offers: added.offers.concat(meant.offers), open: open, hits: hits };
  }

  // Moves the first hit that answers the question to the top. `isRecorded` tells whether there is such a hit.
  function withAnswerFirst(hits, text, today) {
    var question = meaning && meaning.read(text, today);
    var answer = hits.slice(0, MOST_TRIED).find(function (hit) {
      return meaning ? meaning.isAnsweredBy(question, hit, today) : hit.isWhole && !ASKS.test(text);
    });
    if (!answer) return { hits: hits, isRecorded: false };
    return { hits: [answer].concat(hits.filter(function (hit) { return hit !== answer; })), isRecorded: true };
  }

  // Records may be kept in English, so a translated question is also looked up as it was written.
  function recordsFor(written, translated, hits, today) {
    var own = written === translated ? [] : rank(reader.read(written, today, corpus), []).filter(function (hit) {
      return hit.isRow && hit.terms.some(function (term) {
        return term.isSubject && !term.concept && /^[a-z]{3}/.test(term.text) && fold(hit.line).includes(term.text);
      });
    });
    return own.length ? withAnswerFirst(own, written, today) : withAnswerFirst(hits, translated, today);
  }

  // The reply, with those of the village's `lists` of persons that the question or its answers speak of.
  function ask(words, today, lists) {
    var written = fold(words), folded = bySense.has(senseOf(asked(written, today))) ? written : reader.inChinese(written);
    var reply = Object.assign(replyTo(folded, today), { lists: [] });
    if (/同比/.test(reader.readExactly(folded, today).text)) reply.cards = reply.cards.map(withComparison);
    if (!reply.cards.length && !reply.isRecorded) Object.assign(reply, recordsFor(written, folded, reply.hits, today));
    if (!meaning) return reply;
    var question = meaning.read(folded, today), own = meaning.listsFor(folded, lists, today);
    var told = reply.cards.concat(reply.offers).map(function (answer) { return meaning.listsFor(reader.inChinese(fold(answer.asked[0])), lists, today); });
    reply.asksForLists = own.length > 0 && !(question.seeksHelp && reply.cards.length) && meaning.asksForLists(question, own, today);
    reply.lists = lists.filter(has(own.length ? own : [].concat.apply([], told))).filter(function (list) { return list.isSubsidy || reply.asksForLists; });
    reply.seeksHelp = question.seeksHelp;
    return reply;
  }

  // Whether a text, from which a person's name was taken, asks for no more than who the person is.
  function asksOnlyWho(text, today) {
    var question = meaning && meaning.read(fold(text), today);
    if (!question || question.time || question.isVague || !question.kinds.every(has(["who", "what"]))) return false;
    return question.terms.every(function (term) { return term.kind && !term.concept.isNarrowing; });
  }

  return { add: add, addAnswers: addAnswers, ask: ask, asksOnlyWho: asksOnlyWho, totalsFor: totalsFor, periodOf: periodOf, reader: reader, figures: figures, marksIn: marksIn, knows: reader.knows };
};
