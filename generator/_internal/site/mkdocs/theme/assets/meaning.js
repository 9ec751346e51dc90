// Finds the answer or the article for a question that is worded like no way of asking. Touches no page.
// It must speak of every subject of the question, and tell the kind of thing that is asked for.
self.cunwuMeaning = function (reader, corpus, fold) {
  "use strict";
  var SAME = 1, NEAR = 0.9, RELATED = 0.6, TOLD = 0.5, GENERAL = 0.5, LIGHT = 0.15, TIE = 0.02, MOST = 3;
  // The first that fits takes its words: 多少人 asks for no amount.
  var KINDS = {
    why: /为什么|为啥|凭啥|凭什么|为何/g,
    age: /多大(?:岁数|年纪|年龄)|(?:多少|好多|几)周?岁|多大(?=[能才可])/g,
    when: /(?:什么|啥子?)(?:时候?|时间|日子)|哪一?[天年]|哪个月|几[时点月年天号]|多少[天年]|多久|好久|多长|多会儿?|多咱|何时/g,
    votes: /(?:多少|好多|几)张?票/g,
    count: /(?:多少|好多|几)(?:个(?!钱)|老人|家(?![底当产])|[人户条张笔次件台名位亩桌])/g,
    amount: /多少|好多|几多|几[个块]|多大|多不多/g,
    who: /谁|哪[个位家]|(?:哪些|什么|啥)人|哪几[个家位]/g,
    what: /花[到在去]?哪|什么|啥|哪些|怎么样|咋样/g,
    where: /哪/g,
    how: /怎么|怎样|咋|如何|啷个/g
  };
  var ASKS_LEAVE = /[能准许让该要得行管]|可以|必须|规[定矩]|村规|民约|罚|咋|怎么|讲究|说法/, ASKS_WHETHER = /[吗么嘛]|(.)[不没]\1|(?:没有?|不)[啊呀?]*$/;
  var ASKS_PAST = /的[票啊呀?]*$|上一?[次回]|最近/;
  var RULES = conceptOf("村规"), FINE = conceptOf("罚"), MINE = conceptOf("我"), KIN = conceptOf("我妈");
  // What a sum is: a word for one of these never passes for another, or unexplained.
  var STATES = ["结余", "欠", "欠村里", "借款", "还钱", "价值", "预算"].map(conceptOf), ROLES = STATES.concat(["收入", "支出", "利润", "付款", "镇", "县"].map(conceptOf));
  var BYSTANDERS = ["老人", "孩子", "国家", "房子", "村委会", "办理", "选举", "到账", "村规", "名字"].map(conceptOf);
  var FRAMES = ["答复", "最大", "办理", "付款"].map(conceptOf);
  var AS_WRITTEN = Object.assign({}, corpus, { isLiteral: true }), readings = new Map(), texts = new Map();

  function conceptOf(word) {
    return reader.termOf(word).concept;
  }

  function among(concepts) {
    return function (term) { return concepts.indexOf(term.concept) >= 0; };
  }

  function read(text, today) {
    // Money that goes somewhere is spent, and money that comes from somewhere is income.
    text = text.replace(/\s/g, "").replace(/(钱.{0,3})用|(钱)都?(?=[干做]|去哪|哪去)/, "$1$2花").replace(/钱(?=.{0,4}哪[里儿]?来)/, "收入").replace(/欠[着了]?[账帐]/, "欠债").replace(/[找问](?=谁|哪个)/, "");
    // A number after a relative is an age.
    text = text.replace(/([爸妈爹娘爷奶婆公伴])(?:今年|都)?([6-9]\d|[六七八九]十[一二三四五六七八九]?)(?![\d一二三四五六七八九多周岁了元块])/, "$1$2岁");
    var reading = reader.read(text, today, AS_WRITTEN), rest = reading.text = text;
    reading.kinds = Object.keys(KINDS).filter(function (kind) { return rest !== (rest = rest.replace(KINDS[kind], "|")); });
    reading.terms = reading.terms.reduce(function (all, term) { return all.concat(term.written ? term.written.map(function (word) { return reader.termOf(word); }) : term); }, []);
    // An unknown character is known again only with one of its neighbours.
    reading.terms.forEach(function (term) {
      var at = text.indexOf(term.text);
      if (term.isLoose) term.pairs = [text.substr(at - 1, 2), text.substr(at, 2)].filter(function (pair) { return pair.length > 1; });
    });
    // One that stands before 着 or 了 is a verb: 账上趴着多少钱.
    reading.subjects = reading.terms.filter(function (term) { return !term.kind && !term.age && term.text !== "一" && !(term.isLoose && /[着了]/.test(text.charAt(text.indexOf(term.text) + 1))); });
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
    var concept = term.concept || { words: [], related: [] };
    if (term.pairs && terms) return Number(term.pairs.some(function (pair) { return text.indexOf(pair) >= 0; }) || terms.some(function (own) { return own.text === term.text; }));
    function stands(word) {
      var at = text.indexOf(word);
      return at >= 0 && (!terms || word.length > 1 && !/[副十\d]/.test(text.charAt(at - 1)) || terms.some(function (own) { return own.text === word; }));
    }
    if (term.isGuess) return 0;
    if (term.words.some(stands)) return SAME;
    if (concept.words.some(stands) || (terms || []).some(function (own) { return own.concept === concept; })) return NEAR;
    // A whole name bears on nothing else: 道路硬化 is 修路.
    return Math.max.apply(null, concept.related.filter(stands).map(function (word) { return word.length > 3 ? NEAR : RELATED; }).concat(0));
  }

  function textsOf(answer) {
    if (!texts.has(answer)) {
      var lines = answer.standard || !answer.money && !answer.phone ? (answer.lines || []).map(function (line) { return line.slice(0, 3); }) : [];
      var asked = fold(answer.asked.join("|")).replace(/\s/g, ""), told = fold([answer.sentence, answer.heading, answer.details, lines].join("|")).replace(/\s/g, "");
      texts.set(answer, { asked: asked, told: told });
    }
    return texts.get(answer);
  }

  // Who owes whom is told by the side of 欠 on which a name stands.
  function isReversed(question, way) {
    function side(text, term) { return text.indexOf("欠") < 0 || text.indexOf(term.text) < 0 ? 0 : text.indexOf(term.text) - text.indexOf("欠"); }
    return question.subjects.concat({ text: "别人" }).some(function (term) { return side(question.text, term) * side(way.text, term) < 0; });
  }

  // Whether an answer tells the kind of thing that is asked for.
  function tellsKinds(question, answer, ways) {
    var told = textsOf(answer).told, signs = { what: !answer.figure || answer.lines || answer.standard ? /./ : null, age: /\d周?岁/, amount: /\d万?元/, when: answer.standard ? /发/ : !answer.money && /日起/ };
    return question.kinds.every(function (kind) {
      if (signs[kind] && signs[kind].test(told)) return true;
      if (kind === "amount" && /钱|多大/.test(question.text) && !ways.some(function (way) { return /多少钱/.test(way.text); })) return false;
      return ways.some(function (way) { return way.kinds.indexOf(kind) >= 0; });
    });
  }

  // How a way of asking fits a question: null if it is about something else; unless `isSure`, it is only offered.
  function fit(question, way, answer, ways) {
    var own = textsOf(answer), isSum = answer.money && !answer.standard, isRole = among(ROLES);
    var subjects = question.subjects.filter(function (term) { return !among([MINE, KIN])(term) || !answer.standard && (answer.money || !/how|where|what/.test(question.kinds)); });
    function inWay(term) { return isRole(term) && !way.terms.some(among([term.concept])) ? 0 : strength(term, way.text, way.terms); }
    function inWays(term) { return ways.some(function (other) { return strength(term, other.text, other.terms) >= NEAR; }); }
    // What only bears on a subject (干部 on 会计) does not stand for it.
    function explained(term) {
      if (inWay(term) >= (weightOf(term) < 1 ? RELATED : NEAR)) return inWay(term);
      if (answer.standard && isNamed && among(FRAMES)(term)) return LIGHT;
      if (isRole(term) || term.isPlace) return 0;
      if (inWays(term) || !isSum && isNamed && strength(term, own.told, []) >= NEAR) return TOLD;
      return among(BYSTANDERS)(term) && isNamed && (!isSum || answer.until) ? LIGHT : 0;
    }
    function said(term) {
      if (isRole(term)) return Number(question.terms.some(among([term.concept])));
      var isInName = subjects.some(function (one) {
        return one.concept && one.concept.related.some(function (name) { return name.length > 3 && name.indexOf(term.text) >= 0 && way.text.indexOf(name) >= 0; });
      });
      return Number(isInName || strength(term, question.text, question.terms) >= NEAR || subjects.length > 1 && subjects.some(function (one) {
        return weightOf(one) < 1 && !isRole(one) && one.concept && one.concept.related.some(function (word) { return term.text.indexOf(word) >= 0; });
      }));
    }
    function isNarrowing(term) { return term.concept.isNarrowing; }
    var named = way.subjects.filter(function (term) { return !term.isPlace; }), share = sum(named, said) / sum(named);
    var isNamed = named.some(function (term) { return weightOf(term) === 1 && !isRole(term) && said(term); }), isExplained = subjects.every(explained);
    if (!isExplained && answer.phone || !(share >= (!isNamed ? 1 : answer.standard || answer.phone ? 0.25 : 0.5)) || !isExplained && (share < 1 || !isNamed) || isReversed(question, way)) return null;
    if (subjects.some(function (term) { return term.isPlace && !explained(term); })) return null;
    var light = question.terms.filter(function (term) { return term.kind; }), wayLight = way.terms.filter(function (term) { return term.kind; });
    var isNarrowed = light.filter(isNarrowing).some(function (term) { return !way.terms.some(among([term.concept])) && !(/^每[月人户亩天]/.test(term.concept.words[0]) && (inWays(term) || !isSum && strength(term, own.told, []))); });
    var isWidened = (isSum || !answer.standard && question.kinds[0] === "amount") && (!wayLight.filter(isNarrowing).every(said) || !named.filter(among(STATES)).every(said));
    var isLike = question.kinds.every(function (kind) { return kind === "what" && answer.standard || way.kinds.indexOf(kind) >= 0; });
    if (question.kinds[0] === "when") isLike = isLike && (ASKS_PAST.test(question.text) || Boolean(question.time)) === ASKS_PAST.test(way.text);
    var isSecond = /）？$/.test(answer.asked[0]) || way.time && !question.time && !answer.money;
    var worth = (sum(subjects, explained) + sum(light, inWay)) / sum(subjects.concat(light)) + sum(named.concat(wayLight), said) / sum(named.concat(wayLight));
    return {
      answer: answer, time: way.time, worth: worth + (isLike ? 0.3 : 0) + (answer.standard ? 0.1 : 0) - (isSecond ? 0.05 : 0), isOfPlace: way.subjects.length > named.length || /\d号/.test(way.text),
      isSure: isExplained && !isNarrowed && !isWidened && (isLike || !isSum || question.kinds.indexOf("amount") < 0) && (share > 0.5 || answer.standard || answer.phone || isLike && question.kinds.length > 0) && tellsKinds(question, answer, ways)
    };
  }

  function best(found, margin) {
    found.sort(function (one, other) { return other.worth - one.worth; });
    return found.filter(function (one) { return one.worth >= found[0].worth - margin; });
  }

  // The best fits that are `sure`, and the `near` ones. `covers` tells whether a fit is of the time asked for.
  function answersFor(question, answers, today, covers) {
    var found = [], time = question.time, names = question.subjects.filter(function (term) { return weightOf(term) === 1; });
    var hasAge = question.terms.some(function (term) { return term.age; });
    answers.forEach(function (answer) {
      if (answer.until < today || hasAge && !answer.standard || !(names.length ? names : question.subjects).some(function (term) { return !term.isLoose && strength(term, textsOf(answer).asked); })) return;
      if (time ? answer.flow && !answer.standard && (answer.start > time.end || answer.end < time.start) : answer.timed) return;
      var ways = answer.asked.map(function (way) { return readOnce(way.replace(/（.*?）/g, ""), today); });
      found = found.concat(ways.map(function (way) { return fit(question, way, answer, ways); }).filter(Boolean));
    });
    if (hasAge && found.some(function (one) { return one.isSure && one.answer.lines; })) found = found.filter(function (one) { return one.answer.lines; });
    var isUpTo = time && /[到至][\d一二三四五六七八九十]+月/.test(question.text);
    var isAsked = !isUpTo && (question.kinds.length || ASKS_WHETHER.test(question.text) || question.subjects.length > 1);
    // A standard that fits better but is of another time leaves no room for the next best. Only like things stand together.
    var sure = best(best(found.filter(function (one) { return isAsked && one.isSure && (one.answer.standard || covers(one)); }), 0.2).filter(covers), TIE);
    return { sure: sure.filter(function (one) { return one.isOfPlace || one.answer.asked[0] === sure[0].answer.asked[0]; }), near: best(found, 0.3) };
  }

  // The articles that speak of what is asked; for a question about fines also the one that speaks of those.
  function articlesFor(question, articles, today) {
    function asks(concept) { return question.subjects.find(function (term) { return term.concept === concept; }); }
    var fine = asks(FINE), isOfRules = fine || asks(RULES), asksLeave = isOfRules || ASKS_LEAVE.test(question.text) && question.kinds.indexOf("who") < 0 && (question.kinds.length || ASKS_WHETHER.test(question.text));
    var subjects = question.subjects.filter(function (term) { return !among([RULES, FINE, MINE])(term) && (!term.concept || asks(term.concept) === term); });
    function speakingOf(terms) {
      return best(articles.map(function (article) {
        var own = readOnce(article.line, today), number = own.terms.find(function (term) { return term.isArticle; }) || {};
        function isWritten(mark) { return own.text.indexOf(mark) >= 0; }
        function met(term) { return term.isArticle ? Number(term.row === number.row) : strength(term, own.text, term.words[0].length > 1 && own.terms) || (!term.concept && Array.from(term.text).every(isWritten) ? TOLD : 0); }
        var missed = terms.filter(function (term) { return !met(term) && !among(FRAMES)(term); }), worth = sum(terms, met);
        var isNamed = terms.some(function (term) { return (weightOf(term) === 1 || terms.length > 2 && !term.isLoose) && met(term) >= (asksLeave ? RELATED : NEAR); });
        var lacksFigure = !isOfRules && !/最多|超过/.test(question.text) && question.kinds.some(function (kind) { return /amount|count|votes|why|age/.test(kind); }) && !/[\d十百千][元桌]/.test(own.text);
        var isEnough = asksLeave ? sum(missed) <= worth && (worth > 1.5 || !missed.some(function (term) { return term.concept; })) : !missed.length && (terms[0] || {}).isArticle || !missed.length && worth > 1 && (question.kinds.length || ASKS_WHETHER.test(question.text));
        return isNamed && isEnough && !lacksFigure && { article: article, worth: worth };
      }).filter(Boolean), TIE).map(function (one) { return one.article; }).slice(0, MOST);
    }
    var found = question.time || question.isVague ? [] : speakingOf(subjects);
    var lacksFine = fine && (found.length || !subjects.length && !question.time) && !found.some(function (article) { return strength(fine, article.line); });
    // Another article's fine for another deed is no answer.
    return found.concat(lacksFine ? speakingOf([fine]).filter(function (article) { return !found.length || /违反本/.test(article.line); }) : []);
  }

  return { read: read, answersFor: answersFor, articlesFor: articlesFor };
};
