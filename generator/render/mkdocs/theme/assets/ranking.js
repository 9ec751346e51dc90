// Orders a village's answers, articles, rows and pages by the words that they share with a query, in any language.
// It interprets no question, computes no figure and touches no page.
//
// A "token" is the stem of a Latin word, a number, one Chinese character or a range of months. A "folded" text has a
// blank before each token, so a phrase is found in it as a substring. A "term" is a word or phrase of the query, with
// its synonyms. `monthRange` is the pattern for a range, so that "September" does not find "January–September".
self.cunwuRanking = function (tables, ignoredNames, monthRange, plain) {
  "use strict";
  var TOKEN = new RegExp("(" + monthRange + "|" + /[A-Za-z\u00c0-\u024f]+|\d+(?:[,.]\d+)*|[\u3400-\u9fff]/.source + ")", "g");
  var CHINESE = /^[\u3400-\u9fff]$/;
  var IGNORED = "-", WEAK = "~", LONGEST_PHRASE = 10, LONGEST_QUERY = 60;
  // How much a match counts: in the title or question, in the text, and in what surrounds the text.
  var FIELDS = [1, 0.8, 0.6];
  // How much a match counts: of the word itself, of a synonym, and of a related word.
  var SAME = 1, SYNONYM = 0.92, RELATED = 0.55;
  // The bonus for a title that has nothing but the words of the query.
  var FOCUS = 0.25;
  // A result is exact if it has this share of the query. Results with less than the second share of the best are dropped.
  var EXACT = 0.7, LEAST = 0.5;
  // The share of the query that an answer's own question must have to be the question asked, and what is added to the
  // score of an answer to another question.
  var ASKED = 0.5, ASIDE = -0.25;
  var entries = [], lineOf = new Map(), stems = new Map(), terms = new Map(), pinyin = null;

  function stemOf(word) {
    if (/^\d/.test(word)) return word.replace(/,/g, "").replace(/(\.\d*?)0+$/, "$1").replace(/\.$/, "").replace(/^0+(?=\d)/, "");
    if (word.length < 4) return word;
    var stem = word.replace(/ie[sd]$/, "y").replace(/([^su])s$/, "$1").replace(/(...)our/, "$1or");
    return stem.replace(/^(.*[aeiouy].*)(?:ing|ed)$/, "$1").replace(/(...)e$/, "$1").replace(/(..)([a-z])\2$/, "$1$2");
  }

  function tokensOf(text) {
    return (plain(text).match(TOKEN) || []).map(function (word) {
      if (!stems.has(word)) stems.set(word, stemOf(word));
      return stems.get(word);
    });
  }

  function fold(text) {
    return " " + tokensOf(text).join(" ");
  }

  function longestFirst(one, other) {
    return other.length - one.length;
  }

  // A pattern for any of the folded `phrases`.
  function anyOf(phrases) {
    return new RegExp("(?:" + (phrases.slice().sort(longestFirst).join("|").replace(/\./g, "\\.") || "#") + ")(?![^ ])", "g");
  }

  var lines = [[IGNORED, ignoredNames, []]].concat(tables.synonyms).map(function (row) {
    var line = { mark: row[0], words: row[1].map(fold).filter(isWord), related: row[2].map(fold).filter(isWord) };
    line.words.forEach(function (word) { if (!lineOf.has(word)) lineOf.set(word, line); });
    return line;
  });
  var ignored = anyOf([].concat.apply([], lines.map(function (line) { return line.mark === IGNORED ? line.words : []; })));

  function isWord(phrase) {
    return phrase !== " ";
  }

  // `titles` are the questions of an answer or the title of a page; `bonus` is added to the score.
  function add(result, titles, text, around, bonus) {
    var folded = titles.map(fold);
    entries.push({ result: result, titles: folded, fields: [folded.join(" |"), fold(text), fold(around)], bonus: bonus });
    terms.clear();
  }

  // How well an entry has a term: the best product of a form's weight and a field's.
  function matchOf(forms, entry) {
    var best = 0;
    entry.fields.forEach(function (field, n) {
      forms.forEach(function (form) {
        if (form.weight * FIELDS[n] > best && field.search(form.pattern) >= 0) best = form.weight * FIELDS[n];
      });
    });
    return best;
  }

  function termOf(phrase) {
    if (terms.has(phrase)) return terms.get(phrase);
    var line = lineOf.get(phrase) || { mark: CHINESE.test(phrase.trim()) ? WEAK : "", words: [], related: [] };
    // One Chinese character is a part of many words, so it proves less than a synonym.
    var characters = line.words.filter(function (word) { return CHINESE.test(word.trim()); });
    var synonyms = line.words.filter(function (word) { return !characters.includes(word); });
    var forms = [
      { weight: SAME, pattern: anyOf([phrase]) },
      { weight: SYNONYM, pattern: anyOf(synonyms) },
      { weight: RELATED, pattern: anyOf(line.related.concat(characters)) }
    ];
    var matches = entries.map(matchOf.bind(null, forms)), count = matches.filter(Boolean).length;
    // Rare words count more, but not so much more that they outweigh the rest of the query.
    var weight = Math.sqrt(Math.log(2 + entries.length / (count || 20))) * (line.mark === WEAK ? 0.3 : 1);
    var term = { forms: forms, matches: matches, count: count, weight: weight, isWeak: line.mark === WEAK, pattern: anyOf(line.words.concat(phrase)) };
    terms.set(phrase, term);
    return term;
  }

  function phraseAt(tokens, at, size) {
    return " " + tokens.slice(at, at + size).join(" ");
  }

  // The number of tokens in the longest listed phrase that begins at `at`; 0 if none does.
  function listedSize(tokens, at) {
    var size = Math.min(LONGEST_PHRASE, tokens.length - at);
    while (size && !lineOf.has(phraseAt(tokens, at, size))) size--;
    return size;
  }

  function isIgnored(phrase) {
    return lineOf.has(phrase) && lineOf.get(phrase).mark === IGNORED;
  }

  // Chinese has no blanks. Two characters are taken for a word unless the list of synonyms divides them.
  function isPair(tokens, at) {
    var pair = tokens.slice(at, at + 2);
    var areFree = pair.length === 2 && pair.every(function (token, n) {
      return CHINESE.test(token) && !isIgnored(" " + token) && listedSize(tokens, at + n) < 2;
    });
    return areFree && (termOf(phraseAt(tokens, at, 2)).count > 0 || !listedSize(tokens, at) && !listedSize(tokens, at + 1));
  }

  function queryTokens(query) {
    return tokensOf(query).slice(0, LONGEST_QUERY);
  }

  function termsOf(tokens) {
    var found = new Map();
    for (var at = 0, size; at < tokens.length; at += size) {
      size = isPair(tokens, at) ? 2 : listedSize(tokens, at) || 1;
      // Two synonyms are one term, or their meaning would count twice.
      var phrase = phraseAt(tokens, at, size), meaning = lineOf.get(phrase) || phrase;
      if (!isIgnored(phrase) && !found.has(meaning)) found.set(meaning, termOf(phrase));
    }
    return Array.from(found.values());
  }

  // The listed Chinese words by their pinyin, and a pattern for those spellings.
  function readPinyin() {
    var syllables = new Map(), words = new Map();
    Object.keys(tables.sounds).forEach(function (syllable) {
      for (var character of tables.sounds[syllable]) syllables.set(character, syllable);
    });
    lineOf.forEach(function (line, word) {
      var spelling = word.trim().split(" ").map(function (token) { return syllables.get(token) || "#"; }).join("");
      if (!words.has(spelling) && !spelling.includes("#")) words.set(spelling, word);
    });
    return { words: words, pattern: new RegExp(Array.from(words.keys()).sort(longestFirst).join("|") || "#", "g") };
  }

  // A query that is all pinyin in Chinese characters; any other query unchanged.
  function fromPinyin(query) {
    pinyin = pinyin || readPinyin();
    var chinese = plain(query).replace(/\s/g, "").replace(pinyin.pattern, function (spelling) { return pinyin.words.get(spelling); });
    return /[a-z]/.test(chinese) ? query : chinese;
  }

  function sizeOf(folded) {
    return folded.replace(ignored, "").replace(/ \d{4}(?![^ ])/g, "").split(" ").length - 1;
  }

  // The share of an entry's best title that the query has. This puts a total before the total of one owner or category.
  function focusOf(entry, wanted) {
    return Math.max.apply(null, entry.titles.map(function (title) {
      var rest = wanted.reduce(function (text, term) { return text.replace(term.pattern, ""); }, title);
      return rest === title ? 0 : 1 - sizeOf(rest) / (sizeOf(title) || 1);
    }).concat(0));
  }

  // The share of their tokens that the query and an entry's best title have in common, ignored words included.
  function likenessOf(entry, query) {
    return Math.max.apply(null, entry.titles.map(function (title) {
      var tokens = title.split(" ").slice(1), rest = tokens.slice();
      query.forEach(function (token) { if (rest.includes(token)) rest.splice(rest.indexOf(token), 1); });
      return 2 * (tokens.length - rest.length) / (tokens.length + query.length);
    }).concat(0));
  }

  // The weighted mean of `value` over the terms.
  function meanOf(wanted, value) {
    var sum = 0, weights = 0;
    wanted.forEach(function (term) {
      sum += term.weight * value(term);
      weights += term.weight;
    });
    return sum / weights;
  }

  // Whether entry `n` is about what was asked, and does not just mention it. It may lack only words that no entry has.
  function isAbout(n, subjects) {
    var known = subjects.filter(function (term) { return term.count; });
    var share = meanOf(known, function (term) { return Number(matchOf(term.forms, { fields: entries[n].fields.slice(0, 1) }) > 0); });
    return share >= ASKED && known.every(function (term) { return term.matches[n]; });
  }

  // Returns the results, best first; whether the first has nearly all words of the query, and whether it answers
  // another question; and the terms, for `marksIn`.
  function search(query, isCurrent) {
    var tokens = queryTokens(query);
    if (!termsOf(tokens).some(function (term) { return term.count; })) tokens = queryTokens(fromPinyin(query));
    var wanted = termsOf(tokens);
    var subjects = wanted.filter(function (term) { return !term.isWeak; }), scored = [];
    // If all its terms are weak, only the small words of a query tell "how much is left" from "how much is left to pay".
    var isVague = !subjects.length;
    if (isVague) subjects = wanted;
    entries.forEach(function (entry, n) {
      if (!isCurrent(entry.result) || !subjects.some(function (term) { return term.matches[n]; })) return;
      var match = meanOf(wanted, function (term) { return term.matches[n]; });
      var isAside = Boolean(entry.result.answer) && !isAbout(n, subjects);
      var focus = isVague ? likenessOf(entry, tokens) : focusOf(entry, wanted);
      scored.push({ n: n, isAside: isAside, score: match * (1 + entry.bonus + (isAside ? ASIDE : 0) + FOCUS * focus) });
    });
    scored.sort(function (one, other) { return other.score - one.score || one.n - other.n; });
    var best = scored[0], kept = scored.filter(function (hit) { return hit.score >= LEAST * best.score; });
    return {
      results: kept.map(function (hit) { return entries[hit.n].result; }),
      isExact: Boolean(best) && meanOf(subjects, function (term) { return Number(term.matches[best.n] > 0); }) >= EXACT,
      isAside: Boolean(best) && best.isAside,
      terms: subjects
    };
  }

  // Splits `text` into pieces, of which every second one is a match of a term.
  function marksIn(text, wanted) {
    var parts = text.split(TOKEN), folded = parts.filter(function (part, n) { return n % 2; }).map(fold).join("");
    var isMarked = [], pieces = [""];
    wanted.forEach(function (term) {
      folded.replace(term.pattern, function (phrase, at) {
        var first = folded.slice(0, at).split(" ").length - 1, last = first + phrase.split(" ").length - 2;
        for (var n = 2 * first + 1; n <= 2 * last + 1; n++) isMarked[n] = true;
      });
    });
    parts.forEach(function (part, n) {
      if (!part) return;
      if (Boolean(isMarked[n]) === Boolean(pieces.length % 2)) pieces.push("");
      pieces[pieces.length - 1] += part;
    });
    return pieces;
  }

  return { add: add, search: search, marksIn: marksIn };
};
