// Replies on English pages. An answer is given only if it accounts for every word and for the period of the question.
// Chinese, pinyin, and what only the translated terms can find are left to `ranking`. Touches no page.
self.cunwuEnglish = function (translations, ownName, latinName, computed, ranking) {
  "use strict";
  var LONGEST_QUESTION = 300, MOST_CARDS = 3, TOLD = 0.6, TIE = 0.001, LEAST_NAMED = 0.25;
  var HAN = /[\u3400-\u9fff]/, MONEY = /¥|\d yuan/, DATE = /\d [A-Z][a-z]+ \d{4}/;
  var reader = self.cunwuEnglishStems(translations, latinName, ranking.reader.months);
  var passages = self.cunwuEnglishPassages(reader, ranking.periodOf), answers = [].concat.apply([], computed.map(readWays));
  var commonNames = new Set([].concat.apply([], answers.map(function (one) { return one.thing.length ? [] : one.asked.names; })));
  var INCOME = reader.stemsOf("income receive sell"), SPENDING = reader.stemsOf("spend pay buy bill");
  var figures = ranking.figures, CONCERN = reader.stemsOf("concern"), SUBSIDY = reader.stemsOf("subsidy grant");
  var OF_LISTS = reader.stemsOf("list subsidy"), AROUND_LISTS = OF_LISTS.concat(reader.stemsOf("household receive pay display"));

  function isSum(answer) { return Boolean(answer.money || answer.flow) && !answer.standard; }
  function isIn(stems) { return function (stem) { return reader.strength(stem, stems) > 0; }; }
  function isAmong(stems) { return function (stem) { return stems.includes(stem); }; }

  function isSaid(question) {
    return function (own) { return question.stems.some(function (stem) { return reader.likeness(stem, own) > 0; }); };
  }

  // The weighted share of `stems` that `worthOf` accepts.
  function share(stems, worthOf) {
    var met = 0, all = 0;
    stems.forEach(function (stem) {
      met += reader.weightOf(stem) * worthOf(stem);
      all += reader.weightOf(stem);
    });
    return all && met / all;
  }

  // An answer is read once with its own question, and once with each further English way of asking.
  function readWays(answer) {
    return [answer.asked[0]].concat(answer.english || []).map(function (way, n) { return readAnswer(answer, way, n > 0); });
  }

  // The lines below an answer are left out: a total does not answer a question about one of its lines.
  function readAnswer(answer, way, isFurther) {
    var texts = [answer.sentence].concat(answer.details || []), asked = reader.read(way, "2000-01-01");
    var heading = reader.stemsOf(answer.heading || "");
    // The title of a ledger, "Income and expenses", would let either side answer for the other.
    var item = isSum(answer) ? "" : (answer.source || "").split(",")[0];
    // The name of a project, a scheme or a category is before a colon, in quotes, or begins with a capital.
    var thing = (/^[^:]+:|“.+”| [A-Z][a-z][^,]+/.exec(way) || [""])[0];
    return {
      answer: answer, asked: asked, texts: texts, heading: heading, told: reader.stemsOf(texts.concat(item).join("|")).concat(heading),
      thing: asked.names.filter(isAmong(reader.stemsOf(thing))), required: isFurther ? asked.needed : []
    };
  }

  function covers(answer, question, today) {
    var time = question.time;
    if (answer.until < today || question.isVague || question.isFuture && answer.end < today) return false;
    if (!time) return !answer.timed;
    if (answer.stock) return answer.end === time.end || !answer.timed && time.start <= today && today <= time.end;
    if (time.months === 12 && answer.year) return answer.year === Number(time.start.slice(0, 4));
    if (answer.flow) return answer.start === time.start && (answer.end === time.end || time.months === 1 && answer.end < time.end);
    return !isSum(answer) && answer.start >= time.start && answer.end <= time.end;
  }

  function beyondSubject(one, question) {
    return question.needed.filter(function (stem) { return !isIn(one.thing)(stem); });
  }

  // The index of the detail that has what a question asks about the answer's subject, or -1.
  function detailOn(one, question) {
    var rest = beyondSubject(one, question);
    function hasRest(text) { return rest.every(isIn(reader.stemsOf(text))); }
    if (!one.thing.length || !rest.length || hasRest(one.answer.sentence)) return -1;
    return (one.answer.details || []).findIndex(function (text) {
      return hasRest(text) && (MONEY.test(text) || !question.kinds.includes("amount"));
    });
  }

  // Whether an answer gives the kind of thing that is asked for.
  function tells(one, question, kind) {
    var rest = question.needed.filter(function (stem) { return !isIn(one.asked.stems)(stem); });
    var texts = one.texts.filter(function (text) { return rest.every(isIn(reader.stemsOf(text))); });
    // Whom to turn to is told by how a thing is done, or by a phone number.
    if (question.seeksHelp && (one.asked.kinds.includes("how") || one.answer.phone)) return true;
    if (kind === "amount") return one.asked.kinds.includes(kind) || texts.some(MONEY.test, MONEY);
    // The first sentence begins with the date of the record, which is not the date of what it reports.
    var details = rest.length ? texts.filter(function (text) { return text !== one.answer.sentence; }) : [];
    if (kind === "when" && (details.some(DATE.test, DATE) || one.answer.standard && detailOn(one, question) >= 0)) return true;
    // A sentence that gives an amount as paid does not say who paid it.
    if (kind === "who" && one.answer.gives && !beyondSubject(one, question).every(isAmong(one.asked.stems))) return false;
    if (kind === "count" && (isSum(one.answer) || details.length)) return question.needed.some(function (stem) {
      return isIn(reader.stemsOf((texts.join().match(/ \d[\d,]* [a-z]+/g) || []).join()))(stem);
    });
    // A count of votes is not a count of members.
    return one.asked.kinds.includes(kind) && (kind !== "count" || one.asked.counted.every(isSaid(question)));
  }

  // The subject must be the answer's own, and not a word that its sentences have in passing.
  function isOnSubject(one, question) {
    var said = isSaid(question);
    if (!question.names.length) return !one.asked.names.length && one.asked.needed.some(said);
    if (!one.thing.length) return share(one.asked.names, said) >= LEAST_NAMED;
    // A common word does not single out one thing: "subsidy" does not mean "Rice subsidy".
    return one.thing.every(said) || one.thing.some(function (stem) { return said(stem) && !commonNames.has(stem); });
  }

  // The orchard is not the orchard grant. The amount of a subsidy or a fund is given only if the question
  // says what the subject is, or asks for its rate or for what was received.
  function isOutOfScope(one, question) {
    var gives = one.answer.gives || {};
    var isOfGrant = one.answer.standard || "granted" in gives || "received" in gives && !question.stems.some(isAmong(INCOME));
    if (!isOfGrant || !one.thing.length || !question.asksAmount || question.figure && question.figure.name === "rate") return false;
    return !isSaid(question)(one.thing[one.thing.length - 1]) && !question.stems.some(isAmong(SUBSIDY));
  }

  function fits(one, question) {
    var asked = one.asked, said = isSaid(question);
    // A further way of asking counts only if the question has all of it.
    if (isOutOfScope(one, question) || !one.required.every(said)) return false;
    if (!question.needed.every(isIn(asked.stems.concat(one.told))) || !asked.narrowing.every(said)) return false;
    if (!question.narrowing.every(isAmong(asked.stems))) return false;
    // What one household pays or owes is not published.
    if (question.isPersonal && !one.answer.standard && (isSum(one.answer) || asked.kinds.includes("amount"))) return false;
    if (String(asked.kinds) === "when" && !question.kinds.length && !asked.needed.every(said)) return false;
    return isOnSubject(one, question) && question.kinds.every(tells.bind(null, one, question));
  }

  // How much of the question the answer has, and how much of the answer's own question was asked.
  function worthOf(one, question) {
    var met = share(question.stems, function (stem) { return Math.max(reader.strength(stem, one.asked.stems), TOLD * reader.strength(stem, one.told)); });
    var isSameKind = String(one.asked.kinds) === String(question.kinds);
    return 2 * met + share(one.asked.stems, isSaid(question)) + 0.1 * isSameKind + 0.2 * Boolean(one.answer.year && !question.time);
  }

  // The asked kind of figure leads. Another figure is in large type only if its heading is what was asked for.
  function cardOf(one, question, figure) {
    var led = figures.ledBy(one.answer, figure);
    var detail = detailOn(one, question);
    if (!led && detail >= 0) led = figures.ledByDetail(one.answer, detail);
    if (led) return led;
    var answer = one.answer, isAsked = question.needed.every(isAmong(one.heading.concat(answer.year ? one.asked.names : [])));
    if (answer.phone || isAsked && question.kinds.every(isAmong([answer.money ? "amount" : "count"]))) return answer;
    var isOtherSide = answer.out && question.stems.some(isAmong(INCOME)) && !question.stems.some(isAmong(SPENDING));
    return Object.assign({}, answer, { figure: null }, isOtherSide && { title: "", lines: null });
  }

  // The answers that fit best among those that `isOfKind` accepts; of one question at several times, the newest.
  function bestAnswers(question, isOfKind, today) {
    var found = answers.filter(function (one) { return isOfKind(one.answer, question.figure) && covers(one.answer, question, today) && fits(one, question); });
    var isOpen = !question.figure && question.kinds.includes("amount") && found.every(function (one) { return !beyondSubject(one, question).length; });
    var implied = isOpen && figures.impliedBy(found.map(function (one) { return one.answer; }), question.isPast);
    if (implied) found = found.filter(function (one) { return figures.gives(one.answer, implied); });
    var worths = found.map(function (one) { return worthOf(one, question); }), most = Math.max.apply(null, worths);
    var best = found.filter(function (one, n) { return worths[n] > most - TIE; });
    return best.filter(function (one) {
      var isFirstWay = best.find(function (other) { return other.answer === one.answer; }) === one;
      return isFirstWay && !best.some(function (other) { return other.answer.end > one.answer.end && String(other.asked.stems) === String(one.asked.stems); });
    }).map(function (one) { return cardOf(one, question, implied || question.figure); });
  }

  // The articles in force that have every word of a question about what one may do.
  function quotes(question, hits) {
    if (!question.asksLeave || question.kinds.some(isAmong(["amount", "count", "why"]))) return [];
    return hits.filter(function (hit) { return hit.isWhole && /#a\d/.test(hit.url) && !hit.isReplaced && !hit.office; }).slice(0, MOST_CARDS).map(function (hit) {
      var cells = hit.line.split("\t");
      return { asked: [cells[0]], sentence: cells[1], source: hit.title, url: hit.url.slice("../".length), isQuote: true };
    });
  }

  // The total of the ledger's entries on one side whose descriptions have every name of the question.
  function totals(question, hits, today) {
    var isIncome = question.stems.some(isAmong(INCOME)), side = isIncome ? INCOME : SPENDING;
    var isAsked = question.stems.some(isAmong(side)) && question.needed.every(isAmong(side.concat(question.names))) && question.kinds.every(isAmong(["amount"]));
    if (!isAsked || !question.names.length || question.isVague || question.isPersonal || question.isFuture) return [];
    // The card quotes the words of the ledger, which may be synonyms of those in the question.
    var words = hits.filter(function (hit) { return /^[\d-]{10}\t/.test(hit.line); }).map(function (hit) {
      var own = reader.wordsOf(hit.line.split("\t")[1]);
      return question.names.map(function (stem) { return own.find(function (word) { return reader.likeness(stem, reader.stemOf(word)); }); });
    }).find(function (own) { return own.every(Boolean); });
    function hasWords(label) { return words.map(reader.stemOf).every(isAmong(reader.wordsOf(label).map(reader.stemOf))); }
    return words ? ranking.totalsFor({ time: question.time, figure: question.figure, subject: { words: words, isIncome: isIncome, isIn: hasWords } }, today).cards : [];
  }

  // The lists of the scheme that a text names; all subsidy lists if it speaks of subsidies and of nothing else.
  function listsFor(text, lists, today) {
    var reading = reader.read(text, today), names = reading.names.filter(function (stem) { return !AROUND_LISTS.includes(stem); });
    return lists.filter(function (list) {
      if (!names.length) return list.isSubsidy && reading.stems.some(isAmong(OF_LISTS));
      return names.every(isIn(reader.stemsOf([list.title].concat(list.schemes).join())));
    });
  }

  function namesSubject(hit) {
    return (!hit.line || hit.year) && hit.terms.some(function (term) { return term.isFirm && term.met.length; });
  }

  function computedCards(question, isOfKind, hits, today) {
    // A single word is looked up, unless it names a figure such as the balance.
    var isAsked = question.isSentence || question.time || question.stems.length > 1 || !question.names.length;
    var cards = isAsked ? bestAnswers(question, isOfKind, today) : [];
    return cards.length ? cards : totals(question, hits, today);
  }

  function cardsFor(text, question, hits, today) {
    // An article that happens to have all the words does not displace an answer to this very question.
    var isOwnQuestion = answers.some(function (one) { return fits(one, question) && one.asked.needed.every(isSaid(question)); });
    var cards = isOwnQuestion ? computedCards(question, figures.mayGive, hits, today) : [];
    if (!cards.length) cards = quotes(question, hits);
    if (!cards.length) cards = computedCards(question, figures.mayGive, hits, today);
    // An answer that gives the asked kind of figure accounts for the words that name the kind.
    var general = figures.inGeneralWords(text.toLowerCase(), question.figure, "en");
    if (!cards.length && general) cards = computedCards(Object.assign(reader.read(general, today), { figure: question.figure }), figures.gives, hits, today);
    // Where no guide says how to raise a concern, the village's first contact is the answer.
    if (!cards.length && question.seeksHelp && question.names.every(function (stem) { return isIn(CONCERN)(stem); })) {
      cards = computed.filter(function (answer) { return answer.phone; }).slice(0, 1);
    }
    return cards;
  }

  function replyTo(text, question, today, lists) {
    question.figure = question.asksAmount ? figures.read(text.toLowerCase()) : undefined;
    var hits = passages.rank(question), cards = cardsFor(text, question, hits, today);
    if (cards.length) hits = hits.filter(namesSubject);
    var reply = { cards: cards, offers: [], open: [], hits: hits, seeksHelp: question.seeksHelp, hasMatches: hits.length > 0, knowsAllWords: question.names.every(passages.has) };
    if (cards.length > 1 && !cards[0].isQuote) Object.assign(reply, { cards: [], offers: cards.slice(0, 2 * MOST_CARDS), isAlike: true });
    // A row with all the words may still hold the figure or the name of something else, so it answers no question word.
    reply.isRecorded = hits.length > 0 && hits[0].isWhole && !question.kinds.length && !question.isFuture;
    if (reply.isRecorded && question.isSentence) reply.isRecorded = !passages.isOfOtherItem(hits[0], question);
    var own = question.time || question.isVague ? [] : listsFor(text, lists, today);
    var isAboutPersons = question.kinds.length ? question.kinds.every(isAmong(["who", "where"])) : question.isPersonal || question.stems.includes(OF_LISTS[0]);
    // Words such as "subsidy" or "seed grant" look up the lists, unless a figure answers them.
    var isLookedUp = !question.isSentence && !cards.length;
    reply.asksForLists = own.length > 0 && (isAboutPersons || isLookedUp && question.stems.some(isAmong(SUBSIDY))) && question.stems.some(isAmong(AROUND_LISTS));
    reply.lists = reply.asksForLists ? own : reply.cards.length ? listsBeside(reply.cards[0], lists, today) : [];
    return reply;
  }

  // An answer about all of the county's rates names no scheme, and goes with every subsidy list.
  function listsBeside(card, lists, today) {
    var text = card.asked[0] + (card.isOfCounty ? "|" + (card.lines || []).join() : ""), stems = reader.stemsOf(text);
    return lists.filter(function (list) {
      return list.isSubsidy && (list.schemes.some(function (name) { return text.includes(name); }) || reader.read(list.title, today).names.every(isAmong(stems)));
    });
  }

  // A reply from the main index, with the English wording of its lines.
  function inEnglish(reply) {
    reply.hits.forEach(function (hit) {
      hit.line = hit.line && passages.lineAt(hit.url, hit.place);
      hit.office = passages.officeAt(hit.url) || hit.office;
    });
    reply.cards.forEach(function (card) {
      var line = card.isQuote && passages.lineAt("../" + card.url);
      if (line) card.asked = [line.split("\t")[0]];
    });
    return reply;
  }

  function isAnswer(reply) { return reply.cards.length > 0 || reply.asksForLists; }

  function ask(text, today, lists) {
    function translatedReply() { return inEnglish(ranking.ask(text, today, lists)); }
    if (!/[a-z]{2}/i.test(text) || text.length > LONGEST_QUESTION) return translatedReply();
    var question = reader.read(text, today), reply = replyTo(text, question, today, lists);
    var isTranslated = ranking.reader.inChinese(text.toLowerCase()) !== text.toLowerCase();
    // Where the records are Chinese, a question that translates word for word can name one pond or one road, and stems cannot.
    var prefersChinese = HAN.test(text) || isTranslated && HAN.test(ownName);
    var mayBePinyin = HAN.test(ownName) && !reply.knowsAllWords && !question.kinds.length && question.names.length >= reader.wordsOf(text).length - 1;
    if (!prefersChinese && (isAnswer(reply) || !isTranslated && !mayBePinyin)) return reply;
    var other = translatedReply();
    if (isAnswer(other) || other.isAlike) return other;
    if (isAnswer(reply)) return reply;
    return prefersChinese && other.isRecorded || !reply.hits.length && (isTranslated || !question.isSentence) ? other : reply;
  }

  // Whether a text, from which a person's name was taken, asks for no more than who the person is.
  function asksOnlyWho(text, today) {
    if (HAN.test(text)) return ranking.asksOnlyWho(text, today);
    var question = reader.read(text, today);
    return !question.needed.length && !question.time && !question.isVague && question.kinds.every(isAmong(["who"]));
  }

  return { ask: ask, asksOnlyWho: asksOnlyWho, add: function (part, base, office) { passages.add(part, base, office, answers); } };
};
