// The search page, which loads its data when the field is first used. A village's page lists what ranking.js finds;
// the county's lists the names and titles that county.js finds.
//
// A "result" has the `url`, `title`, `note` and `text` of a list item, and the prepared `answer` if it is one.
(function () {
  "use strict";
  var script = document.currentScript, form = document.querySelector("[data-search]");
  if (!form) return;
  var FEW = 5, STEP = 50, DAY = 864e5;
  // What is added to the score of each kind of result. An answer loses a little for each year of its age.
  var BONUS = { answer: 0.12, year: -0.04, article: 0.12, page: 0, line: 0, outdated: -0.2, office: -0.15 };
  var input = form.querySelector("input"), where = form.querySelector("select"), words = JSON.parse(form.dataset.words);
  var count = document.querySelector("[data-search-count]"), list = document.querySelector("[data-search-hits]");
  var more = document.querySelector("[data-search-more]"), whom = document.querySelector("[data-search-whom]");
  var whomTitle = whom && whom.firstElementChild.textContent, isCounty = form.dataset.search === "county";
  var county = null, ranking = null, loading = null, isLoaded = false, failed = false, fetched = [script.src];
  var results = [], terms = [], shown = 0, drawn = [], simple = new Map(), traditional = /$^/;

  function say(text, facts) {
    return text.replace(/\{(\w+)\}/g, function (_, name) { return facts[name]; });
  }

  // One spelling for all: half width, small letters, simplified characters and no accents. Pinyin writes ü as v.
  function plain(text) {
    var small = text.normalize("NFKC").toLowerCase().replace(/([ln])ü/g, "$1v");
    var bare = small.replace(/[\u00e0-\u024f\u1e00-\u1eff]/g, function (letter) { return letter.normalize("NFD").charAt(0); });
    return bare.replace(traditional, function (mark) { return simple.get(mark) || ""; });
  }

  function make(tag, look, parent, text) {
    var element = document.createElement(tag);
    if (look) element.className = look;
    if (text) element.textContent = text;
    return parent ? parent.appendChild(element) : element;
  }

  // Drawing

  function marked(text, element) {
    (ranking ? ranking.marksIn(text, terms) : [text]).forEach(function (piece, n) {
      element.append(n % 2 ? make("mark", "", null, piece) : piece);
    });
  }

  // An answer as one text, like Answer.in_short.
  function summaryOf(answer) {
    return [(answer.scope || "") + answer.sentence].concat(answer.details || [], answer.remarks || []).join(" ");
  }

  function showMore() {
    var until = Math.min(results.length, shown + (shown || isCounty ? STEP : FEW));
    results.slice(shown, until).forEach(function (result) {
      var link = make("a", "", make("li", "", list)), head = make("span", "", link);
      var text = result.answer ? summaryOf(result.answer) : result.text;
      link.href = result.url;
      marked(result.title, head);
      if (result.note) make("small", result.isOutdated ? "note" : "", head, result.note);
      if (text) marked(text, make("span", "", link));
    });
    shown = until;
    more.hidden = shown >= results.length;
    more.firstElementChild.textContent = say(words.more, { count: Math.min(STEP, results.length - shown) });
  }

  function showResults(found) {
    results = found;
    shown = 0;
    list.textContent = "";
    showMore();
  }

  function put(element, next) {
    drawn.push(next.parentNode.insertBefore(element, next));
  }

  // What was not found may be a person's name. The index has no names from lists, so this leads to the lists.
  function offerLists() {
    var lists = document.querySelector("[data-lists]");
    if (!lists) return;
    var card = lists.cloneNode(true);
    card.firstElementChild.after(make("p", "sub", null, words.noNames));
    put(card, more.nextSibling);
  }

  // A browser may have kept the totals of a list beyond the end of its display.
  function isCurrent(result) {
    return !(result.answer && result.answer.until < cunwuToday());
  }

  // The best result is a card if it is an answer to the query. If nothing has the query's words, the page says
  // so and gives a phone number, but only when the whole index has been read.
  function reply() {
    var query = input.value.trim(), isOver = Boolean(query) && isLoaded && !failed;
    var found = query && ranking ? ranking.search(query, isCurrent) : { results: [], terms: [] };
    var total = found.results.length, first = found.results[0], isDeclined = isOver && !found.isExact;
    drawn.splice(0).forEach(function (element) { element.remove(); });
    document.querySelectorAll("[data-unasked]").forEach(function (element) { element.hidden = Boolean(query); });
    if (found.isExact && !found.isAside && first.answer) {
      put(cunwuCard(first.answer, first.base, first.place, words, make), count);
      found.results.shift();
      if (total > 1) put(make("h2", "", null, words.also), list);
    }
    if (isDeclined && total) put(make("h2", "", null, words.related), list);
    if (isDeclined && !total) offerLists();
    count.textContent = query && statusOf(total, isDeclined);
    count.className = "search-count" + (isDeclined ? " note ask" : isOver ? " sr" : "");
    if (whom) {
      whom.hidden = !query || !isLoaded && !failed;
      whom.firstElementChild.textContent = isDeclined ? words.whom : whomTitle;
      (isDeclined && !total ? count : more).after(whom);
    }
    terms = found.terms;
    showResults(found.results);
  }

  function statusOf(total, isDeclined) {
    if (failed) return words.failed;
    if (isDeclined) return total ? words.inexact : words.unanswered;
    return total ? say(words.count, { count: total }) + (isLoaded ? "" : words.going) : words.reading;
  }

  function find() {
    if (!isCounty) reply();
    else if (county) county.find();
    else count.textContent = failed ? words.failed : input.value.trim() && words.reading;
  }

  // Indexing. A "source" is the village or an office above it, with the `base` of its addresses and its `place`.

  function addAnswer(source, entry) {
    // An entry on unclassified money has its figures under the key "neutral".
    var answer = entry.neutral ? entry.neutral[0] : entry, lines = answer.lines || [];
    var result = { answer: answer, base: source.base, place: source.place, url: source.base + answer.url, title: answer.asked[0], note: source.office };
    var text = [answer.sentence].concat(answer.when || []);
    var around = lines.map(function (line) { return line.slice(0, 3).join(" "); }).concat(answer.details || [], answer.source);
    var age = Math.max(0, Date.parse(cunwuToday()) - Date.parse(answer.end) || 0) / DAY / 365;
    // The scope is not indexed: a sum of all books names each owner there, and must not be found as that owner's.
    ranking.add(result, answer.asked, text.join(" "), around.join(" "), source.bonus + BONUS.answer + BONUS.year * Math.min(age, 3));
  }

  // A page has its address, title, note and groups of lines. A group has its kind of anchor, first number and lines.
  function addPage(source, page) {
    var known = source.pages.get(page[0]);
    var head = known || { title: page[1], note: [source.office, page[2]].filter(Boolean).join(" · "), isOutdated: source.outdated.includes(page[0]) };
    var url = source.base + page[0], bonus = source.bonus + (head.isOutdated ? BONUS.outdated : 0);
    source.pages.set(page[0], head);
    if (!known) ranking.add(Object.assign({ url: url }, head), [head.title], head.note, "", bonus + BONUS.page);
    page[3].forEach(function (group) {
      group[2].forEach(function (line, n) {
        var cells = line.replace(/\b\d{4}-(?:0[1-9]|1[0-2])-\d\d\b/g, cunwuFormat.day).split("\t").filter(Boolean), isArticle = group[0] === "a";
        var result = Object.assign({ url: url + (group[0] && "#" + group[0] + (group[1] + n + 1)), text: cells.join(words.comma) }, head);
        ranking.add(result, isArticle ? cells.slice(0, 1) : [], result.text, head.title + " " + head.note, bonus + (isArticle ? BONUS.article : BONUS.line));
      });
    });
  }

  function addSource(base, index, answers) {
    var isOffice = base !== "../";
    var source = { base: base, place: index.name, office: isOffice ? index.name : "", bonus: isOffice ? BONUS.office : 0, pages: new Map(), outdated: index.outdated };
    answers.forEach(addAnswer.bind(null, source));
    index.pages.forEach(addPage.bind(null, source));
    return source;
  }

  // Loading

  // A name is in the main language's folder unless `folder` is given.
  function get(name, folder) {
    return fetch((folder === undefined ? form.dataset.index || "" : folder) + name).then(function (response) {
      if (!response.ok) throw Object.assign(new Error(name), { isAbsent: response.status === 404 });
      fetched.push(response.url);
      return response.json();
    });
  }

  function loadScript(name) {
    return new Promise(function (done, fail) {
      var element = make("script", "", document.head);
      element.onload = function () { done(fetched.push(element.src)); };
      element.onerror = fail;
      element.src = script.src.replace(/assets\/[^/]*$/, name);
    });
  }

  // Without this table, simplified characters are still found.
  function loadTraditional() {
    return loadScript("assets/traditional.js").then(function () {
      var marks = Array.from(cunwuTraditional[1]);
      Array.from(cunwuTraditional[0]).forEach(function (mark, n) { simple.set(mark, marks[n]); });
      traditional = new RegExp("[" + cunwuTraditional[0] + "]", "g");
    }, function () {});
  }

  // An office's records are searched as far as its first file goes, and of its answers those about subsidy rates.
  function loadOffice(office) {
    var base = "../../" + office;
    return Promise.all([get("0.json", base + "search/"), get("answers.json", base + "search/")]).then(function (files) {
      return [base, files[0], files[1].filter(function (answer) { return answer.standard; })];
    }, function (error) { failed = failed || !error.isAbsent; });
  }

  function loadRest(source, part, number) {
    reply();
    return part.more && get(number + ".json", "").then(function (next) {
      next.pages.forEach(addPage.bind(null, source));
      return loadRest(source, next, number + 1);
    });
  }

  function loadVillage() {
    var data = [get("../../search/words.json"), get("0.json", ""), get("answers.json", "")];
    var scripts = [loadScript("assets/ranking.js"), loadScript("assets/cards.js"), loadTraditional()];
    return Promise.all(data.concat(scripts)).then(function (files) {
      var monthRange = say(words.months, { first: "\\d+", last: "\\d+", first_name: "[A-Za-z]+", last_name: "[A-Za-z]+" });
      ranking = cunwuRanking(files[0], words.names, monthRange, plain);
      return Promise.all([loadRest(addSource("../", files[1], files[2]), files[1], 1)].concat(files[1].offices.map(loadOffice)));
    }).then(function (loaded) {
      loaded.slice(1).filter(Boolean).forEach(function (office) { addSource.apply(null, office); });
      isLoaded = true;
      reply();
    });
  }

  function loadCounty() {
    function fold(text) { return plain(text).replace(/\s+/g, ""); }
    return Promise.all([county || loadScript("assets/county.js"), loadTraditional()]).then(function () {
      county = county || cunwuCounty(form, count, words, say, fold, get, showResults, hashOf);
      return county.load();
    });
  }

  function load() {
    if (loading) return;
    failed = false;
    loading = (isCounty ? loadCounty() : loadVillage()).catch(function () {
      // The next key tries again.
      loading = null;
      failed = true;
      find();
    });
  }

  // The form

  // Half of a surrogate pair cannot be encoded.
  function hashOf(query) {
    var text = query.replace(/[\ud800-\udfff]/gu, "");
    return text ? "#q=" + encodeURIComponent(text) : "";
  }

  function ask(event) {
    load();
    // An input method has only half a syllable yet.
    if (event.isComposing && !isCounty) return;
    find();
    history.replaceState(null, "", location.pathname + hashOf(input.value.trim()));
  }

  function askFromAddress() {
    var query = new URLSearchParams(/^#q=/.test(location.hash) ? location.hash.slice(1) : location.search).get("q");
    if (!query) return;
    input.value = query;
    ask({});
  }

  input.addEventListener("focus", load);
  input.addEventListener("input", ask);
  input.addEventListener("compositionend", ask);
  if (where) where.addEventListener("change", function () {
    load();
    loading.then(function () { return county && county.loadChosen(); });
  });
  form.addEventListener("submit", function (event) {
    event.preventDefault();
    ask(event);
    // This hides the phone's keyboard.
    input.blur();
  });
  more.firstElementChild.addEventListener("click", function () {
    var first = shown;
    showMore();
    list.children[first].firstElementChild.focus();
  });
  window.addEventListener("hashchange", askFromAddress);
  // On a first visit the service worker starts too late to see what was loaded, so the files are fetched again for it.
  if (navigator.serviceWorker) navigator.serviceWorker.addEventListener("controllerchange", function () {
    Promise.resolve(loading).then(function () { fetched.forEach(function (url) { fetch(url).catch(function () {}); }); });
  });
  askFromAddress();
})();
