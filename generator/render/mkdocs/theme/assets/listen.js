// 听: reads a page's points aloud, a sentence at a time, for phones stop long texts after some seconds.
(function () {
  "use strict";
  var _ = window.cunwuFormat.translate;
  var voice = window.speechSynthesis, language = document.documentElement.lang, panel = cunwuPanel;
  var DIGITS = "零一二三四五六七八九", PATIENCE = 4000, LONGEST = 60;
  var reading = null; // the button, its label, and the utterance: Chromium forgets the end of one that nobody holds

  function digits(text) {
    return text.replace(/\d/g, function (digit) { return DIGITS[digit]; });
  }

  function whole(number) {
    var units = [[1e8, "亿"], [1e4, "万"], [1e3, "千"], [100, "百"], [10, "十"]];
    var unit = units.filter(function (one) { return number >= one[0]; })[0];
    if (!unit) return DIGITS[number];
    var many = Math.floor(number / unit[0]), rest = number % unit[0];
    return (many === 2 && unit[0] > 100 ? "两" : whole(many)) + unit[1] + (rest ? (rest < unit[0] / 10 ? "零" : "") + whole(rest) : "");
  }

  function amount(all, before, sign, figure, fraction, unit) {
    var number = +figure.replace(/,/g, ""), said = whole(number).replace(/^一十/, "十");
    fraction = (fraction || "").replace(/0+$/, "");
    if (unit === "元" && fraction && fraction.length < 3) {
      said = (number ? said + "元" : "") + (+fraction[0] ? DIGITS[fraction[0]] + "角" : number ? "零" : "") + (fraction[1] ? DIGITS[fraction[1]] + "分" : "");
    } else {
      said = (number === 2 && !fraction ? "两" : said) + (fraction ? "点" + digits(fraction) : "") + unit;
    }
    return before + (sign ? "负" : "") + said;
  }

  // Voices stumble over thousands marks, spaces within dates, ranges and telephone numbers.
  function spoken(text) {
    if (!/^zh/.test(language)) return text;
    return text
      .replace(/(\d{4})-(\d\d)-(\d\d)/g, function (all, year, month, day) { return year + "年" + +month + "月" + +day + "日"; })
      .replace(/\b(?:\d{3,4}-\d{7,8}|1\d{10})\b(?! ?[元.])/g, function (phone) { return digits(phone).replace("-", "，").replace(/一/g, "幺"); })
      .replace(/([^\x00-\x7f]) +/g, "$1").replace(/ +([^\x00-\x7f])/g, "$1")
      .replace(/(\d{1,2}):([0-5]\d)\b/g, function (all, hour, minute) { return +hour + "点" + (+minute ? minute + "分" : ""); })
      .replace(/([\d月日点分元])[–—~～](?=\d)/g, "$1到").replace(/(\d)-(?=[\d,.]+[月日点岁元万])/g, "$1到")
      .replace(/元\/(?=[^\x00-\x7f])/g, "元每")
      .replace(/(^|[^\d.,])([-−]?)(\d[\d,]*)(?:\.(\d+))?(万亿|[万亿]|元)/g, amount)
      .replace(/(\d),(?=\d{3})/g, "$1")
      .replace(/(\d{4})(?=年)/g, digits)
      .replace(/[「」“”]|（居）/g, "").replace(/[·（）]/g, "，").replace(/，+([，。；：]|$)/g, "$1");
  }

  function pieces(text) {
    return (spoken(text).replace(/([.;!?]) /g, "$1\n").match(/[^。！？；\n]+[。！？；]?/g) || []).reduce(function (all, sentence) {
      var piece = "";
      (sentence.match(/[^，、]*[，、]?/g) || []).forEach(function (clause) {
        if (piece && (piece + clause).length > LONGEST) { all.push(piece); piece = ""; }
        piece += clause;
      });
      return all.concat(piece);
    }, []);
  }

  function stop() {
    if (!reading) return;
    clearTimeout(reading.timer);
    reading.label.textContent = reading.words;
    reading.button.removeAttribute("data-speaking");
    reading = null;
    voice.cancel();
  }

  function advise(button) {
    stop();
    var inner = panel.open(_("This browser cannot read aloud"), button);
    panel.make("p", panel.isInApp ? _("Tap … at the top right, open the page in the browser, and try again.") : _("This browser did not play any sound. Copy the address and open it in another browser, or install a voice under text-to-speech in the phone's settings."), inner);
    panel.copying(_("Copy the address"), location.href, panel.make("p", "", inner, "cw-panel__buttons"), _("Copied. You can paste it into a browser."));
  }

  // A voice of the phone itself comes first: it needs no network.
  function bestOf(voices) {
    function rank(one) {
      var tag = one.lang.replace(/_/g, "-").replace(/^cmn/, "zh");
      return tag.slice(0, 2) === language.slice(0, 2) ? 1 + 4 * one.localService + 2 * !/HK/.test(tag) + (tag === language) : 0;
    }
    return voices.filter(rank).sort(function (a, b) { return rank(b) - rank(a); })[0];
  }

  window.cunwuListen = function (button) {
    var wasReading = reading && reading.button === button;
    stop();
    if (wasReading) return;
    if (!voice || !window.SpeechSynthesisUtterance) return advise(button);
    var voices = voice.getVoices(), best = bestOf(voices); // some browsers list none until they have spoken
    if (voices.length && !best) return advise(button);
    var texts = [].concat.apply([], cunwuPoints.heard(button).map(pieces)), label = button, hasSounded = false;
    while (label.lastChild) label = label.lastChild;
    var own = reading = { button: button, label: label, words: label.textContent };
    function failed() {
      if (reading === own) (hasSounded ? stop : advise)(button);
    }
    function next() {
      if (reading !== own) return;
      if (!texts.length) return stop();
      var utterance = own.utterance = new SpeechSynthesisUtterance(texts.shift());
      utterance.lang = best ? best.lang.replace(/_/g, "-") : language;
      if (best) utterance.voice = best;
      utterance.rate = .9;
      utterance.onstart = function () { hasSounded = true; clearTimeout(own.timer); };
      utterance.onend = function () { (hasSounded ? next : failed)(); };
      utterance.onerror = failed;
      voice.speak(utterance);
    }
    label.textContent = _("Stop");
    button.setAttribute("data-speaking", "");
    own.timer = setTimeout(failed, PATIENCE); // inside apps on Android nothing happens, not even an error
    next();
  };
  window.addEventListener("pagehide", stop);
  // A new question takes the card away, and its button with it.
  new MutationObserver(function () {
    if (reading && !document.contains(reading.button)) stop();
  }).observe(document.body, { childList: true, subtree: true });
})();
