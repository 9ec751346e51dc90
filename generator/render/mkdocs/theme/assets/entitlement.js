// Works out what the published standards yield. What is typed stays on the page, and money is never a float.
(function () {
  "use strict";
  var DIGITS = "零一二三四五六七八九", PLACES = { "十": 10, "百": 100, "千": 1000 };
  var UNITS = { shares: /(份|股|口人?|[个個]?人)$/, age: /周?[岁歲]$/, area: /[亩畝]地?$/, whole: /$/ }, OLDEST = 130;
  var PERSONS = /[口人]/;

  function all(within, selector) {
    return [].slice.call(within.querySelectorAll(selector));
  }

  function digitsOf(text) {
    return text.replace(/./g, function (character) { return DIGITS.indexOf(character); });
  }

  // 八十五, 一百零二, 一百二 as digits; "" for anything else, such as 七八 (seven or eight).
  function spoken(text) {
    var parts = /^(?:([一二三四五六七八九])千)?(零)?(?:([一二三四五六七八九])百)?(零)?(?:([一二三四五六七八九])?(十))?([一二三四五六七八九])?$/.exec(text);
    if (text === "零") return "0";
    if (!parts || !text || /^零|零$|零零/.test(text)) return "";
    function digit(index) { return parts[index] ? DIGITS.indexOf(parts[index]) : 0; }
    var last = digit(7) * (PLACES[text.charAt(text.length - 2)] / 10 || 1);
    return String(digit(1) * 1000 + digit(3) * 100 + (parts[6] ? digit(5) || 1 : 0) * 10 + last);
  }

  // What was typed as a plain decimal, or "" if it is not one number.
  function numberOf(typed, kind) {
    var text = typed.replace(/[！-～]/g, function (wide) { return String.fromCharCode(wide.charCodeAt(0) - 0xfee0); });
    text = text.trim().replace(/[.。]$/, "").replace(/[两兩]/g, "二").replace(/〇/g, "零").replace(/[点點。]/, ".");
    if (kind === "area") text = text.replace(/\.([\d一二三四五六七八九])分/, "分$1"); // 3.5分 is 3分5
    var tenths = kind === "area" && /^(?:([^.]+)[亩畝])?([\d一二三四五六七八九])(分(?:([\d一二三四五六七八九])[厘釐]?|(半))?)?地?$/.exec(text);
    if (tenths && (tenths[1] || tenths[3])) { // 一亩二分五, 3亩5, 八分半: a 分 is a tenth of a 亩, a 厘 a tenth of that
      var mu = numberOf(tenths[1] || "0", "whole"), fen = numberOf(tenths[2], "whole");
      return /^\d+$/.test(mu) ? mu + "." + fen + (tenths[5] ? "5" : numberOf(tenths[4] || "", "whole")) : "";
    }
    var half = /^(.+)半$/.exec(text);
    if (half && !UNITS[kind].test(half[1])) return "";
    text = (half ? half[1] : text).replace(UNITS[kind], "").trim();
    if (text === "半") text = "0.5";
    if (/^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/.test(text)) text = text.replace(/,/g, "");
    var words = /^([^\d.]+)(?:\.([零一二三四五六七八九]+))?$/.exec(text);
    if (words) text = spoken(words[1]) && spoken(words[1]) + (words[2] ? "." + digitsOf(words[2]) : "");
    var parts = /^0*(\d{1,7})(?:\.(\d{1,4}))?$/.exec(text.replace(/^\./, "0.") + (half ? ".5" : ""));
    if (!parts) return "";
    var decimals = (parts[2] || "").replace(/0+$/, "");
    if (kind === "age" && (decimals || Number(parts[1]) > OLDEST)) return "";
    return parts[1] + (decimals ? "." + decimals : "");
  }

  // A number may be followed by one of the card's words for its unit, which are in the page's language.
  function numberOn(card, typed) {
    var parts = /^([\d.,]+)\s*(.*?)\.?$/.exec(typed.trim().toLowerCase());
    var hasUnit = parts && (card.units || "").toLowerCase().split("|").includes(parts[2]);
    return numberOf(hasUnit ? parts[1] : typed, card.typed);
  }

  // Long multiplication, rounded half up to the 分. The digits are held lowest first.
  function times(one, other) {
    var places = 0, digits = [0], carry = 0;
    var factors = [one, other].map(function (text) {
      var parts = text.split("."), decimals = (parts[1] || "") + "0";
      places += decimals.length;
      return (parts[0] + decimals).split("").reverse();
    });
    factors[0].forEach(function (a, i) {
      factors[1].forEach(function (b, j) { digits[i + j] = (digits[i + j] || 0) + a * b; });
    });
    var cut = places - 2;
    if (cut) digits[cut - 1] += 5;
    for (var at = 0; at < digits.length || carry; at++) {
      carry += digits[at] || 0;
      digits[at] = carry % 10;
      carry = (carry - digits[at]) / 10;
    }
    var text = digits.reverse().join(""), end = text.length - cut;
    var whole = text.slice(0, end - 2).replace(/^0+(?=\d)/, "");
    return { text: cunwuFormat.number(whole + "." + text.slice(end - 2, end)), isExact: /^(50*)?$/.test(text.slice(end)) };
  }

  function add(parent, tag, text) {
    var child = parent.appendChild(document.createElement(tag));
    child.textContent = text || "";
    return child;
  }

  function holds(rate, number) {
    var ages = (rate.dataset.ages || "-").split("-");
    return Number(number) >= Number(ages[0]) && (!ages[1] || Number(number) <= Number(ages[1]));
  }

  // What one number may be meant for. It counts once: a field is not a forest as well.
  function choicesOf(card) {
    var isAge = card.dataset.typed === "age";
    return all(card, isAge ? "[data-scheme]" : "[data-rate]").map(function (part) {
      var scheme = part.closest("[data-scheme]"), who = all(scheme, ".rate").length > 1 && part.dataset.who;
      // The heading is in the page's language. `name` is stored on the phone, so it keeps the record's words.
      var heading = scheme.querySelector("h3"), title = heading ? heading.textContent : scheme.dataset.scheme;
      return {
        scheme: scheme.dataset, rates: isAge ? all(part, "[data-rate]") : [part], title: title,
        name: [scheme.dataset.scheme, who].filter(Boolean).join(" · "), label: [title, who].filter(Boolean).join(" · ")
      };
    });
  }

  // Writes one line's result, and returns what it adds to the bill.
  function calculate(card, choice, typed, status) {
    var number = numberOn(card, typed);
    function say(words) { add(status, "p", words); }
    status.textContent = "";
    if (!typed.trim()) return;
    if (!number) return say(card.wrong);
    if (PERSONS.test(typed)) return say(card.persons); // persons are not shares
    if (!choice) return say(card.which);
    var rates = choice.rates.filter(function (rate) { return holds(rate, number); });
    if (!rates.length) return say(choice.label + " · " + choice.scheme.outside);
    if (rates.length > 1) say(choice.scheme.several.replace("{count}", rates.length));
    var totals = rates.map(function (rate) {
      var data = rate.dataset, total = times(data.ages ? data.times || "1" : number, data.rate);
      var figure = data.yields.replace("{total}", total.text), line = add(status, "p", [choice.title, data.limit || data.who].filter(Boolean).join(" · "));
      add(line, "b", total.isExact || data.ages ? figure : card.about.replace("{figure}", figure));
      line.append([data.sum.replace("{number}", number), card.terms].filter(Boolean).join(" · "));
      return { text: total.text, rate: data };
    });
    return totals.length === 1 && totals[0];
  }

  function addUp() {
    var totals = all(bill, ".typed").map(function (line) { return line.total; }).filter(Boolean), sum = bill.querySelector(".big");
    var fen = totals.reduce(function (before, one) { return before + Number(times(one.text.replace(/,/g, ""), "100").text.replace(/,/g, "")); }, 0);
    // A total that omits an unreadable line would be mistaken for the household's whole sum.
    var hasTotal = totals.length > 0 && !all(bill, ".typed").some(function (line) { return line.isInvalid; });
    sum.textContent = hasTotal ? sum.dataset.yields.replace("{total}", times(String(fen), "0.01").text) : "—";
    sum.parentNode.classList.toggle("filled", hasTotal);
  }

  // Returns what my_household.js may store of a line, or nothing if the line is not filled in correctly.
  function entryOf(card, choice, typed) {
    var number = numberOn(card.dataset, typed);
    if (!number || !choice || PERSONS.test(typed)) return;
    return { card: card.id, series: card.dataset.series, kind: card.dataset.typed, choice: choice.name, number: number };
  }

  function ask(card, line) {
    var blank = line.cloneNode(true), input = line.querySelector("input"), choices = choicesOf(card), select, more;
    var isShares = card.dataset.typed === "shares";
    if (isShares ? all(card, ".rate").length > 1 : choices.length > 1) {
      select = add(add(line, "label", card.dataset.which), "select");
      input.parentNode.before(select.parentNode);
      if (isShares) choices.unshift(null); // nobody's group is guessed
      choices.forEach(function (choice) { add(select, "option", choice && choice.label); });
    }
    function update() {
      var choice = choices[select ? select.selectedIndex : 0];
      line.total = calculate(card.dataset, choice, input.value, line.querySelector("[role=status]"));
      line.entry = entryOf(card, choice, input.value);
      line.isInvalid = Boolean(input.value.trim()) && !line.entry;
      if (!line.closest("[data-bill]")) return;
      addUp();
      if (more || isShares || !line.total || blank.parentNode) return;
      more = add(add(line, "div"), "button", card.dataset.more || "+");
      more.className = "btn";
      more.parentNode.className = "btns";
      more.onclick = function () { line.another().querySelector("select, input").focus(); };
    }
    line.another = function () {
      if (more) more.parentNode.remove();
      line.after(blank);
      ask(card, blank);
      return blank;
    };
    line.fill = function (number, choiceName) {
      var index = choices.findIndex(function (choice) { return choice && choice.name === choiceName; });
      if (select) select.selectedIndex = Math.max(index, 0);
      input.value = number;
      update();
    };
    line.card = card;
    line.oninput = line.onchange = update;
    line.hidden = false;
  }

  // A standard that is outdated or changed is calculated beside its warning, outside the bill.
  function offer(within) {
    all(within, "[data-typed]").forEach(function (card) {
      var line = card.querySelector(".typed");
      ask(card, line);
      if (!bill || card.querySelector(".held")) return;
      line.prepend(card.querySelector("h2").cloneNode(true));
      bill.firstElementChild.append(line);
      bill.hidden = false;
    });
  }

  function fetchPage(address) {
    return fetch(address).then(function (answer) {
      if (!answer.ok) throw new Error(answer.statusText);
      return answer.text();
    }).then(function (text) { return new DOMParser().parseFromString(text, "text/html"); });
  }

  // If the county's page does not come, the link to it stays.
  function bring(door, show) {
    return fetchPage(door.querySelector("a").href).then(function (page) {
      var standards = page.querySelector("[data-standards]");
      if (standards && standards.children.length) show(door, standards);
    }).catch(function () {});
  }

  // The county's page lies as deep as this one, so its links hold here.
  function showAll(door, standards) {
    door.replaceWith(standards);
    offer(standards);
    showEstimate();
  }

  // The note that a result is an estimate belongs only on a page that calculates one.
  function showEstimate() {
    all(document, "[data-estimate]").forEach(function (note) {
      note.textContent = note.textContent || note.dataset.estimate;
      note.hidden = !document.querySelector("[data-typed]");
    });
  }

  // The page head gives these rates already. The county's own wording may add a condition, so it stays in a fold.
  function foldRates(card, selector) {
    if (!card.dataset.conditions) return;
    all(card, "[data-scheme]").forEach(function (scheme) {
      var rates = all(scheme, selector);
      if (!rates.length) return;
      var fold = add(scheme, "details");
      add(fold, "summary", card.dataset.conditions);
      rates.forEach(function (rate) { fold.append(rate); });
    });
  }

  // Beneath a list: the terms of its scheme in its year. A rate above is named by its ages if only one band has it.
  function showScheme(door, standards) {
    all(standards, '[data-year="' + door.dataset.year + '"] [data-scheme]').forEach(function (scheme) {
      if (scheme.dataset.scheme === door.dataset.standardsOf && !scheme.parentNode.querySelector(".held")) door.lastChild.before(scheme);
    });
    all(document, ".rates dd, .payout dd").forEach(function (figure) {
      var same = all(door, "[data-band]").filter(function (rate) { return rate.dataset.per === figure.textContent; });
      if (same.length === 1) figure.previousSibling.textContent = same[0].dataset.band;
    });
    if (document.querySelector(".rates dd")) foldRates(door, ".rate");
  }

  // Moves a rate's figure to the page head. Who qualifies stays with the terms, unless the label says it all.
  function moveFigure(rate, figures) {
    var line = rate.querySelector(".head");
    var figure = line.removeChild(line.querySelector("b"));
    var entry = add(figures, "div");
    add(entry, "dt", rate.dataset.limit || rate.dataset.band || line.textContent);
    var value = add(entry, "dd");
    value.className = "gold";
    (rate.dataset.per || figure.textContent).split(/([-−¥]*\d[\d,.]*)/).forEach(function (text, index) {
      add(value, index % 2 ? "span" : "small", text);
    });
    rate.hidden = !rate.dataset.band && !rate.querySelector(".facts");
  }

  // The rates go to the head, and the terms and their source to a card. Only the calculator stays in place.
  function showCurrentRates(standards) {
    var claim = document.querySelector("[data-claim]");
    var figures = add(document.querySelector(".rates"), "dl");
    figures.className = "figs";
    all(document, "[data-list-rates]").forEach(function (part) { part.remove(); });
    all(standards, ".rate").forEach(function (rate) { moveFigure(rate, figures); });
    all(standards, "[data-scheme], section > .sub").forEach(function (part) { claim.append(part); });
    all(standards, "section:not([data-typed])").forEach(function (card) { card.remove(); });
    all(standards, ".typed").slice(-1).forEach(function (line) { line.after(document.querySelector("[data-estimate]")); });
    foldRates(claim, "[data-band]");
    claim.hidden = false;
  }

  // On a scheme's page: the county's cards for that scheme alone. Current ones replace the rate of its list.
  function showCalculator(door, standards) {
    var names = JSON.parse(door.dataset.calculatorOf.toLowerCase());
    var address = door.querySelector("a").href;
    all(standards, "[data-scheme]").forEach(function (scheme) {
      if (names.indexOf(scheme.dataset.scheme.toLowerCase()) < 0) scheme.remove();
    });
    all(standards, "section").forEach(function (card) {
      if (card.querySelector("[data-scheme]")) card.querySelector("h2").textContent = door.dataset.title;
      else card.remove();
    });
    if (!standards.children.length) return;
    all(standards, "h3").forEach(function (name) { name.remove(); });
    all(standards, "a").forEach(function (link) { link.href = new URL(link.getAttribute("href"), address); });
    showAll(door, standards);
    if (!standards.querySelector(".held")) showCurrentRates(standards);
    showEstimate();
  }

  var bill = document.querySelector("[data-bill]");
  offer(document);
  var ready = Promise.all(all(document, "[data-county]").map(function (door) { return bring(door, showAll); }));
  all(document, "[data-standards-of]").forEach(function (door) { bring(door, showScheme); });
  all(document, "[data-calculator-of]").forEach(function (door) { bring(door, showCalculator); });
  window.cunwuCalculator = { ready: ready, fetchPage: fetchPage, choicesOf: choicesOf, calculate: calculate, all: all, add: add };
})();
