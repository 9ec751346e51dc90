// Reads English as stems, a period and the kind of thing asked for. Questions and records are read alike. Touches no page.
self.cunwuEnglishStems = function (translations, ownName, months) {
  "use strict";
  var MONTHS = "january february march april may june july august september october november december".split(" ");
  var MONTH = "(" + MONTHS.join("|") + "|jan|feb|apr|jun|jul|aug|sept?|oct|nov|dec)", ORDINALS = ["first", "second", "third", "fourth"];
  var STEPS = { last: -1, previous: -1, "this": 0, current: 0, next: 1 };
  var FUNCTION_WORDS = new Set((
    "a about all also am an and any anybody anyone anything are as at be been being by can could d did do does done during for from " +
    "had has have having he her here him his how i if in into is it its just ll m many may me might much must my of on or our out " +
    "please re s shall she should so some somebody someone something that the their them there these they this those to under up us " +
    "ve village was we were what when where whether which who whom whose why will with would you your"
  ).split(" "));
  // Irregular forms and words of one meaning. The first word stands for the others.
  var SAME = [
    "pay paid payment", "build built builder contractor", "sell sold sale", "get got gotten", "give gave given", "keep kept", "hold held",
    "go went gone", "come came", "make made", "take took taken", "buy bought purchase", "run ran", "meet met", "people person", "woman women",
    "spend expenditure outgoings", "income earn earnings", "left remain", "owe debt", "elect chosen", "win won winner", "vote voter ballot",
    "largest biggest highest", "complete finish", "start begin began begun", "decide decision resolution", "repair fix maintenance upkeep",
    "household family", "rubbish trash waste litter", "rule regulation bylaw", "chair chairman chairwoman chairperson", "allow permit",
    "phone call contact", "concern complain complaint objection", "publish publication", "accept acceptance", "abstain abstention",
    "machine machinery", "attend attendance", "light lamp", "not no never without t", "per each every",
    "most mostly main mainly", "late overdue delay", "change amend amendment revise revision alter modify update differ difference different"
  ];
  // The first word of a line also finds the others, but not the reverse.
  var NEAR = [
    "head chair", "leader chair", "chief chair", "mayor chair", "pay spend", "spend pay price", "price spend", "buy spend", "bill spend",
    "receive income", "income receive", "sell income", "cash left", "bank left", "grant subsidy", "subsidy grant", "salary pay", "per rate",
    "change correct", "mistake correct", "error correct", "approve decide adopt", "pass decide adopt", "elect vote", "dispute mediate",
    "win elect", "candidate elect", "result elect decide", "loan owe", "power electricity", "river stream", "project work", "problem concern",
    "report concern", "wrong concern", "behind late"
  ];
  // These help to rank, but an answer need not have them.
  var LIGHT = "money yuan amount total altogether overall sum number figure get give go come make take hold people villager resident " +
    "now currently current today still yet far already actually really exactly last latest recent recently end tell show see find know " +
    "want need say name date time live account record allow ok okay happen available post position role";
  // These say which figure is meant, and name no subject.
  var GENERAL = "spend income pay receive left use buy sell bill price rate per largest most not period keep new first second household month year";
  // An answer whose own question has one of these is given only to a question that has it too.
  var NARROWING = "largest most not deputy receivable often proxy average plan more outstanding late idle change";
  // The first that fits takes its words.
  var KINDS = {
    why: /\bwhy\b/g, count: /\bhow many\b/g, amount: /\bhow much\b/g, when: /\bwhen\b|\b(?:what|which) (?:date|day|time|month|year)\b/g,
    who: /\bwho(?:m|se)?\b/g, where: /\bwhere\b/g, how: /\bhow\b/g, village: /\bwhich villages?\b/g
  };
  // The direction of money is in a particle or in the order of words, which stems lose.
  var DIRECTIONS = [
    [/\b(?:c[oa]mes?|brings?|brought|takes?|took) in\b|\bc[oa]mes? from\b|\b(?:we|village) g[eo]t (?:from|for)\b/g, "income"],
    [/\b(?:go|goes|went) out\b|\bmoney (?:go|goes|gone|went)\b/g, "spend"],
    [/\bowe[sd]? (?:money )?(?:to )?(?:us|(?:the )?village)\b|\b(?:we|village)(?: are| is| still)* owed\b/g, "receivable"]
  ];
  // In a question about whom to turn to, these verbs name no subject.
  var TURNING_TO = /\b(?:ask|talk|speak|turn|call|contact|phone|ring|think)\b/g;
  var same = new Map(), near = new Map(), chinese = new Map(), stems = new Map(), compounds = [];

  function wordsOf(text) {
    var plain = text.normalize("NFKD").toLowerCase().replace(/[\u0300-\u036f]/g, "").replace(/(\d),(?=\d)/g, "$1").replace(/(\.\d*?)0+\b/g, "$1");
    return plain.replace(/\b(group|article) (?=\d)/g, "$1").match(/[a-z\u00df-\u024f\d]+(?:[.-]\d+)*|[\u3400-\u9fff]+/g) || [];
  }

  function stripped(word) {
    if (word.length < 3 || /[^a-z]/.test(word)) return word;
    var stem = word.replace(/(..)ie[sd]$/, "$1y").replace(/(.[^su])s$/, "$1").replace(/(...)our/, "$1or");
    stem = stem.replace(/^(.*[aeiouy].*)ing$|^(.*[aeiouy].*[^e]|..+re)ed$|^(.{4,}t)ion$/, "$1$2$3");
    return stem.replace(/(..)e$/, "$1").replace(/(..)([a-z])\2$/, "$1$2");
  }

  function stemOf(word) {
    if (!stems.has(word)) stems.set(word, stripped(word));
    var stem = stems.get(word);
    while (same.has(stem)) stem = same.get(stem);
    return stem;
  }

  function unite(words) {
    words.forEach(function (word) {
      if (stemOf(word) !== stemOf(words[0])) same.set(stemOf(word), stemOf(words[0]));
    });
  }

  function isContent(word) { return !FUNCTION_WORDS.has(word); }
  function isOneWord(term) { return !/[ -]/.test(term); }
  function setOf(words) { return new Set(words.split(" ").map(stemOf)); }

  // The English terms for one Chinese word are synonyms of each other, and find that word in Chinese records.
  var translated = Object.keys(translations).map(function (word) {
    return { word: word, terms: translations[word].split(",") };
  }).filter(function (entry) { return wordsOf(entry.terms[0]).every(isContent); });
  translated.forEach(function (entry) {
    if (isOneWord(entry.terms[0])) unite(entry.terms.filter(isOneWord));
    var others = entry.terms.slice(1).filter(function (term) { return !isOneWord(term + entry.terms[0]); });
    if (others.length) compounds.push([new RegExp("\\b(?:" + others.join("|") + ")\\b", "g"), entry.terms[0]]);
  });
  SAME.forEach(function (line) { unite(line.split(" ")); });
  NEAR.forEach(function (line) {
    var all = line.split(" ").map(stemOf);
    near.set(all[0], all.slice(1));
  });
  translated.forEach(function (entry) { chinese.set(entry.word, wordsOf(entry.terms[0]).map(stemOf)); });
  var light = setOf(LIGHT), general = setOf(GENERAL), narrowing = setOf(NARROWING), rewordings = DIRECTIONS.concat(compounds);

  function isName(stem) { return !light.has(stem) && !general.has(stem); }

  function stemsOf(text) {
    var reworded = rewordings.reduce(function (own, rule) { return own.replace(rule[0], rule[1]); }, text.toLowerCase());
    return Array.from(new Set(wordsOf(reworded).filter(isContent).map(stemOf)));
  }

  // The stems of the translated terms in a Chinese text.
  function translatedStems(text) {
    var found = [];
    chinese.forEach(function (own, word) {
      if (text.includes(word)) found = found.concat(own.filter(isName));
    });
    return found;
  }

  // Takes the period out of `text`. A period that no record can be compared with sets `isVague`.
  function takeTime(text, today, reading) {
    var now = today.split("-").map(Number), years = [], spans = [];
    function take(pattern, found) {
      text = text.replace(new RegExp("\\b(?:" + pattern + ")\\b", "g"), function () { return found.apply(null, arguments) === false ? arguments[0] : " "; });
    }
    // Without a year, the latest such period is meant.
    function span(first, count) { return months(years[0] || now[0] - Number(first > now[1]), first, count); }
    function onDay(date) { spans.push({ start: date, end: date, months: 0 }); }
    take("\\d{4}-\\d\\d-\\d\\d", onDay);
    take("20[0-4]\\d(?![.,-]\\d| yuan)", function (year) { years.push(Number(year)); });
    take("(last|previous|this|current|next) (year|quarter|month)", function (all, step, unit) {
      if (unit === "year") years.push(now[0] + STEPS[step]);
      else if (unit === "month") spans.push(months(now[0], now[1] + STEPS[step], 1));
      else spans.push(months(now[0], now[1] - (now[1] - 1) % 3 + 3 * STEPS[step], 3));
    });
    take("q([1-4])|(" + ORDINALS.join("|") + "|[1-4][a-z]{2}) (quarter|half)(?: of the year)?", function (all, digit, ordinal, unit) {
      var count = unit === "half" ? 6 : 3, number = parseInt(digit || ordinal, 10) || ORDINALS.indexOf(ordinal) + 1;
      spans.push(span((number - 1) * count + 1, count));
    });
    take("(?:(\\d\\d?)(?:st|nd|rd|th)? (?:of )?)?" + MONTH + "(?: (\\d\\d?)(?:st|nd|rd|th)?)?", function (all, before, name, after, at) {
      var day = before || after, isVerb = name === "may" && !day && !/\b(?:in|of|for|during|last|to|and|since) $/.test(text.slice(0, at)) && /^may [a-z]+ [a-z]/.test(text.slice(at));
      if (isVerb) return false;
      var month = span(MONTHS.findIndex(function (one) { return one.startsWith(name); }) + 1, 1);
      return day ? onDay(month.start.slice(0, 8) + ("0" + day).slice(-2)) : spans.push(month);
    });
    reading.isVague = spans.length > 1 || new Set(years).size > 1 || spans.length + years.length > 0 && /\b(?:since|before|after|until|up to)\b/.test(text);
    reading.time = reading.isVague ? null : spans[0] || years.length && months(years[0], 1, 12) || null;
    return text;
  }

  function read(words, today) {
    var text = words.normalize("NFKC").toLowerCase().replace(/\s+/g, " "), reading = {};
    var ownWords = wordsOf(ownName).filter(isContent).join(" ");
    if (ownWords) text = text.replace(new RegExp("\\b" + ownWords + "\\b", "g"), "village");
    reading.isSentence = !wordsOf(text).every(isContent);
    reading.isPersonal = /\b(?:my|(?:do|did|will|am|have|must|should) i)\b/.test(text);
    reading.isFuture = /\bwill\b|\bgoing to\b/.test(text);
    reading.isPast = /\b(?:was|were|did)\b/.test(text);
    reading.seeksHelp = /\b(?:whom?|where)\b.*\b(?:do|can|could|should|would) (?:i|we)\b|\b(?:whom?|where) to\b/.test(text);
    if (reading.seeksHelp) text = text.replace(TURNING_TO, "");
    text = takeTime(text, today, reading);
    reading.asksLeave = /\b(?:can|may|must|should|allowed|permitted|rules?|have to|need to|article)\b/.test(text);
    reading.stems = stemsOf(text);
    reading.counted = stemsOf(text.split("how many")[1] || "").slice(0, 1).filter(isName);
    reading.kinds = Object.keys(KINDS).filter(function (kind) {
      var before = text;
      text = text.replace(KINDS[kind], "");
      return text !== before;
    });
    // To have money, with no other subject, means the balance.
    if (/\b(?:has|have|got|money is)\b/.test(text) && reading.kinds[0] === "amount" && reading.stems.every(light.has, light)) reading.stems.push(stemOf("left"));
    reading.asksAmount = reading.kinds.length ? String(reading.kinds) === "amount" : !reading.isSentence || /^what\b/.test(text.trim());
    reading.needed = reading.stems.filter(function (stem) { return !light.has(stem); });
    reading.names = reading.stems.filter(isName);
    // A number or a Chinese name singles out one thing.
    reading.narrowing = reading.stems.filter(function (stem) { return narrowing.has(stem) || /[^a-z]/.test(stem); });
    return reading;
  }

  // How well the stem `own` of a text stands for the stem `asked`. The end of a compound names its kind: a footbridge is a bridge.
  function likeness(asked, own) {
    if (asked === own) return 1;
    if (near.has(asked) && near.get(asked).includes(own)) return 0.7;
    return asked.length > 4 && own.length > asked.length + 3 && own.endsWith(asked) && !/\d/.test(asked) ? 1 : 0;
  }

  function strength(asked, own) {
    return own.reduce(function (best, stem) { return Math.max(best, likeness(asked, stem)); }, 0);
  }

  function weightOf(stem) { return light.has(stem) ? 0.15 : general.has(stem) ? 0.45 : 1; }

  return {
    read: read, wordsOf: wordsOf, stemOf: stemOf, stemsOf: stemsOf, translatedStems: translatedStems,
    likeness: likeness, strength: strength, weightOf: weightOf
  };
};
