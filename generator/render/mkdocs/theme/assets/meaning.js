// Finds the answer, the article or the row for a question that is worded like no way of asking. Touches no page.
// It must speak of every subject of the question, and tell the kind of thing that is asked for.
self.cunwuMeaning = function (reader, corpus, fold, subjectsByFolder) {
  "use strict";
  var SAME = 1, NEAR = 0.9, RELATED = 0.6, TOLD = 0.5, GENERAL = 0.5, LIGHT = 0.15, TIE = 0.02, MOST = 3;
  // The first that fits takes its words: 多少人 asks for no amount.
  var KINDS = {
    why: /(?:怎么|咋)还?[没不]|为什么|为啥|凭啥|凭什么|为何/g,
    age: /多大(?:岁数|年纪|年龄)|(?:多少|好多|几)周?岁|多大(?=[能才可])/g,
    when: /(?:什么|啥子?)(?:时候?|时间|日子)|哪一?[天年]|哪个月|几[时点月年天号]|多少[天年]|多久|好久|多长|多会儿?|多咱|何时/g,
    who: /谁|[叫姓](?:啥|什么)|哪[个位家]|(?:哪些|什么|啥)人|哪几[个家位]/g,
    votes: /(?:多少|好多|几)张?票/g,
    count: /(?:多少|好多|几)(?:个(?!钱)|老人|家(?![底当产])|[人户条张笔次件台名位亩桌])/g,
    amount: /多少|好多|几多|几[个块百千万]|多大|多不多|^howm(?:uch|any)/g,
    what: /^what|花[到在去]?哪|什么|啥|哪些|怎么样|咋样/g,
    where: /哪/g,
    how: /怎么|怎样|咋|如何|啷个/g
  };
  var ASKS_LEAVE = /[能准许让该要得行管]|可以|必须|规[定矩]|村规|民约|罚|咋|怎么|讲究|说法/;
  var ASKS_WHETHER = /[吗么嘛]|(.)[不没]\1|(?:没有?|不)[啊呀?]*$/, ASKS_PAST = /的[票啊呀?]*$|上一?[次回]|最近/;
  var ASKS_LIMIT = /最多|超过/, UP_TO_MONTH = /[到至][\d一二三四五六七八九十]+月/;
  var NEEDS_CARD = ["amount", "count", "votes", "age", "why"];
  var MONEY = /\d(?:万?元|yuan)|¥/, DATE = /\d ?[月日]/;
  var REWORDINGS = [
    // Money that goes somewhere is spent, and money that comes from somewhere is income.
    [/(钱.{0,3})用|(钱)都?(?=[干做]|去哪|哪去)/, "$1$2花"],
    [/钱(?=.{0,4}哪[里儿]?来)/, "收入"],
    [/欠[着了]?[账帐]/, "欠债"],
    [/[找问](?=谁|哪个)/, ""],
    // A comparison tells both more and less.
    [/(比[^多少]*)(?:多了?还是)?少/, "$1多"],
    // A number after a relative is an age.
    [/([爸妈爹娘爷奶婆公伴])(?:今年|都)?([6-9]\d|[六七八九]十[一二三四五六七八九]?)(?![\d一二三四五六七八九多周岁了元块])/, "$1$2岁"]
  ];
  // What a sum is, and whose: a word for one of these never passes for another, or unexplained.
  var STATES = "结余 欠 欠村里 借款 还钱 价值 预算", isState = among(STATES), isRole = among(STATES + " 收入 支出 利润 付款 镇 县 隔壁村");
  var isBystander = among("老人 孩子 国家 房子 村委会 办理 选举 到账 村规 名字"), isFrame = among("答复 最大 办理 付款");
  var isAsker = among("我 我妈 儿女 腿脚不好"), isFine = among("罚"), isOfRules = among("村规 罚"), isMine = among("我");
  var isRate = among("每月 每人 每户 每亩 每天"), isDenial = among("不"), isProcedure = among("答复 办理 付款");
  var isPayment = among("补贴 到账"), isOfLists = among("补贴 到账 名单 公示"), isAroundLists = among("县 老人 种地 名字 疑问 收入 办理");
  var AS_WRITTEN = Object.assign({}, corpus, { isLiteral: true }), readings = new Map(), texts = new Map();

  function among(words) {
    // A site that has only English has no concepts.
    var concepts = words.split(" ").map(function (word) { return reader.termOf(word).concept; }).filter(Boolean);
    return function (term) { return concepts.includes(term.concept); };
  }

  function not(test) { return function (term) { return !test(term); }; }
  function isLight(term) { return term.kind; }
  function isName(term) { return weightOf(term) === 1; }
  function isNumber(term) { return term.row || term.isAmount || term.age || /^-?\d/.test(term.text) && !term.isPlace; }
  function isPlace(term) { return term.isPlace; }
  function isNarrowing(term) { return term.concept && term.concept.isNarrowing; }
  function isSum(answer) { return answer.money && !answer.standard; }
  function asksFor(reading, kind) { return reading.kinds.includes(kind); }
  function isQuestion(reading) { return reading.kinds.length > 0 || ASKS_WHETHER.test(reading.text); }
  function hasConcept(terms, term) { return terms.some(function (own) { return own.concept === term.concept; }); }

  function kindsOf(text) {
    return Object.keys(KINDS).filter(function (kind) {
      var before = text;
      text = text.replace(KINDS[kind], "|");
      return text !== before;
    });
  }

  function read(asked, today) {
    var text = REWORDINGS.reduce(function (own, rule) { return own.replace(rule[0], rule[1]); }, asked.replace(/\s/g, ""));
    var reading = Object.assign(reader.read(text, today, AS_WRITTEN), { text: text, kinds: kindsOf(text) });
    reading.seeksHelp = /[找问](?:谁|哪个)|[跟向]谁(?:说|提|反映)/.test(asked);
    reading.terms = reading.terms.reduce(function (all, term) {
      return all.concat(term.written ? term.written.map(function (word) { return reader.termOf(word); }) : term);
    }, []);
    // An unknown character is known again only with a neighbour. Before 着 or 了 it is a verb: 账上趴着多少钱.
    reading.terms.forEach(function (term) {
      if (!term.isLoose) return;
      var at = text.indexOf(term.text);
      term.pairs = [text.substr(at - 1, 2), text.substr(at, 2)].filter(function (pair) { return pair.length > 1; });
      term.isIdle = term.text === "一" || /[着了]/.test(text.charAt(at + 1));
    });
    reading.subjects = reading.terms.filter(function (term) { return !term.kind && !term.age && !term.isIdle; });
    return reading;
  }

  function readOnce(text, today) {
    if (!readings.has(text)) readings.set(text, read(fold(text), today));
    return readings.get(text);
  }

  function weightOf(term) {
    return term.kind ? LIGHT : term.isLoose || term.isPlace || (term.concept || {}).isGeneral ? GENERAL : 1;
  }

  function sum(terms, worthOf) {
    return terms.reduce(function (total, term) { return total + weightOf(term) * (worthOf ? worthOf(term) : 1); }, 0);
  }

  // How well a text has a term. A single character counts only where it is a word of `terms`, if those are given.
  function strength(term, text, terms) {
    function isWord(word) { return terms.some(function (own) { return own.text === word; }); }
    function stands(word) {
      var at = text.indexOf(word);
      return at >= 0 && (!terms || word.length > 1 && !/[副十\d]/.test(text.charAt(at - 1)) || isWord(word));
    }
    if (term.pairs && terms) return Number(term.pairs.some(stands) || isWord(term.text));
    if (term.isGuess) return 0;
    if (term.words.some(stands)) return SAME;
    if (!term.concept) return 0;
    if (term.concept.words.some(stands) || hasConcept(terms || [], term)) return NEAR;
    // A whole name bears on nothing else: 道路硬化 is 修路.
    var related = term.concept.related.filter(stands);
    return related.some(isWholeName) ? NEAR : related.length ? RELATED : 0;
  }

  function isWholeName(word) { return word.length > 3; }
  function mentions(reading, term) { return strength(term, reading.text, reading.terms) >= NEAR; }

  function textsOf(answer) {
    function joined(parts) { return fold(parts.join("|")).replace(/\s/g, ""); }
    if (!texts.has(answer)) {
      var lines = (!isSum(answer) && !answer.phone && answer.lines || []).map(function (line) { return line.slice(0, 3); });
      texts.set(answer, { asked: joined(answer.asked), told: joined([answer.sentence, answer.heading, answer.details, lines]) });
    }
    return texts.get(answer);
  }

  // In the steps below a `match` is a question, an answer, all its `ways` of asking, and the one `way` that is tried.

  // Whether the question has a term of the way, or a subject that implies it.
  function isSaid(match, term) {
    if (isRole(term)) return hasConcept(match.question.terms, term);
    return mentions(match.question, term) || match.subjects.some(function (subject) {
      var isQualifier = match.subjects.length > 1 && !isName(subject) && !isRole(subject);
      return subject.concept && subject.concept.related.some(function (word) {
        var isInName = isWholeName(word) && word.includes(term.text) && match.way.text.includes(word);
        return isInName || isQualifier && term.text.includes(word);
      });
    });
  }

  function inWay(match, term) {
    return isRole(term) && !hasConcept(match.way.terms, term) ? 0 : strength(term, match.way.text, match.way.terms);
  }

  // Whether another way of asking has a term, or the answer's own text.
  function isTold(match, term) {
    if (match.ways.some(function (way) { return mentions(way, term); })) return true;
    return match.isNamed && !isSum(match.answer) && strength(term, textsOf(match.answer).told, []) >= NEAR;
  }

  // How well the answer accounts for a subject. What only bears on one (干部 on 会计) does not stand for it.
  function explanation(match, term) {
    var answer = match.answer, own = inWay(match, term);
    if (own >= (isName(term) ? NEAR : RELATED)) return own;
    if (answer.standard && match.isNamed && isFrame(term)) return LIGHT;
    if (isRole(term) || term.isPlace) return 0;
    // Beside the name that it bears on, a word only says that again, unless it could narrow an amount.
    var isEcho = own && !/\d/.test(answer.sentence) && match.named.every(hasConcept.bind(null, match.subjects));
    if (isEcho || isTold(match, term)) return TOLD;
    return isBystander(term) && match.isNamed && !isSum(answer) && mayPassOver(match, term) ? LIGHT : 0;
  }

  // A standard or a procedure holds in any setting. What one record reports holds only for the subjects of its item.
  function mayPassOver(match, term) {
    var subjects = subjectsByFolder[match.answer.url.split("/")[0]];
    return match.answer.standard || match.isHelp || Boolean(subjects) && among(subjects)(term);
  }

  // Who owes whom is told by the side of 欠 on which a name stands.
  function isReversed(match) {
    function side(text, term) {
      return text.includes("欠") && text.includes(term.text) ? text.indexOf(term.text) - text.indexOf("欠") : 0;
    }
    return match.question.subjects.concat({ text: "别人" }).some(function (term) {
      return side(match.question.text, term) * (side(match.way.text, term) || side(match.ways[0].text, term)) < 0;
    });
  }

  function isOnSubject(match) {
    // A group's own plan has the group's name beside its year.
    var span = fold((match.answer.figure || [])[2] || match.answer.span || "");
    function isElsewhere(term) { return isPlace(term) && !strength(term, span, []); }
    if (isReversed(match) || match.unexplained.some(isElsewhere)) return false;
    // Beside a further subject only a procedure or a standard is worth offering.
    var isGeneral = match.answer.standard || match.isHelp && !match.answer.phone;
    if (match.unexplained.length) return isGeneral && match.isNamed && match.share === 1;
    return match.share >= (!match.isNamed ? 1 : match.answer.standard || match.answer.phone ? 0.25 : 0.5);
  }

  // 每人花多少 asks for less than 花了多少 tells.
  function asksLess(match) {
    return match.question.terms.filter(isNarrowing).some(function (term) {
      return !hasConcept(match.way.terms, term) && !(isRate(term) && isTold(match, term));
    });
  }

  // 多少钱 asks for more than 欠多少钱 tells, and 按时 is not 没按时.
  function asksMore(match) {
    var isAmount = isSum(match.answer) || !match.answer.standard && asksFor(match.question, "amount");
    return match.way.terms.some(function (term) {
      return (isAmount ? isNarrowing(term) || isState(term) : isDenial(term) && !match.isHelp) && !isSaid(match, term);
    });
  }

  function isSameKind(match) {
    var question = match.question, isPast = ASKS_PAST.test(question.text) || Boolean(question.time);
    if (asksFor(question, "when") && isPast !== ASKS_PAST.test(match.way.text)) return false;
    return question.kinds.every(asksFor.bind(null, match.way));
  }

  // Whether the answer tells a kind of thing: by its own text, or because it is asked for so.
  function tells(match, kind) {
    var answer = match.answer, told = textsOf(answer).told;
    // A standard says who may receive a payment, and not who holds the post after which it is named.
    if (kind === "who" && answer.standard && match.share < 1 && !match.question.terms.some(isPayment)) return false;
    if (kind === "what" && (answer.lines || answer.standard || !answer.figure && !answer.flow)) return true;
    if (kind === "age" && /\d周?岁/.test(told) || kind === "amount" && /\d万?元/.test(told)) return true;
    if (kind === "when" && !isSum(answer) && /发放|日起/.test(told)) return true;
    if (kind === "amount" && /钱|多大/.test(match.question.text)) return textsOf(answer).asked.includes("多少钱");
    return match.ways.some(function (way) { return asksFor(way, kind); });
  }

  function isSure(match) {
    var question = match.question, answer = match.answer;
    if (match.unexplained.length || asksLess(match) || asksMore(match)) return false;
    // Whom to turn to is told by how a thing is done.
    if (question.seeksHelp && match.isHelp) return true;
    if (isSum(answer) && asksFor(question, "amount") && !isSameKind(match)) return false;
    var isClose = match.share > 0.5 || answer.standard || answer.phone || question.kinds.length > 0 && isSameKind(match);
    return isClose && question.kinds.every(tells.bind(null, match));
  }

  // How much of the question the way has, and how much of the way the question.
  function worthOf(match) {
    var answer = match.answer, light = match.question.terms.filter(isLight);
    var own = match.named.concat(match.way.terms.filter(isLight));
    var met = sum(match.subjects, explanation.bind(null, match)) + sum(light, inWay.bind(null, match));
    var isSecond = /）？$/.test(answer.asked[0]) || match.way.time && !match.question.time && !answer.money;
    var bonus = (isSameKind(match) ? 0.3 : 0) + (answer.standard ? 0.1 : 0) - (isSecond ? 0.05 : 0);
    return met / sum(match.subjects.concat(light)) + sum(own, isSaid.bind(null, match)) / sum(own) + bonus;
  }

  // How a way of asking fits a question: null if it is about something else; unless `isSure`, it is only offered.
  function fit(question, way, answer, ways) {
    var match = { question: question, way: way, answer: answer, ways: ways }, said = isSaid.bind(null, match);
    match.isHelp = !answer.money && ways.some(function (one) { return asksFor(one, "how"); });
    // A standard or a procedure is the same whoever asks.
    match.subjects = answer.standard || match.isHelp ? question.subjects.filter(not(isAsker)) : question.subjects;
    match.named = way.subjects.filter(not(isPlace));
    match.share = sum(match.named, said) / sum(match.named);
    match.isNamed = match.named.filter(isName).filter(not(isRole)).some(said);
    match.unexplained = match.subjects.filter(not(explanation.bind(null, match)));
    if (!isOnSubject(match)) return null;
    var isOfPlace = way.subjects.some(isPlace) || /\d号/.test(way.text);
    return { answer: answer, time: way.time, worth: worthOf(match), isOfPlace: isOfPlace, isSure: isSure(match) };
  }

  function best(found, margin) {
    found.sort(function (one, other) { return other.worth - one.worth; });
    return found.filter(function (one) { return one.worth >= found[0].worth - margin; });
  }

  // A quick test, before an answer's ways of asking are read.
  function mayFit(question, answer) {
    var time = question.time, names = question.subjects.some(isName) ? question.subjects.filter(isName) : question.subjects;
    var isOtherTime = time ? answer.flow && (answer.start > time.end || answer.end < time.start) : answer.timed;
    if (isOtherTime && !answer.standard) return false;
    return names.some(function (term) { return !term.isLoose && strength(term, textsOf(answer).asked); });
  }

  // The best fits that are `sure`, and the `near` ones. `covers` tells whether a fit is of the time asked for.
  function answersFor(question, answers, today, covers) {
    function hasBands(one) { return one.isSure && one.answer.lines; }
    var found = [], hasAge = question.terms.some(function (term) { return term.age; });
    answers.forEach(function (answer) {
      if (answer.until < today || hasAge && !answer.standard || !mayFit(question, answer)) return;
      var ways = answer.asked.map(function (way) { return readOnce(way.replace(/（.*?）/g, ""), today); });
      found = found.concat(ways.map(function (way) { return fit(question, way, answer, ways); }).filter(Boolean));
    });
    if (hasAge && found.some(hasBands)) found = found.filter(hasBands);
    var isAsked = !UP_TO_MONTH.test(question.text) && (isQuestion(question) || question.subjects.length > 1);
    // A standard that fits better but is of another time leaves no room for the next best.
    var sure = found.filter(function (one) { return isAsked && one.isSure && (one.answer.standard || covers(one)); });
    sure = best(best(sure, 0.2).filter(covers), TIE);
    function isLikeFirst(one) { return one.isOfPlace || one.answer.asked[0] === sure[0].answer.asked[0]; }
    return { sure: sure.filter(isLikeFirst), near: best(found, 0.3) };
  }

  function inArticle(article, term) {
    if (term.isArticle) return Number(term.row === (article.terms.find(function (own) { return own.isArticle; }) || {}).row);
    return strength(term, article.text, term.words[0].length > 1 && article.terms);
  }

  // Whether a question is about what one may or must do.
  function asksLeave(question) {
    if (question.subjects.some(isOfRules)) return true;
    var isModal = ASKS_LEAVE.test(question.text) || ASKS_LIMIT.test(question.text);
    return isModal && isQuestion(question) && !asksFor(question, "who");
  }

  function lacksFigure(question, article) {
    if (question.subjects.some(isOfRules)) return false;
    return /amount|count|votes|why|age/.test(question.kinds) && !/[\d十百千][元桌]/.test(article.text);
  }

  // How well an article speaks of `terms`; 0 if it is no answer.
  function articleWorth(question, terms, article) {
    var met = inArticle.bind(null, article), worth = sum(terms, met), missed = terms.filter(not(met)).filter(not(isFrame));
    var isLeave = asksLeave(question), isNamed = terms.some(function (term) {
      return isName(term) && met(term) >= (isLeave ? RELATED : NEAR);
    });
    if (!isNamed || lacksFigure(question, article) && !ASKS_LIMIT.test(question.text)) return 0;
    if (!isLeave) return !missed.length && (terms[0].isArticle || worth > 1 && isQuestion(question)) ? worth : 0;
    return sum(missed) <= worth && (worth > 1.5 || !missed.some(function (term) { return term.concept; })) ? worth : 0;
  }

  // An article is only near if it lacks a thing that is named, two lesser words, or the figure that is asked for.
  function isNear(question, terms, article) {
    // An unknown character after a name may make it another thing: 结婚证 is not 结婚.
    function extendsName(term) {
      return term.isLoose && terms.filter(isName).some(function (name) { return question.text.includes(name.text + term.text); });
    }
    var missed = terms.filter(function (term) { return strength(term, article.text) < NEAR; });
    return lacksFigure(question, article) || sum(missed) >= 1 || missed.some(extendsName);
  }

  // The articles that speak of what is asked; for a question about fines also the one that speaks of those.
  function articlesFor(question, articles, today) {
    function speakingOf(terms) {
      var rated = articles.map(function (article) {
        return { article: article, worth: articleWorth(question, terms, readOnce(article.line, today)) };
      }).filter(function (one) { return one.worth; });
      return best(rated, TIE).slice(0, MOST).map(function (one) {
        return Object.assign({ isNear: isNear(question, terms, readOnce(one.article.line, today)) }, one.article);
      });
    }
    if (question.time || question.isVague) return [];
    var fine = question.subjects.find(isFine), subjects = question.subjects.filter(function (term, n, all) {
      return !isOfRules(term) && !isMine(term) && !(term.concept && hasConcept(all.slice(0, n), term));
    });
    if (fine && !subjects.length) return speakingOf([fine]);
    var found = speakingOf(subjects);
    if (!fine || !found.length || found.some(function (article) { return strength(fine, article.line); })) return found;
    // Another article's fine for another deed is no answer.
    return found.concat(speakingOf([fine]).filter(function (article) { return /违反本/.test(article.line); }));
  }

  // The texts of a hit that say what it is about. The sum in a row belongs to the row's label, and not to
  // a word in its remarks.
  function passagesOf(hit, showsSum) {
    var cells = (hit.line || hit.note).split("\t");
    if (!hit.isRow) return (hit.line || hit.note).split(/[。；]/);
    if (!showsSum) return [cells.join("|")];
    var label = cells.find(function (cell) { return /[^\d-]/.test(cell); });
    var figures = cells.filter(function (cell) { return /^\S+ -?[\d,.-]+(?: \S+)?$/.test(cell); });
    return [[label].concat(figures).join("|")];
  }

  function hasTerm(passage, term, today) {
    return passage.split("|").some(function (cell) {
      var reading = readOnce(cell, today);
      return strength(term, reading.text, term.concept && reading.terms) >= NEAR;
    });
  }

  // Whether a hit has every subject and restriction of a question in its title and one passage.
  function hasAllTerms(question, hit, showsSum, today) {
    var topics = hit.topics.map(function (word) { return reader.termOf(word); });
    var isGuide = hit.isTop && !showsSum;
    var subjects = hit.terms.filter(function (term) { return term.isSubject && !isNumber(term) && !isAsker(term); });
    var restrictions = question.terms.filter(isNarrowing).filter(not(isDenial));
    function isImplied(term) {
      // 张三 sounds like 账上, so a word that only sounds alike counts in pinyin alone.
      if (term.isGuess) return /[a-z]/.test(question.text);
      if (showsSum && isRole(term) && !isProcedure(term)) return false;
      return isProcedure(term) || term.concept && hasConcept(topics, term) && (isGuide || !isName(term));
    }
    var wanted = subjects.concat(restrictions).filter(not(isImplied));
    return passagesOf(hit, showsSum).some(function (passage) {
      return wanted.every(function (term) { return hasTerm(hit.title + "|" + passage, term, today); });
    });
  }

  // A date in a row or in passing may be the date of anything. It counts in a text whose title names the subject.
  function givesDate(question, hit, today) {
    if (hit.isRow || !DATE.test(hit.line || "")) return false;
    return question.subjects.filter(isName).some(function (term) { return hasTerm(hit.title, term, today); });
  }

  // Whether a hit may lead the reply. A row with all the words of a question may still hold a figure or a name
  // of something else (the cost of advertising health insurance is not its premium), so those need a card.
  function isAnsweredBy(question, hit, today) {
    var text = fold(hit.title + "|" + (hit.line || hit.note)).replace(/\s/g, "");
    var showsSum = MONEY.test(text);
    if (!hit.isWhole || NEEDS_CARD.some(asksFor.bind(null, question))) return false;
    if (asksFor(question, "who") && !question.seeksHelp) return false;
    if (asksFor(question, "when") && !givesDate(question, hit, today)) return false;
    if (isQuestion(question) && (hit.isReplaced || showsSum && !hit.line)) return false;
    if (text.includes(question.text)) return true;
    // A general word such as 支出 does not single out a row.
    var isSpecific = hit.terms.some(function (term) { return term.isSubject && isName(term) && !isRole(term); });
    return (isSpecific || !showsSum || !hit.line) && hasAllTerms(question, hit, showsSum, today);
  }

  // How well a text names a scheme: by all its words, or by its own name beside a word such as 补贴 or 名单.
  function schemeWorth(text, scheme) {
    function isWord(term) { return text.text.includes(term.text) || term.concept && hasConcept(text.terms, term); }
    var said = scheme.subjects.filter(isWord), share = sum(said) / sum(scheme.subjects);
    return said.some(isName) && (share === 1 || share >= 0.5 && text.terms.some(isOfLists)) ? share : 0;
  }

  // The lists of the scheme that a text names; all, if it speaks of subsidies or lists and of nothing else.
  function listsFor(words, lists, today) {
    var text = read(fold(words), today), rated = lists.map(function (list) {
      var worths = list.schemes.map(function (name) { return schemeWorth(text, readOnce(name, today)); });
      return { list: list, worth: Math.max.apply(null, worths) };
    });
    var named = best(rated.filter(function (one) { return one.worth; }), TIE).map(function (one) { return one.list; });
    if (named.length || !text.terms.some(isOfLists) || !text.subjects.every(isBesideList)) return named;
    return lists.filter(function (list) { return text.terms.some(isPayment) ? list.isSubsidy : /名单|公示/.test(text.text); });
  }

  function isBesideList(term) { return isOfLists(term) || isAsker(term) || isAroundLists(term); }

  // Whether a question asks for no more than `lists` tell: who is on them, and where and until when they stand.
  function asksForLists(question, lists, today) {
    var schemes = readOnce(lists.map(function (list) { return list.schemes; }).join(), today);
    var kinds = question.terms.filter(isOfLists).some(not(isPayment)) ? /who|where|when|what/ : /who|where/;
    // Only the latest lists are offered, and they say nothing about another year.
    if (question.isVague || question.time && question.time.start.slice(0, 4) !== today.slice(0, 4)) return false;
    return question.kinds.every(function (kind) { return kinds.test(kind); }) && question.subjects.every(function (term) {
      return isBesideList(term) || mentions(schemes, term);
    }) && !question.terms.some(function (term) { return term.age || isNarrowing(term) && !isDenial(term); });
  }

  return { read: read, listsFor: listsFor, asksForLists: asksForLists, answersFor: answersFor, articlesFor: articlesFor, isAnsweredBy: isAnsweredBy };
};
