// Reads a question as people speak it: its time, its numbers, and its words as concepts. Touches no page.
self.cunwuQuestion = function (tables, ownName) {
  "use strict";
  var LONGEST = 8, MOST_TERMS = 24, MOST_MARKS = 500;
  var NUMERAL = "[零〇一二两三四五六七八九十百千万]", COUNT = "(\\d+|[零〇一二两三四五六七八九十百]+)", HAN = /[\u3400-\u9fff]/;
  var NUMBERED = /^(\d+|[一二三四五六七八九十]+)(号|生产队|小组|[组队社](?![区会员长]))/;
  var PARTICLE = /[的了吗呢啊呀吧嘛是啥咋哪谁么们我你]/;
  var YEARS = { 大前年: -3, 前年: -2, 去年: -1, 上一年: -1, 上年: -1, 头年: -1, 旧年: -1, 今年: 0, 本年: 0, 明年: 1, 来年: 1, 后年: 2 };
  var DAYS = { 前天: -2, 昨天: -1, 今天: 0, 明天: 1, 后天: 2 };
  var concepts = new Map(), bySound = new Map(), syllables = new Map(), sounds = new Map(), codes = new Map(), spelt = new Set();

  var synonyms = new Map(), synonymsBySpelling = new Map(), longestFrom = new Map();

  // One character for all syllables that southern speech or a careless ear confuses.
  function codeOf(syllable) {
    var blurred = syllable.replace(/^([zcs])h/, "$1").replace(/^n/, "l").replace(/ng$/, "n");
    if (!codes.has(blurred)) codes.set(blurred, String.fromCharCode(0x121 + codes.size)); // low codes are searched for faster
    return codes.get(blurred);
  }

  function soundOf(text) {
    var found = new Array(text.length);
    for (var n = 0; n < text.length; n++) found[n] = sounds.get(text[n]) || " ";
    return found.join("");
  }

  function spellingOf(word) {
    return word.split("").map(function (mark) { return syllables.get(mark) || mark; }).join("");
  }

  Object.keys(tables.sounds).forEach(function (syllable) {
    spelt.add(syllable);
    tables.sounds[syllable].split("").forEach(function (mark) {
      syllables.set(mark, syllable);
      sounds.set(mark, codeOf(syllable));
    });
  });
  tables.concepts.forEach(function (entry) {
    var concept = { kind: entry[0].replace("~", "").replace("!", "?"), isNarrowing: entry[0] === "!", isGeneral: entry[0] === "~", words: entry[1].split(" "), related: entry[2] ? entry[2].split(" ") : [] };
    concept.words.forEach(function (word) {
      if (concepts.has(word)) return;
      concepts.set(word, concept);
      var sound = soundOf(word);
      if (sound.indexOf(" ") < 0) bySound.set(sound, (bySound.get(sound) || []).concat(word));
    });
  });

  tables.synonyms.forEach(function (line) {
    var words = line.split(" "), kind = /^[-^*?]$/.test(words[0]) ? words.shift() : "";
    words.forEach(function (word) {
      synonyms.set(word, { kind: kind, key: words[0] });
      longestFrom.set(word[0], Math.max(word.length, longestFrom.get(word[0]) || 0));
      if (!kind && word.length > 1) synonymsBySpelling.set(spellingOf(word), word);
    });
  });

  var english = new Map();
  Object.keys(tables.english || {}).forEach(function (word) {
    tables.english[word].split(",").forEach(function (phrase) { english.set(phrase, word); });
  });

  // English in the words of the records. One unknown word may change the sense, so then the text stays.
  function inChinese(text) {
    var words = text.match(/[^\s?.!'’]+/g) || [], found = cut(words.length, 3, function (from, to) {
      var phrase = words.slice(from, to).join(" ");
      if (/^20\d\d$/.test(phrase)) return { worth: -1, term: phrase + "年" };
      if (/^group \d\d?$/.test(phrase)) return { worth: -1, term: numeralOf(words[to - 1]) + "组" };
      return english.has(phrase) && { worth: -1, term: english.get(phrase) };
    });
    // English puts the question word and "has" before the subject, and the time last.
    if (!found || !/[a-z]/.test(text)) return text;
    var time = found.filter(function (word) { return /^(\d+|[今去]|上个)[年月]$/.test(word); });
    var rest = found.filter(function (word) { return !time.includes(word); });
    return time.reverse().join("") + rest.join("").replace(/^((?:多少钱?|什么|哪里)?)(有?)(.+)/, "$3$2$1") || text;
  }

  // 一万二 is 12000, 两千四 2400, 一百零五 105, 二〇二五 2025.
  function numberOf(text) {
    if (/^[\d.]+$/.test(text)) return Number(text);
    var total = 0, part = 0, digit = 0, unit = 1;
    for (var mark of text) {
      var size = { 十: 10, 百: 100, 千: 1000, 万: 10000 }[mark];
      if (!size) {
        digit = digit * 10 + (/\d/.test(mark) ? Number(mark) : mark === "两" ? 2 : Math.max(0, "〇一二三四五六七八九".indexOf(mark)));
        if (!digit) unit = 1;
        continue;
      }
      if (size === 10000) {
        total += (part + digit || 1) * size;
        part = 0;
      } else part += (digit || 1) * size;
      digit = 0;
      unit = size;
    }
    return total + part + (digit < 10 && unit > 10 ? digit * unit / 10 : digit);
  }

  function numeralOf(number) {
    return String(number).replace(/^(\d)(\d)$/, "$1十$2").replace(/^1(?=十)|0$/g, "").replace(/\d/g, function (digit) { return "〇一二三四五六七八九"[digit]; });
  }

  function iso(year, month, day) {
    return new Date(Date.UTC(year % 10000, month - 1, day)).toISOString().slice(0, 10);
  }

  function months(year, first, count) {
    return { start: iso(year, first, 1), end: iso(year, first + count, 0), months: count };
  }

  // Takes the times out of `text`. One that no record can be held against is `isVague`.
  function takeTime(text, today, question) {
    var now = today.split("-").map(Number), years = [], spans = [];
    function take(pattern, found) {
      text = text.replace(new RegExp(pattern, "g"), function () { return found.apply(null, arguments) === false ? arguments[0] : " "; });
    }
    // A month without a year is the last such month. If this year's is still to come and is at least as near, either may be meant.
    function yearOf(month) {
      if (years.length) return years[0];
      if (month <= now[1]) return now[0];
      var monthsUntil = month - now[1], monthsSince = 12 - monthsUntil;
      if (monthsUntil <= monthsSince) question.isUnsure = true;
      return now[0] - 1;
    }
    function onDay(year, month, day) {
      if (month < 1 || month > 12 || day < 1 || day > 31) return false;
      var date = iso(year || yearOf(month), month, day);
      question.terms.push({ kind: "", text: date, words: [year ? date : date.slice(4), month + "月" + day + "日"] });
      return spans.push({ start: date, end: date, months: 0 });
    }
    function stepOf(word) {
      if (years.length) question.isUnsure = true; // 去年这个月
      return word === "上上" ? -2 : word === "上" ? -1 : word === "下" ? 1 : 0;
    }
    text = text.replace(/[比跟和同与](?:去年|上一?年|往年|上个?月)(?:相?比较?)?/g, " 相比 ").replace(/上月结转|年终奖|八月十五/g, function (word) { return word.split("").join("\0"); });
    take(COUNT + "年以?前", function (all, count) { years.push(now[0] - numberOf(count)); });
    take("((?:19|20)\\d\\d|二[零〇][零〇一二三四五六七八九]{2})年度?|(?:^|\\b)([12]\\d)年(?![前后])", function (all, year, short) { years.push(year ? numberOf(year) : 2000 + Number(short)); });
    take(Object.keys(YEARS).join("|"), function (word) { question.isRelative = years.push(now[0] + YEARS[word]) > 0; });
    take("\\b(\\d{4})-(\\d\\d?)-(\\d\\d?)\\b", function (all, year, month, day) { return onDay(Number(year), Number(month), Number(day)); });
    take(COUNT + "月份?" + COUNT + "[日号]", function (all, month, day) { return onDay(years[0], numberOf(month), numberOf(day)); });
    take("(上上|上|这|本|下)一?个?月份?", function (all, word) { spans.push(months(now[0], now[1] + stepOf(word), 1)); });
    take("(上上|上|这|本|下)一?个?季度", function (all, word) { spans.push(months(now[0], now[1] - (now[1] - 1) % 3 + 3 * stepOf(word), 3)); });
    take("第?([一二三四1-4])季度", function (all, count) { spans.push(months(yearOf(numberOf(count) * 3 - 2), numberOf(count) * 3 - 2, 3)); });
    take("([上下])半年", function (all, half) { spans.push(months(yearOf(half === "上" ? 1 : 7), half === "上" ? 1 : 7, 6)); });
    take(COUNT + "月份?", function (all, count) {
      var month = numberOf(count);
      return month >= 1 && month <= 12 && spans.push(months(yearOf(month), month, 1));
    });
    take(Object.keys(DAYS).join("|"), function (word) {
      var date = iso(now[0], now[1], now[2] + DAYS[word]);
      spans.push({ start: date, end: date, months: 0 });
    });
    take("[上这本下]个?(?:星期|礼拜|周)|[这前近][几两些](?:年|个月)|往年|历年|以前|从前|过去|当年|那年|年[初底]|月[初底]", function () { question.isVague = true; });
    if (spans.length > 1 || new Set(years).size > 1) question.isVague = true;
    question.time = spans[0] || (years.length ? months(years[0], 1, 12) : null);
    return text.replace(/\0/g, "");
  }

  // Takes references, groups, ages and amounts out of `text`.
  function takeNumbers(text, terms) {
    function take(pattern, found) {
      text = text.replace(new RegExp(pattern, "g"), function () {
        var term = found.apply(null, arguments);
        if (!term) return arguments[0];
        terms.push(Object.assign({ kind: "", text: arguments[0] }, term));
        return " ";
      });
    }
    function amount(value) {
      return { words: [String(Math.round(value * 100) / 100)], isAmount: value >= 100 };
    }
    take("((?:[a-z]+|记)-?\\d+(?:-\\d+)*|\\d+(?:-\\d+)+)号?", function (all, code) { return { words: [code], isAmount: true }; });
    take("第?" + COUNT + "(?:生产队|小组|[组队社])(?![保区会员])", function (all, count) {
      var number = numberOf(count);
      return { words: [(number <= 10 ? "〇一二三四五六七八九十"[number] : count) + "组", number + "组"], weight: 0.6, isPlace: true };
    });
    take(COUNT + "号(?=门|铺|店|窗|楼|房)", function (all, count) { return { words: [numberOf(count) + "号"] }; });
    take("第" + COUNT + "([号笔条行项])|" + COUNT + "号", function (all, count, unit, bare) {
      var number = numberOf(count || bare);
      return { words: ["第" + number + (unit || "号")].concat(unit === "条" ? [all, "第" + numeralOf(number) + unit] : []), row: number, isArticle: unit === "条" };
    });
    take("满" + COUNT + "(?:周?岁)?|" + COUNT + "(?:多?周?岁|多?了|大寿)", function (all, full, count) {
      var age = numberOf(full || count);
      if (age < 60 || age > 120) return null;
      terms.push(termOf("高龄"));
      return { words: [String(age - age % 10)], weight: 0.5, age: age };
    });
    take("(\\d+\\.\\d+)([万千])", function (all, figure, unit) { return amount(figure * (unit === "万" ? 10000 : 1000)); });
    take("\\d+[万千](?:\\d+[千百]?)*|" + NUMERAL + "{2,}", function (all, at) {
      var isDay = text.charAt(at - 1) === "月" && numberOf(all) <= 30; // 八月十五, 腊月二十三
      return !isDay && /^[^百千万].*[十百千万]|^.[十百千万]|^十/.test(all) && amount(numberOf(all));
    });
    take("\\d+(?:\\.\\d+)?", function (all) { return /^0\d/.test(all) || all.length > 12 ? { words: [all] } : amount(Number(all)); });
    return text;
  }

  function termOf(word, more) {
    var concept = concepts.get(word);
    return Object.assign({ kind: concept ? concept.kind : "", text: word, concept: concept, words: [word] }, more);
  }

  function shared(one, other) {
    return one.split("").filter(function (mark, n) { return mark === other[n]; }).length;
  }

  // Whether a piece is only words of one character, one of which says nothing: 能办, 用到.
  function isFramed(piece) {
    var known = piece.split("").map(function (mark) { return concepts.get(mark); });
    return known.every(Boolean) && known.some(function (concept) { return concept.kind === "-"; });
  }

  // What a piece of a run may be, and how good a reading that is.
  function readingOf(piece, corpus) {
    var size = piece.length;
    if (concepts.has(piece)) return { worth: size * size + 0.1, term: termOf(piece) };
    if (size === 1) return { worth: 0.5, term: termOf(piece, { isLoose: true }) };
    if (size > 4) return null;
    var isPlain = !PARTICLE.test(piece) && !isFramed(piece);
    if (size === 2 && isPlain && corpus.has(piece)) return { worth: 2.7, term: termOf(piece) };
    var sound = soundOf(piece), best = null;
    (bySound.get(sound) || []).forEach(function (word) {
      var isSame = spellingOf(word) === spellingOf(piece), common = shared(word, piece);
      var worth = size * size * (isSame && common ? 0.64 : isSame || common ? 0.42 : size > 2 ? 0.4 : 0);
      if (corpus.isLiteral && !(isSame && common)) return;
      // 张三 sounds like 账上: only the same syllables with a character in common may lead to a computed answer.
      if ((isPlain || isSame && common && !PARTICLE.test(piece)) && !concepts.get(word).kind && worth > (best ? best.worth : 0)) best = { worth: worth, term: termOf(word, { isGuess: !(isSame && common), weight: isSame && common ? 1 : 0.6 }) };
    });
    // 那几间房 may be meant as it is written, although it sounds like 建房: both readings rank.
    if (best && piece.split("").every(function (mark) { return concepts.has(mark); })) Object.assign(best.term, { weight: 0.5, written: piece.split("") });
    if (best || corpus.isLiteral || size > 3 || !isPlain || sound.indexOf(" ") >= 0) return best;
    var alike = corpus.sounding(sound).filter(function (word) { return shared(word, piece) >= size - 1; })[0];
    if (piece.split("").some(function (mark) { return (concepts.get(mark) || {}).kind; })) return null;
    return alike ? { worth: size * 0.8, term: termOf(alike, { isGuess: true, weight: 0.6 }) } : null;
  }

  // The best way to cut `size` places into pieces, by `read(from, to)`.
  function cut(size, longest, read) {
    var best = [{ worth: 0, terms: [] }];
    for (var to = 1; to <= size; to++) {
      for (var from = Math.max(0, to - longest); from < to; from++) {
        var reading = best[from] && read(from, to), worth = reading && best[from].worth + reading.worth;
        if (reading && (!best[to] || worth > best[to].worth)) best[to] = { worth: worth, terms: best[from].terms.concat([reading.term]) };
      }
    }
    return best[size] ? best[size].terms : null;
  }

  function syllablesOf(letters) {
    return cut(letters.length, 6, function (from, to) {
      return spelt.has(letters.slice(from, to)) && { worth: /[aoe]/.test(letters[from]) ? -1.5 : -1, term: letters.slice(from, to) };
    });
  }

  // Pinyin becomes the words that sound so; other letters stay a word, or are the initials of a title.
  function latinTerms(run, corpus) {
    var words = run.trim().split(/ +/), parts = words.map(syllablesOf), all = [].concat.apply([], parts);
    if (parts.indexOf(null) >= 0 || all.length < 2) {
      return words.map(function (word) {
        var singular = word.replace(/([a-z]{3})s$/, "$1");
        if (!concepts.has(word) && corpus.has(singular)) return termOf(singular);
        var meant = !concepts.has(word) && !corpus.has(word) && corpus.abbreviated(word);
        return meant ? termOf(meant, { isGuess: true }) : termOf(word);
      });
    }
    return cut(all.length, LONGEST, function (from, to) {
      var piece = all.slice(from, to), sound = piece.map(codeOf).join(""), size = to - from, known = bySound.get(sound) || [];
      function isSame(word) { return spellingOf(word) === piece.join(""); }
      var same = known.filter(isSame), word = same.filter(function (one) { return size > 1 && corpus.has(one); })[0] || same[0];
      if (word) return { worth: size * size + 0.1, term: termOf(word, { isGuess: size === 1 && !concepts.get(word).kind }) };
      if (size === 1) return { worth: 0.1, term: termOf(piece[0], { isLoose: true }) };
      var found = size <= 4 ? corpus.sounding(sound).filter(function (one) { return !PARTICLE.test(one); }) : [];
      word = found.filter(isSame)[0] || known[0] || found[0];
      return word && { worth: size * size * (isSame(word) ? 0.7 : 0.4), term: termOf(word, { isGuess: true }) };
    });
  }

  // `text` is folded, with its blanks. `corpus` tells which words the records have.
  function read(text, today, corpus) {
    var question = { terms: [], pairs: [], time: null, isVague: text.length > MOST_MARKS };
    text = text.slice(0, MOST_MARKS).replace(/ü/g, "v").replace(/(\d) +(?=\d)/g, "$1，").replace(/([^a-z ]) +| +(?![a-z])/g, "$1");
    if (ownName) text = text.split(ownName).join("村里");
    text = text.replace(/([\u4e00-\u9fff])[不没]\1/g, function (all, mark) { return concepts.has(all) ? all : mark; });
    text = text.replace(/(?:没有|没得|[没不])(?=[啊呀呢哦嘛]?(?:$|[^\u4e00-\u9fff\w]))/g, ""); // 发了没 asks, and denies nothing
    // 出一天工 is 出工: a measure may stand inside a verb.
    text = text.replace(/(.)(一(?:个月|[天年次回个]))(.)/g, function (all, verb, measure, object) { return concepts.has(verb + object) && !concepts.has(measure + object) ? measure + verb + object : all; });
    text = text.replace(/([^里上村在共])还有(?=多少钱?$)/, "$1还剩").replace(/(欠.*?)还?[没不][给还]$/, "$1");
    text = text.replace(/(.)[了过的](?=(.))/g, function (all, verb, object) { return corpus.isLiteral && concepts.has(verb + object) && !concepts.get(verb + object).kind ? verb : all; });
    text = text.replace(/在外[面头边]?(?=.{0,2}欠)/, "");
    // Who owes whom is told by the order of the words.
    text = text.replace(/欠[了着]?(?:(?:咱们?|我们|俺们?)?(?:村里|村上|村集体|集体|大队|村(?![民干长支书委小医]))|咱们?|我们|俺们)/g, "欠村里");
    text = text.replace(/(别人|人家|外面|外头|谁|哪个|哪些人)((?:还|都|一共|总共)*)欠(?!村里|谁)/g, "$1$2欠村里");
    text = takeNumbers(takeTime(text, today, question), question.terms);
    (text.match(/[\u3400-\u9fff]+|[\ud840-\ud8bf][\udc00-\udfff]|[a-z][a-z ]*/g) || []).forEach(function (run) {
      if (question.terms.length > 4 * MOST_TERMS) {
        question.isVague = true;
        return;
      }
      if (run.length > 60) question.isVague = true;
      run = run.slice(0, 60);
      var terms = /^[a-z]/.test(run) ? latinTerms(run, corpus) : !HAN.test(run) ? [termOf(run)] : cut(run.length, LONGEST, function (from, to) { return readingOf(run.slice(from, to), corpus); });
      terms.forEach(function (term, n) {
        var next = terms[n + 1];
        if (next && term.kind !== "-" && next.kind !== "-" && HAN.test(run)) question.pairs.push(term.text.slice(-2) + next.text.slice(0, 2));
      });
      question.terms = question.terms.concat(terms);
    });
    var seen = new Set();
    question.terms = question.terms.filter(function (term) {
      term.key = term.concept && term.kind ? term.concept : term.words[0];
      return term.kind !== "-" && !seen.has(term.key) && seen.add(term.key);
    });
    // 村里有多少钱 names no subject, and means the balance.
    if (/有/.test(text) && question.terms.some(function (term) { return term.concept === concepts.get("钱"); }) && question.terms.every(function (term) { return term.concept === concepts.get("钱") || term.concept === concepts.get("集体"); })) {
      question.terms.push(termOf("结余"));
    }
    if (question.terms.length > MOST_TERMS) question.isVague = true;
    question.terms = question.terms.sort(function (one, other) { return question.terms.length > MOST_TERMS ? Boolean(one.kind || one.isLoose) - Boolean(other.kind || other.isLoose) : 0; }).slice(0, MOST_TERMS);
    question.pairs = question.pairs.slice(0, MOST_TERMS);
    return question;
  }

  // The synonym that begins `text`, the longest first. One wrong character of the same syllable makes no other word.
  function synonymAt(text, mayMishear) {
    for (var size = Math.min(mayMishear ? LONGEST : longestFrom.get(text[0]) || 0, text.length); size > 0; size--) {
      var piece = text.slice(0, size), word = synonyms.has(piece) ? piece : mayMishear && !concepts.has(piece) && !PARTICLE.test(piece) && synonymsBySpelling.get(spellingOf(piece));
      if (word && word.length === size && shared(word, piece) >= size - 1) return word;
    }
    return "";
  }

  // Reads for a computed answer, and loses nothing but the fillers of synonyms.txt: `words` in their order,
  // `free` those that may stand anywhere, `spare` those that a question may leave out. With a `corpus` it reads pinyin and slips.
  function readExactly(text, today, corpus) {
    var found = { words: [], free: [], spare: [], terms: [], time: null }, isOurs = false;
    if (corpus) {
      text = text.replace(/[a-z][a-z ]*/g, function (run) {
        var terms = latinTerms(run, corpus);
        return terms.some(function (term) { return term.isGuess; }) ? run : terms.map(function (term) { return term.text; }).join("");
      });
    }
    text = text.replace(/(\d) +(?=\d)/g, "$1_").replace(/\s+/g, "");
    if (ownName) text = text.split(ownName).join("村里");
    text = text.replace(/有没得/g, "有").replace(/几[个块]钱/g, "多少钱");
    text = text.replace(/([\u4e00-\u9fff])[不没]\1/g, "$1").replace(/(?:没有|没得|[没不])(?=[啊呀呢哦嘛]?(?:$|[,?。]))/g, ""); // 发了没 asks, and denies nothing
    text = text.replace(/[比跟和同与](?:去年|上一?年)(?:相?比较?)?/g, "同比").replace(/[比跟和同与](?:往年|上个?月)/g, "环比").replace(/年(?:全年|一整年|一年)/g, "年");
    text = text.replace(/([\d一二三四五六七八九十个上本这去今前半](?:月份?|年|季度))的?[月年]?[底末]/g, function (all, time) { return (found.isEnd = true) && time; });
    if (/[年月季天周期]|礼拜|[以从]前|过去/.test(text)) text = takeTime(text, today, found);
    text = text.replace(/[\s,.?!;:、。…~"'“”‘’「」《》()]/g, function (mark, at) { return mark === "." && /\d/.test(text.charAt(at + 1)) ? mark : ""; });
    found.text = text;
    while (text) {
      var numbered = NUMBERED.exec(text), word = numbered ? numbered[0] : synonymAt(text, corpus), synonym = synonyms.get(word);
      word = word || /^(?:[\d.]+|[^])/.exec(text)[0];
      text = text.slice(word.length);
      var key = numbered ? numberOf(numbered[1]) + (numbered[2] === "号" ? "号" : "组") : synonym ? synonym.key : word, kind = synonym ? synonym.kind : "";
      var list = kind === "?" ? found.spare : kind === "*" ? found.free : found.words;
      var isOpening = kind === "^" && !found.words.length && !found.free.length && !found.spare.length;
      isOurs = isOurs || isOpening;
      if (kind === "-" || isOpening) continue;
      if (list === found.words ? !(/^(结余|村里)$/.test(key) && key === list[list.length - 1]) : list.indexOf(key) < 0) list.push(key); // 账上还剩, 我们村
    }
    if (isOurs && /村里|^欠 集体$/.test(found.words.join(" "))) found.words.unshift("我"); // in 我们欠村里 we are not the village
    found.free.sort();
    return found;
  }

  return { inChinese: inChinese, read: read, readExactly: readExactly, termOf: termOf, soundOf: soundOf, spellingOf: spellingOf, months: months, knows: function (mark) { return sounds.has(mark); } };
};
