// Remembers a household's shares, ages and land on this phone, and shows their payments on the home page.
// Only the typed numbers are stored. Amounts are calculated from the published rates on every visit.
(function () {
  "use strict";
  var box = document.querySelector("[data-household]");
  var calculator = window.cunwuCalculator;
  if (!box || !calculator) return;
  var words = box.dataset;
  var status = box.querySelector("[role=status]");
  var forgetButton = box.querySelector("[data-forget]");
  var all = calculator.all;
  var add = calculator.add;
  // A payment stays on the home page for a week after its first day, like the coming dates.
  var WEEK = 7 * 864e5;

  function fullYearsSince(day) {
    var today = cunwuToday();
    var years = today.slice(0, 4) - day.slice(0, 4);
    return Math.max(0, today.slice(5) < day.slice(5) ? years - 1 : years);
  }

  // Returns the stored entries, with ages brought up to date. Refused or damaged storage has no entries.
  function load() {
    try {
      var stored = JSON.parse(localStorage.getItem(words.household));
      return stored.entries.map(function (entry) {
        var years = entry.kind === "age" ? fullYearsSince(stored.day) : 0;
        return Object.assign(entry, { number: String(Number(entry.number) + years) });
      });
    } catch (unreadable) {
      return [];
    }
  }

  // Returns whether the browser accepted the change.
  function store(entries) {
    try {
      if (entries.length) localStorage.setItem(words.household, JSON.stringify({ day: cunwuToday(), entries: entries }));
      else localStorage.removeItem(words.household);
      return true;
    } catch (refused) {
      return false;
    }
  }

  // Returns the entries typed for a card, or else for the same payer's card of one other year.
  // An entry whose scheme or group the card lacks is left out, so that no rate is guessed.
  function entriesFor(card, entries) {
    var series = entries.filter(function (entry) { return entry.series === card.dataset.series; });
    var source = series.find(function (entry) { return entry.card === card.id; }) || series[0];
    return series.filter(function (entry) { return entry.card === source.card && choiceOf(card, entry); });
  }

  function choiceOf(card, entry) {
    return calculator.choicesOf(card).find(function (choice) { return choice.name === entry.choice; });
  }

  // The calculator's page

  function billLines() {
    return all(document, "[data-bill] .typed");
  }

  function remember() {
    // Saving now would drop the invalid line, so take the reader to that line and its error message.
    var invalid = billLines().find(function (line) { return line.isInvalid; });
    if (invalid) {
      status.textContent = invalid.querySelector("[role=status]").textContent;
      invalid.querySelector("input").focus();
      return;
    }
    var typed = billLines().map(function (line) { return line.entry; }).filter(Boolean);
    var stored = load();
    // Entries survive while their rates are being corrected or the county's page cannot be loaded.
    var offered = billLines().map(function (line) { return line.card.dataset.series; });
    var others = stored.filter(function (entry) { return offered.indexOf(entry.series) < 0; });
    if (!typed.length && others.length === stored.length) status.textContent = words.empty;
    else if (!store(typed.concat(others))) status.textContent = words.refused;
    else status.textContent = load().length ? words.saved : words.forgotten;
    forgetButton.hidden = !load().length;
  }

  function restore() {
    var entries = load();
    billLines().forEach(function (line) {
      if (line.querySelector("input").value) return;
      entriesFor(line.card, entries).forEach(function (entry, index) {
        if (index) line = line.another();
        line.fill(entry.number, entry.choice);
      });
    });
    forgetButton.hidden = !entries.length;
    box.hidden = !billLines().length && !entries.length;
  }

  function startCalculator() {
    box.querySelector("[data-remember]").onclick = remember;
    forgetButton.onclick = function () {
      if (!store([])) return;
      billLines().forEach(function (line) { line.fill(""); });
      forgetButton.hidden = true;
      status.textContent = words.forgotten;
    };
    // The status is about the numbers as they were when a button was pressed.
    document.querySelector("[data-bill]").addEventListener("input", function () { status.textContent = ""; });
    calculator.ready.then(restore);
  }

  // The home page. Its card has none of the attributes that points.js shares or reads aloud.

  function fetchCards() {
    var address = box.querySelector("a").href;
    return calculator.fetchPage(address).then(function (page) {
      var cards = all(page, "[data-typed]");
      var county = page.querySelector("[data-county] a");
      if (!county) return cards;
      return calculator.fetchPage(new URL(county.getAttribute("href"), address)).then(function (countyPage) {
        return cards.concat(all(countyPage, "[data-typed]"));
      }, function () { return cards; });
    });
  }

  // Returns nothing unless exactly one rate applies and pays something.
  function paymentOf(card, entry) {
    var choice = choiceOf(card, entry);
    var total = calculator.calculate(card.dataset, choice, entry.number, document.createElement("div"));
    if (!total || total.text === "0") return;
    var rate = total.rate;
    var figure = rate.yields.replace("{total}", total.text);
    var working = (rate.ages ? words.age : rate.sum).replace("{number}", entry.number);
    return {
      day: card.dataset.from,
      title: choice.title || card.querySelector("h2").textContent,
      figure: rate.ages ? figure : card.dataset.about.replace("{figure}", figure),
      when: rate.paid,
      basis: [working, rate.limit || rate.who].filter(Boolean).join(" · ")
    };
  }

  // Payments with a date come first. A time that is written in words is quoted, never interpreted.
  function paymentsOf(cards, entries) {
    var payments = [];
    cards.forEach(function (card) {
      var isOver = Date.parse(card.dataset.from) + WEEK < Date.parse(cunwuToday());
      if (isOver || card.querySelector(".held")) return;
      entriesFor(card, entries).forEach(function (entry) {
        var payment = paymentOf(card, entry);
        if (payment) payments.push(payment);
      });
    });
    var dated = payments.filter(function (payment) { return payment.day; });
    dated.sort(function (one, other) { return one.day.localeCompare(other.day); });
    return dated.concat(payments.filter(function (payment) { return !payment.day; }));
  }

  function drawPayment(parent, payment) {
    var line = add(parent, "p", payment.title);
    add(line, "b", payment.figure);
    if (payment.when) add(line, "span", payment.when);
    add(line, "small", payment.basis);
  }

  function drawPayments(payments) {
    status.textContent = payments.length ? "" : words.none;
    payments.forEach(function (payment) { drawPayment(status, payment); });
    announce(payments[0]);
  }

  // The folded card names the next payment. A custom template may have no place for it.
  function announce(payment) {
    var next = box.querySelector("[data-next]");
    if (next) next.textContent = payment ? " · " + payment.title + " " + payment.figure : "";
  }

  function showHome() {
    status.textContent = "";
    announce();
    box.hidden = !load().length;
    if (box.hidden) return;
    fetchCards().then(function (cards) {
      drawPayments(paymentsOf(cards, load()));
    }, function () {
      status.textContent = words.offline;
    });
  }

  function startHome() {
    forgetButton.onclick = function () {
      store([]);
      showHome();
    };
    window.addEventListener("pageshow", function (event) {
      if (event.persisted) showHome();
    });
    var styles = Object.assign(document.createElement("link"), { rel: "stylesheet", href: words.styles });
    styles.onload = styles.onerror = showHome;
    document.head.append(styles);
  }

  if (box.querySelector("[data-remember]")) startCalculator();
  else startHome();
})();
