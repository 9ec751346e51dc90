// Works out what the published standards yield. What is typed stays on the page, and money is never a float.
(function () {
  "use strict";
  var DIGITS = "零一二三四五六七八九", PLACES = { "十": 10, "百": 100, "千": 1000 };
  var UNITS = { shares: /(份|股|口人?|[个個]?人)$/, age: /周?[岁歲]$/, area: /[亩畝]地?$/, whole: /$/ }, OLDEST = 130;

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
    var whole = text.slice(0, end - 2).replace(/^0+(?=\d)/, "").replace(/\B(?=(\d{3})+$)/g, ",");
    return { text: (whole + "." + text.slice(end - 2, end)).replace(/\.00$/, ""), isExact: /^(50*)?$/.test(text.slice(end)) };
  }

  function say(status, figure, words, condition) {
    var line = status.appendChild(document.createElement("p"));
    if (condition) line.textContent = condition.filter(Boolean).join(" · ") + " ";
    if (figure) line.appendChild(document.createElement("b")).textContent = figure;
    line.appendChild(document.createTextNode(words.filter(Boolean).join(" · ")));
  }

  function holds(rate, number) {
    var ages = (rate.dataset.ages || "-").split("-");
    return Number(number) >= Number(ages[0]) && (!ages[1] || Number(number) <= Number(ages[1]));
  }

  function calculate(card, typed) {
    var status = card.querySelector("[role=status]"), number = numberOf(typed, card.dataset.typed);
    status.textContent = "";
    if (!number) return typed.trim() && say(status, "", [card.dataset.wrong]);
    if (/[口人]/.test(typed)) return say(status, "", [card.dataset.persons]); // persons are not shares
    all(card, "[data-scheme]").forEach(function (scheme) {
      var rates = all(scheme, "[data-rate]").filter(function (rate) { return holds(rate, number); });
      var name = scheme.dataset.scheme, outside = scheme.dataset.outside, several = scheme.dataset.several;
      if (!rates.length && outside) say(status, "", [name, outside.replace("{number}", number)]);
      if (rates.length > 1 && several) say(status, "", [name, several.replace("{count}", rates.length)]);
      rates.forEach(function (rate) {
        var data = rate.dataset, total = times(number, data.rate), figure = data.yields.replace("{total}", total.text);
        if (!total.isExact && !data.ages) figure = card.dataset.about.replace("{figure}", figure);
        var working = data.sum.replace("{number}", number), only = card.dataset["if"];
        if (data.limit) say(status, figure, [" " + working], [name, data.limit.replace("{number}", number)]);
        else if (only) say(status, figure, [" " + working], [name, data.who, only]); // the number typed does not prove a claim
        else say(status, figure, [name, data.who, working]);
      });
    });
    if (card.dataset.terms) say(status, "", [card.dataset.terms]);
  }

  function offer(within) {
    all(within, "[data-typed]").forEach(function (card) {
      var input = card.querySelector("input");
      input.addEventListener("input", function () { calculate(card, input.value); });
      card.querySelector(".typed").hidden = false;
    });
  }

  // The county's page lies as deep as this one, so its links hold here. If it does not come, the link stays.
  function bring(door) {
    fetch(door.querySelector("a").href).then(function (answer) { return answer.text(); }).then(function (text) {
      var standards = new DOMParser().parseFromString(text, "text/html").querySelector("[data-standards]");
      if (!standards || !standards.children.length) return;
      door.parentNode.replaceChild(standards, door);
      offer(standards);
    }).catch(function () {});
  }

  offer(document);
  all(document, "[data-county]").forEach(bring);
})();
