// Reads which kind of figure a question asks for, and compares it with the kinds that an answer gives. Touches no page.
// An answer's `gives` (figure_kinds.py) has for each kind its place: "figure", "sentence", the index of a detail,
// or "any" if the answer's usual layout suits every kind. An answer without `gives` is judged by its words alone.
self.cunwuFigureKinds = function (wordsByKind) {
  "use strict";
  // What may be asked, the most specific first. `accepts` are the kinds that answer it, the best first.
  // `general` is how the answers' own questions ask for such a figure, in English and in Chinese.
  var WHAT_IT_COST = { en: "cost", zh: "花了多少钱" };
  var RATE = { name: "rate", accepts: ["rate"] };
  var EARNINGS = { name: "earnings", accepts: ["income"], general: { en: "income", zh: "收入多少" } };
  var COST = { name: "cost", accepts: ["final", "paid", "spending", "granted"], general: WHAT_IT_COST };
  var TOTAL = { name: "total", accepts: ["granted", "paid", "spending", "income", "received", "balance"] };
  var ASKED = [
    { name: "final", accepts: ["final"], general: WHAT_IT_COST },
    { name: "contract", accepts: ["contract"], general: WHAT_IT_COST },
    { name: "budget", accepts: ["budget"], general: WHAT_IT_COST },
    RATE,
    COST,
    { name: "paid", accepts: ["paid", "spending", "granted", "income", "received"] },
    EARNINGS,
    TOTAL
  ];
  var UNTYPED = "other";
  var patterns = new Map(ASKED.map(function (asked) { return [asked, patternOf(wordsByKind[asked.name])]; }));

  function patternOf(list) {
    var words = list.split(",").sort(function (one, other) { return other.length - one.length; });
    return new RegExp(words.map(function (word) { return /[a-z]/.test(word) ? "\\b" + word + "\\b" : word; }).join("|"), "g");
  }

  // What a text in small letters asks for, or nothing if it names no kind of figure.
  function read(text) {
    var named = ASKED.filter(function (asked) { return text.search(patterns.get(asked)) >= 0; });
    if (named[0] !== RATE) return named[0];
    // What a field earns per mu is still its earnings, and not the rate of a subsidy.
    if (named.includes(EARNINGS)) return EARNINGS;
    // A question for both the total and the rate leaves the choice to its words.
    return named.includes(TOTAL) ? undefined : RATE;
  }

  // The text as an answer's own question would put it, or "". Only an answer that `gives` the figure may match it.
  function inGeneralWords(text, asked, language) {
    return asked && asked.general ? text.replace(patterns.get(asked), " " + asked.general[language] + " ") : "";
  }

  function kindGiven(answer, asked) {
    return asked.accepts.find(function (kind) { return kind in (answer.gives || {}); });
  }

  function gives(answer, asked) {
    return Boolean(kindGiven(answer, asked));
  }

  // False if all of an answer's figures are known to be of other kinds.
  function mayGive(answer, asked) {
    return !asked || !answer.gives || UNTYPED in answer.gives || gives(answer, asked);
  }

  function ledByDetail(answer, place) {
    var others = answer.details.filter(function (detail, index) { return index !== place; });
    return Object.assign({}, answer, { figure: null, sentence: answer.details[place], details: [answer.sentence].concat(others) });
  }

  // The answer with the asked figure first, or nothing if its usual layout serves.
  function ledBy(answer, asked) {
    var place = asked && gives(answer, asked) ? answer.gives[kindGiven(answer, asked)] : "any";
    if (place === "any") return undefined;
    if (place === "figure") return answer;
    return place === "sentence" ? Object.assign({}, answer, { figure: null }) : ledByDetail(answer, place);
  }

  // What "how much" alone asks of the subject of `answers`: of a project its cost, and of a subsidy its rate.
  // "How much was the subsidy?" may as well mean what it paid in all.
  function impliedBy(answers, isPast) {
    function isGiven(kind) { return answers.some(function (answer) { return kind in (answer.gives || {}); }); }
    if (isGiven("final") || isGiven("paid")) return COST;
    return !isPast && isGiven("granted") && isGiven("rate") ? RATE : undefined;
  }

  return { read: read, inGeneralWords: inGeneralWords, gives: gives, mayGive: mayGive, ledBy: ledBy, ledByDetail: ledByDetail, impliedBy: impliedBy };
};
