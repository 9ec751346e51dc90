// The search page: loads its data when the field is first used. A village's answers a question, by ranking.js; the county's finds names and titles, by county.js.
(function () {
  "use strict";
  var script = document.currentScript, form = document.querySelector("[data-search]");
  if (!form) return;
  var STEP = 50, input = form.querySelector("input"), where = form.querySelector("select");
  var count = document.querySelector("[data-search-count]"), list = document.querySelector("[data-search-hits]");
  var more = document.querySelector("[data-search-more]"), words = JSON.parse(form.dataset.words);
  var isCounty = form.dataset.search === "county", simple = new Map(), foldedMarks = new Map(), isTraditional = null;
  var county = null, loading = null, rest = 0, failed = false, hits = [], shown = 0;
  // Of a village.
  var FEW = 5, ranking = null, english = null, drawing = null, drawn = [], fetched = [], traditional = null, ownName = "", neighbours = [], postAnswers = [];
  var whom = document.querySelector("[data-search-whom]"), whomTitle = whom && whom.firstElementChild.textContent;
  // A county's own page template may not name the English scripts.
  var isEnglish = document.documentElement.lang === "en" && Boolean(script.dataset.english);
  var listed = document.querySelector("[data-lists]"), lists = Array.from(document.querySelectorAll("[data-schemes]"), function (item) {
    var display = item.querySelector("[data-last]");
    return { title: (item.querySelector("b") || item).textContent, schemes: item.dataset.schemes.split("|"), isSubsidy: "subsidy" in item.dataset, last: display ? display.dataset.last : "" };
  });

  function say(text, facts) {
    return text.replace(/\{(\w+)\}/g, function (_, name) { return facts[name]; });
  }

  function fold(text) {
    return plain(text.replace(/\s+/g, "")).replace(/\s+/g, "");
  }

  // The ü of the pinyin syllables lü and nü is a letter of its own.
  function withoutAccent(letter, at, text) {
    return letter === "ü" && /[ln]/.test(text.charAt(at - 1)) ? letter : letter.normalize("NFD").charAt(0);
  }

  // One spelling for all: half width, small letters, simplified characters, no accents and no thousands marks.
  function plain(text) {
    var folded = text.normalize("NFKC").toLowerCase().replace(/[\u00e0-\u024f\u1e00-\u1eff]/g, withoutAccent).replace(/(\d),(?=\d)/g, "$1");
    return isTraditional ? folded.replace(isTraditional, function (mark) { return simple.get(mark); }) : folded;
  }

  // Where each mark of the folded text begins in `text`, and where the last one ends.
  function placesOf(text) {
    var places = [], at = 0, before = "";
    for (var mark of text) {
      if (!foldedMarks.has(mark)) foldedMarks.set(mark, fold(mark));
      var part = foldedMarks.get(mark);
      if (part === "," && /\d$/.test(before) && /^\d/.test(fold(text.slice(at + mark.length)))) part = "";
      for (var n = 0; n < part.length; n++) places.push(at);
      if (part) before = part;
      at += mark.length;
    }
    places.push(at);
    return places;
  }

  function find() {
    if (!isCounty) return reply();
    if (county) return county.find();
    count.textContent = failed ? words.failed : input.value.trim() && words.reading;
  }

  function make(tag, look, parent, text) {
    var element = document.createElement(tag);
    if (look) element.className = look;
    if (text) element.textContent = text;
    return parent ? parent.appendChild(element) : element;
  }

  function onOfferedCard(card) {
    drawn.push(card);
    if (count.classList.contains("ask")) count.className = "search-count sr";
  }

  // The other villages that a question names. The longest name counts: 新青石村 is not 青石村.
  function namedIn(text) {
    var left = fold(text), taken = "";
    return neighbours.filter(function (village) {
      if (village.folded !== taken && left.indexOf(village.folded) < 0) return false;
      left = left.split(taken = village.folded).join("|");
      return village.name !== ownName;
    }).slice(0, FEW);
  }

  // Asked about `others`, this village's records answer only where they name one of them.
  function keepAbout(others, found) {
    function names(texts) {
      var all = fold(texts.join("|"));
      return others.some(function (village) { return all.indexOf(village.folded) >= 0; });
    }
    var first = found.hits[0];
    found.hits = found.hits.filter(function (hit) { return names([hit.title, hit.note, hit.line]); });
    found.isRecorded = found.isRecorded && found.hits[0] === first;
    found.offers = found.offers.filter(function (offer) { return names(offer.asked); });
    found.lists = [];
    found.asksForLists = false;
  }

  // The text without a whole name, or null if it lacks the name: "Zhou Jiang" does not name Zhou Jia.
  function withoutName(text, name) {
    function spaced(part) { return " " + plain(part).replace(/[a-z\d]+|[^]/g, "$& ").replace(/\s+/g, " ").trim() + " "; }
    return spaced(text).includes(spaced(name)) ? spaced(text).replace(spaced(name), " ") : null;
  }

  // An answer about several people opens with the sentence about the person who was named.
  function ledByName(name, answer) {
    var place = (answer.details || []).findIndex(function (detail) { return detail.includes(name); });
    return place >= 0 && !answer.sentence.includes(name) && ranking.figures.ledByDetail(answer, place) || answer;
  }

  // The name of an office holder leads to the newest record of their posts. That record is the answer if the
  // question asks nothing else, and is otherwise only offered. No other name is a key of the index.
  function addHolder(text, found) {
    var names = [].concat.apply([], postAnswers.map(function (answer) { return answer.holders; }));
    var name = names.sort(function (one, other) { return other.length - one.length; }).find(withoutName.bind(null, text));
    if (!name) return;
    var own = postAnswers.filter(function (answer) { return answer.holders.includes(name); });
    own = own.filter(function (answer) { return !own.some(function (other) { return other.end > answer.end; }); });
    if ((english || ranking).asksOnlyWho(withoutName(text, name), cunwuToday())) Object.assign(found, { cards: own, offers: [], open: [], isAlike: false });
    else if (!found.cards.length && !found.isAlike) found.offers = own;
    found.cards = found.cards.map(ledByName.bind(null, name));
  }

  function wayTo(village, text) {
    var box = make("section", "card"), facts = { own: ownName, other: village.name };
    box.dataset.elsewhere = "";
    make("p", "", box, say(words.elsewhere, facts));
    make("a", "btn on", make("p", "btns", box), say(words.askThere, facts)).href = "../../" + village.slug + "/search/" + hashOf(text);
    return box;
  }

  // The page's card of lists, with only those that were found.
  function listsOf(found) {
    var card = listed.cloneNode(true);
    card.querySelectorAll("li").forEach(function (item, n) { if (found.indexOf(lists[n]) < 0) item.remove(); });
    return card;
  }

  // What was not found may be a person's name. The index has no names, so this leads to the latest lists,
  // each of which says whether it is still on display.
  function listsOfNames() {
    if (!lists.length) return [];
    var card = listsOf(lists), isOpen = lists.some(function (list) { return list.last >= cunwuToday(); });
    if (isOpen) card.firstElementChild.after(make("p", "sub", null, words.noNames));
    return [card];
  }

  // The cards and their lists; what was asked for comes first.
  function answersOf(found) {
    var parts = found.cards.map(function (answer) { return drawing.cardOf(answer); });
    if (parts.length) found.open.forEach(function (part) { parts.push(make("p", "note", null, say(words.open, { question: part }))); });
    if (found.lists.length) parts.splice(found.asksForLists ? 0 : parts.length, 0, listsOf(found.lists));
    else if (found.cards.some(function (answer) { return answer.isOfCounty; })) parts.push(make("p", "note", null, words.noList));
    return parts;
  }

  // Whether a hit is worth showing below an answer. Below a total, a row that only has a word such as 支出 is not.
  function addsTo(hit, answer) {
    var isNamed = hit.terms.some(function (term) { return term.isFirm && !(term.concept || {}).isGeneral; });
    return hit.isWhole && (hit.isTop || hit.url !== "../" + answer.url) && (isNamed || !hit.line || !(answer.flow && answer.money));
  }

  // Whether something accounts for the whole question: a card, a list, a row, or several answers that fit equally.
  function isAnswered(found) {
    var hasCard = found.cards.some(function (answer) { return !answer.isNear; });
    return Boolean(hasCard || found.asksForLists || found.isAlike || found.isRecorded);
  }

  function headingOfHits(text) {
    return hits.length ? [make("h2", "", null, text)] : [];
  }

  function offersOf(found, isAll) {
    return found.offers.length ? [drawing.offersOf(found.offers, onOfferedCard, isAll)] : [];
  }

  function placeTelephone(isFirst) {
    if (!whom) return;
    whom.firstElementChild.textContent = isFirst ? words.whom : whomTitle;
    (isFirst ? count : more).after(whom);
  }

  // Says that there is no answer and whom to call. Everything else follows under a heading that calls it related.
  // Pages that match English words come before the telephone.
  function decline(found) {
    hits = hits.filter(function (hit) { return hit.isRelated; });
    var related = offersOf(found, true).concat(answersOf(found));
    var hasRelated = related.length > 0 || hits.length > 0;
    count.textContent = hasRelated ? words.inexact : words.unanswered;
    count.className = "search-count note ask";
    placeTelephone(!(found.hasMatches && hasRelated));
    if (hasRelated) put([make("h2", "", null, words.related)].concat(related), list);
    if (!related.length && !found.knowsAllWords && !namedIn(input.value).length) put(listsOfNames(), hasRelated ? more.nextSibling : list);
    // The total of a whole page would be mistaken for the sum that was asked for.
    hits.forEach(function (hit) {
      if (/\d ?(?:万?元|yuan)|¥/.test(hit.note)) hit.note = "";
    });
  }

  // Puts the answer first, unless the reader asks whom to turn to and no card tells her.
  function present(found) {
    var answers = answersOf(found), offers = offersOf(found, false);
    var callsFirst = found.seeksHelp && !found.cards.length;
    placeTelephone(found.seeksHelp || found.asksForLists || found.cards.some(function (answer) { return answer.isNear || answer.isOfCounty; }));
    if (found.cards.length || found.asksForLists) {
      put(answers, callsFirst ? list : count);
      put(offers.concat(headingOfHits(words.also)), list);
    } else if (found.isAlike) {
      put(offers.concat(answers, headingOfHits(words.also)), list);
    } else {
      put(headingOfHits(found.isRecorded ? words.recorded : words.related), list);
      put(offers.concat(answers), more.nextSibling);
    }
  }

  // A village's reply. It declines only when the whole index has been read.
  function reply() {
    var text = input.value.trim(), isReady = ranking && !(needsTraditional(text) && !isTraditional && traditional !== false);
    var found = text && isReady ? (english || ranking).ask(text, cunwuToday(), lists) : { cards: [], offers: [], hits: [], lists: [] };
    if (isReady) addHolder(text, found);
    var cards = found.cards, others = namedIn(text);
    if (others.length) keepAbout(others, found);
    if (ranking && !isReady) loadTraditional().then(reply);
    hits = found.hits.filter(function (hit) { return cards.every(addsTo.bind(null, hit)); });
    hits.forEach(function (hit) {
      if (hit.note && cards.some(function (answer) { return hit.note.includes(answer.sentence); })) hit.note = "";
    });
    shown = 0;
    list.textContent = "";
    drawn.splice(0).forEach(function (element) { element.remove(); });
    document.querySelectorAll("[data-unasked]").forEach(function (element) { element.hidden = Boolean(text); });
    var isOver = Boolean(text) && isReady && !rest && !failed;
    var said = isOver || hits.length ? say(words.count, { count: hits.length + cards.length }) + (rest ? words.going : "") : "";
    count.textContent = !text ? "" : failed ? words.failed : said || words.reading;
    count.className = "search-count" + (isOver ? " sr" : "");
    if (whom) whom.hidden = !isOver && !(text && failed);
    put(others.map(function (village) { return wayTo(village, text); }), count);
    if (isOver && !isAnswered(found)) decline(found);
    else present(found);
    show();
  }

  function put(elements, next) {
    elements.forEach(function (element) { drawn.push(next.parentNode.insertBefore(element, next)); });
  }

  function needsTraditional(text) {
    return (text.match(/[\u3400-\u9fff]/g) || []).some(function (mark) { return !ranking.knows(mark); });
  }

  function marked(text, marks, element) {
    var places = marks.length ? placesOf(text) : [], at = 0;
    marks.slice().sort(function (one, other) { return one[0] - other[0]; }).forEach(function (mark) {
      var start = places[mark[0]], last = places[mark[0] + mark[1] - 1];
      // Not on to the next cell.
      var end = last + String.fromCodePoint(text.codePointAt(last)).length;
      if (start < at) return;
      element.append(text.slice(at, start));
      element.appendChild(document.createElement("mark")).textContent = text.slice(start, end);
      at = end;
    });
    element.append(text.slice(at));
    return element;
  }

  // A row as a phrase: the cells before its fold, those with a sum, and those where the rest of the query was met.
  // Without a fold its first cells lead, and those with a deadline, a yes or a no.
  // Its day loses the year only if that is the year of its record.
  function phraseOf(hit) {
    var cells = hit.line.split("\t").filter(Boolean), folded = cells.indexOf("|");
    var told = fold(cells.slice(0, folded + 1).join()), untold = hit.terms.filter(function (term) { return !ranking.marksIn(told, [term]).length; });
    return cells.filter(function (cell, n) {
      if (/\d ?元|¥/.test(cell) || ranking.marksIn(fold(cell), untold).length) return true;
      return folded >= 0 ? n < folded : !/^[A-Z]+[\d-]+$/.test(cell) && (n < 3 || /(?:限|期|止|[a-z])日? \d{4}-| (?:[Yy]es|[Nn]o)$|^\S+ (?:[是否]|不?能)$/.test(cell));
    }).join(words.comma).replace(/\.00(?=元| [\u4e00-\u9fff])/g, "").replace(/\b(\d{4})-(?:0[1-9]|1[0-2])-\d\d\b/g, function (date, year, at) {
      return !at && year === hit.year ? cunwuFormat.monthDay(date) : cunwuFormat.day(date);
    });
  }

  function show() {
    var until = Math.min(hits.length, shown + (shown || isCounty ? STEP : FEW)), pieces = document.createDocumentFragment();
    for (; shown < until; shown++) {
      var hit = hits[shown], row = pieces.appendChild(document.createElement("li")), link = row.appendChild(document.createElement("a"));
      link.href = hit.url;
      var phrase = isCounty || hit.line === undefined ? hit.line : phraseOf(hit);
      if (!isCounty) hit.marks = ranking.marksIn(fold(phrase === undefined ? hit.title : phrase), hit.terms);
      var box = link.appendChild(document.createElement("span"));
      if (hit.line === undefined) marked(hit.title, hit.marks, box);
      else box.append(hit.title);
      if (hit.note || hit.office) make("small", hit.isReplaced ? "note" : "", box, [hit.office, hit.note].filter(Boolean).join(" · "));
      if (phrase !== undefined) marked(phrase, hit.marks, make("span", "", link));
    }
    list.append(pieces);
    more.hidden = shown >= hits.length;
    more.firstElementChild.textContent = say(words.more, { count: Math.min(STEP, hits.length - shown) });
  }

  function get(name, folder) {
    return fetch((folder === undefined ? form.dataset.index || "" : folder) + name).then(function (answer) {
      if (!answer.ok) throw Object.assign(new Error(name), { isAbsent: answer.status === 404 });
      fetched.push(answer.url);
      return answer.json();
    });
  }

  function unlessAbsent(error) {
    if (!error.isAbsent) throw error;
  }

  // By address the title and the note in this page's language, where the index is in another.
  function loadTold(folder) {
    var told = {};
    return !form.dataset.index ? null : get("titles.json", folder).then(function (found) {
      found.pages.forEach(function (page) { told[page[0]] = [page[1], page[4]]; });
      return told;
    }, unlessAbsent);
  }

  function loadRest(number) {
    return !rest ? undefined : get(number + ".json").then(function (part) {
      ranking.add(part, "../");
      rest = part.more;
      reply();
      return loadRest(number + 1);
    });
  }

  // A file of the English index. Of an office, whose address is given, only the first is read.
  function loadEnglish(number, office) {
    var base = office ? "../../" + office : "../";
    return get("en-" + number + ".json", base + "search/").then(function (part) {
      english.add(part, base, office && part.name);
      return !office && part.more && loadEnglish(number + 1);
    }, function (error) { failed = failed || !error.isAbsent; });
  }

  // The township's and the county's own records are searched too, as far as their first file goes.
  function loadOffice(office) {
    return Promise.all([get("../../" + office + "search/0.json"), loadTold("../../" + office + "search/"), english && loadEnglish(0, office)]).then(function (got) {
      return [got[0], "../../" + office, got[0].name, got[1]];
    // The village's own records still answer.
    }, function (error) { failed = failed || !error.isAbsent; });
  }

  // Of the county's answers a village has those about its standards.
  function loadStandards(part) {
    var office = (part.offices || []).slice(-1)[0], base = "../" + office;
    return !office ? [] : get("answers.json", "../" + base + "search/").then(function (answers) {
      return answers.filter(function (answer) { return answer.standard; }).map(function (answer) {
        (answer.lines || []).forEach(function (line) { line[3] = line[3] && base + line[3]; });
        return Object.assign(answer, { url: base + answer.url, isOfCounty: true });
      });
    }, function () { return []; });
  }

  // What only the township's page knows: which villages were late, and which corrected a record.
  function loadTownship(part) {
    return !part.township ? [] : get("answers.json", "../" + part.township + "search/").catch(function () { return []; });
  }

  // All names at once, so that no request tells which one was asked about.
  function loadNeighbours() {
    return get("../../search/neighbours.json").then(function (found) {
      neighbours = found.map(function (one) { return { slug: one[0], name: one[1], folded: fold(one[1]) }; });
      neighbours.sort(function (one, other) { return other.folded.length - one.folded.length || one.folded.localeCompare(other.folded); });
      if (ranking) reply();
    }, function (error) { failed = failed || !error.isAbsent; });
  }

  function loadVillage() {
    var own = get("0.json"), names = loadNeighbours();
    var isSimplified = !/Hant/.test(document.documentElement.lang);
    var scripts = [loadScript(script.dataset.question), loadScript(script.dataset.ranking), loadScript(script.dataset.cards), script.dataset.totals && loadScript(script.dataset.totals), script.dataset.meaning && loadScript(script.dataset.meaning), isSimplified || loadTraditional()];
    if (script.dataset.kinds) scripts.push(loadScript(script.dataset.kinds));
    if (isEnglish) scripts.push(loadScript(script.dataset.stems), loadScript(script.dataset.passages), loadScript(script.dataset.english));
    return Promise.all([get("../../search/words.json"), own, loadTold(""), get("answers.json", "").catch(unlessAbsent), own.then(loadStandards), own.then(loadTownship)].concat(scripts)).then(function (got) {
      ownName = got[1].name;
      drawing = cunwuCards(words, say, make);
      ranking = cunwuRanking(got[0], got[1].name, plain, self.cunwuTotals && cunwuTotals(got[0], say));
      ranking.add(got[1], "../", "", got[2]);
      // An entry on unclassified money has its figures under the key "neutral".
      var answers = [].concat.apply([], (got[3] || []).map(function (answer) { return answer.neutral || answer; }));
      answers = answers.concat(got[4], got[5]);
      postAnswers = answers.filter(function (answer) { return answer.holders; });
      ranking.addAnswers(answers, cunwuToday());
      english = isEnglish && ranking.reader && cunwuEnglish(got[0].english || got[0].alike, ownName, words.place, answers, ranking);
      // The first answer waits neither for the offices' records nor for older rows.
      rest = got[1].more + 1;
      reply();
      return Promise.all((got[1].offices || []).map(loadOffice).concat(names, english && loadEnglish(0)));
    }).then(function (offices) {
      offices.filter(Boolean).forEach(function (office) { ranking.add.apply(null, office); });
      rest -= 1;
      reply();
      return loadRest(1);
    // So that it is at hand without network.
    }).then(loadTraditional);
  }

  function loadCounty() {
    return Promise.all([county || loadScript(script.dataset.county), loadTraditional()]).then(function () {
      county = county || cunwuCounty(form, count, words, say, fold, get, function (found) {
        hits = found;
        shown = 0;
        list.textContent = "";
        show();
      }, hashOf);
      return county.load();
    });
  }

  function loadScript(address) {
    return new Promise(function (done, fail) {
      var element = make("script", "", document.head);
      element.onload = function () { done(fetched.push(element.src)); };
      element.onerror = fail;
      element.src = address;
    });
  }

  function loadTraditional() {
    traditional = traditional || loadScript(script.dataset.traditional).then(function () {
      var table = window.cunwuTraditional, marks = Array.from(table[1]);
      Array.from(table[0]).forEach(function (mark, n) { simple.set(mark, marks[n]); });
      foldedMarks.clear();
      isTraditional = new RegExp("[" + table[0] + "]", "g");
    // Without the table simplified characters are still found.
    }).catch(function () { traditional = false; });
    return traditional;
  }

  function load() {
    if (loading) return;
    failed = false;
    loading = (isCounty ? loadCounty() : loadVillage()).catch(function () {
      // The next key tries again.
      loading = null;
      rest = 0;
      failed = true;
      find();
    });
  }

  function hashOf(question) {
    var text = question.replace(/[\ud800-\udbff][\udc00-\udfff]|[\ud800-\udfff]/g, function (mark) { return mark.length > 1 ? mark : ""; });
    return text ? "#q=" + encodeURIComponent(text) : "";
  }

  function remember() {
    history.replaceState(null, "", location.pathname + hashOf(input.value.trim()));
  }

  input.addEventListener("focus", load);
  function typed(event) {
    load();
    // Half a syllable is no question.
    if (event.isComposing && !isCounty) return;
    find();
    remember();
  }
  input.addEventListener("input", typed);
  input.addEventListener("compositionend", typed);
  if (where) where.addEventListener("change", function () {
    load();
    loading.then(function () { return county && county.loadChosen(); });
  });
  form.addEventListener("submit", function (event) {
    event.preventDefault();
    load();
    find();
    // Lets the phone's keyboard go.
    input.blur();
  });
  more.firstElementChild.addEventListener("click", function () {
    var first = shown;
    show();
    list.children[first].firstElementChild.focus();
  });
  function begin() {
    var text = new URLSearchParams(/^#q=/.test(location.hash) ? location.hash.slice(1) : location.search).get("q");
    if (!text) return;
    input.value = text;
    remember();
    load();
    find();
  }
  window.addEventListener("hashchange", begin);
  // On a first visit the service worker comes too late to see what was loaded, and to keep it.
  if (navigator.serviceWorker) navigator.serviceWorker.addEventListener("controllerchange", function () {
    Promise.resolve(loading).then(function () { fetched.concat(script.src).forEach(function (url) { fetch(url).catch(function () {}); }); });
  });
  begin();
})();
