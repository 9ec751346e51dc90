// Finds villages by name and their pages by title. The county's search page loads it on first use, and lists the hits.
self.cunwuCounty = function (form, count, words, say, fold, get, onHits, hashOf) {
  "use strict";
  var READING = "reading", MUCH = 1000, input = form.querySelector("input"), where = form.querySelector("select");
  var pages = [], villages = [], shards = [], rest = 0, failed = false, hits = [];
  // Of a county whose names stand in files by letter.
  var readings = null, common = "", townships = [], letters = {};
  // What an English page prints for the name of a place.
  var latin = {};
  // The endings of names that only say what kind of place it is, such as 村 and "Village".
  var kinds = [];

  // A day as a reader writes it, and as tables do.
  function spellings(folded) {
    var found = [folded];
    var day = /^(?:(\d{4})年)?(\d{1,2})月(\d{1,2})[日号]?$/.exec(folded);
    if (day) found.push((day[1] ? day[1] : "") + "-" + day[2].padStart(2, "0") + "-" + day[3].padStart(2, "0"));
    var iso = /^(?:(\d{4})-)?(\d{1,2})-(\d{1,2})$/.exec(folded);
    if (iso) found.push((iso[1] ? iso[1] + "年" : "") + Number(iso[2]) + "月" + Number(iso[3]) + "日");
    return found;
  }

  // Where `wanted` stands in `text`: 1200 is no part of 11200 or 12000, but of 1200.00.
  function placeOf(text, wanted) {
    var isNumber = /^\d+(\.\d+)?$/.test(wanted), from = 0, at;
    while ((at = text.indexOf(wanted, from)) >= 0) {
      if (!isNumber) return at;
      var before = text.charAt(at - 1), after = text.slice(at + wanted.length);
      var isWhole = !/[\d.]/.test(before) && (wanted.indexOf(".") < 0 ? !/^\d/.test(after) : !/^0*[1-9]/.test(after));
      if (isWhole) return at;
      from = at + 1;
    }
    return -1;
  }

  // With `isApart` two characters are a word: 耕地补贴 finds 耕地地力保护补贴.
  function asked(isApart) {
    var text = input.value.trim(), whole = fold(text);
    var parts = isApart ? whole.match(/..?/g) : text.split(/\s+/).map(fold).filter(Boolean);
    return { text: text, whole: spellings(whole), parts: parts.length > 1 ? parts.map(spellings) : [], latin: /^[a-z]+$/.test(whole) ? whole : "" };
  }

  // The pieces of `folded` that answer the query, [] when none does.
  function answers(query, folded) {
    for (var spelling of query.whole) {
      var at = placeOf(folded, spelling);
      if (at >= 0) return [[at, spelling.length]];
    }
    if (!query.parts.length) return [];
    var found = [];
    for (var part of query.parts) {
      var met = part.filter(function (word) { return placeOf(folded, word) >= 0; })[0];
      if (!met) return [];
      found.push([placeOf(folded, met), met.length]);
    }
    return found;
  }

  // Whether letters spell the name from its n-th character: whole syllables, initials, or both mixed.
  function isSpelled(syllables, n, letters) {
    if (!letters) return true;
    return n < syllables.length && syllables[n].some(function (reading) {
      for (var size = Math.min(reading.length, letters.length); size > 0; size--) {
        if (letters.startsWith(reading.slice(0, size)) && isSpelled(syllables, n + 1, letters.slice(size))) return true;
      }
      return false;
    });
  }

  function spelledAt(village, letters) {
    for (var n = 0; n < village.syllables.length; n++) if (isSpelled(village.syllables, n, letters)) return n;
    return -1;
  }

  // The Latin words and the other characters of a text, folded, with what was typed for each.
  function unitsOf(text) {
    var units = text.match(/[A-Za-z\u00c0-\u024f\d]+\s*|[^]\s*/g) || [];
    return units.map(function (unit) { return { typed: unit, folded: fold(unit) }; });
  }

  // What is left of `units` without the whole words that spell `name`; null if there are none.
  function without(name, units) {
    for (var from = 0; name && from < units.length; from++) {
      var spelt = "", to = from;
      while (to < units.length && spelt.length < name.length && name.startsWith(spelt)) spelt += units[to++].folded;
      if (spelt === name) return units.slice(0, from).concat(units.slice(to));
    }
    return null;
  }

  // Which village was late or made corrections is told by each township's page.
  function punctuality(query) {
    var units = unitsOf(query.text);
    var isAsked = where && words.lateWords.split(/[、,]/).some(function (word) { return without(fold(word), units); });
    var options = Array.from(isAsked ? where.options : []).filter(function (option) { return option.value && (!where.value || option.selected); });
    return options.map(function (option) {
      return { url: say(words.lateUrl, { folder: option.value }), title: option.text + words.colon + words.late };
    });
  }

  // A village's name in the forms that people type, the longest first.
  function formsOf(village) {
    var kind = kinds.find(function (ending) { return village.folded.endsWith(ending); }) || "";
    var size = village.folded.length - kind.length, short = size > 1 ? village.folded.slice(0, size) : village.folded;
    var pinyin = village.syllables.map(function (readings) { return readings[0]; });
    return [village.folded, short, pinyin.join(""), pinyin.slice(0, short.length).join(""), fold(latin[village.name] || "")];
  }

  // The villages that a query names among other words. Each leads to the village, and to its own search for those words.
  function namedAmongWords(query, candidates) {
    var units = unitsOf(query.text), named = [];
    candidates.forEach(function (village) {
      var forms = formsOf(village), form = forms.find(function (name) { return without(name, units); });
      if (form) named.push({ village: village, form: form });
    });
    return [].concat.apply([], named.filter(function (own) {
      return !named.some(function (other) { return other.form !== own.form && other.form.includes(own.form); });
    }).map(function (own) {
      var village = own.village, name = latin[village.name] || village.name, others = without(own.form, units);
      kinds.concat(fold(village.where), fold(latin[village.where] || "")).forEach(function (word) { others = without(word, others) || others; });
      var question = others.map(function (unit) { return unit.typed; }).join("").trim();
      var hits = [{ url: village.url, title: name, note: latin[village.where] || village.where }];
      if (question.length > 1) hits.push({ url: village.url + "search/" + hashOf(question), title: say(words.askThere, { other: name }) });
      return hits;
    }));
  }

  function find(isApart) {
    var query = asked(isApart), names = [], titles = [];
    if (!query.text) return finish(query, []);
    var candidates = (readings ? namesFor(query) : villages).filter(function (village) {
      return !where || !where.value || (latin[village.where] || village.where) === where.selectedOptions[0].text;
    });
    candidates.forEach(function (village) {
      var township = latin[village.where] || village.where, name = latin[village.name] || village.name;
      var at = query.latin ? spelledAt(village, query.latin) : -1, found = answers(query, village.folded);
      if (found.length || at >= 0) names.push({ rank: found.length ? found[0][0] : at, url: village.url, title: name, note: township });
    });
    names.sort(function (one, other) { return one.rank - other.rank; });
    pages.forEach(function (page) {
      if (where && where.value && page.where !== where.value) return;
      var found = answers(query, page.folded);
      if (found.length || page.other && answers(query, page.other).length) titles.push({ url: page.url, title: page.title });
    });
    var all = names.concat(isApart ? [] : punctuality(query), titles);
    if (!all.length && !isApart && /^[\u4e00-\u9fff]{4,}$/.test(query.whole[0])) return find(true);
    var named = names.length ? [] : namedAmongWords(query, candidates);
    // A single hit is a village with nothing to ask it, which was meant rather than a title.
    finish(query, named.length === 1 ? named.concat(all) : all.concat(named));
  }

  function finish(query, found) {
    onHits(hits = found);
    tell(query);
  }

  function tell(query) {
    var text = "", letter = readings && letterOf(query);
    if (query.text && !failed && !pages.length && !villages.length && !readings) text = words.reading;
    else if (query.text && letter && letters[letter] === READING) text = words.reading;
    else if (query.text && readings && !letter && !hits.length) text = say(words.common, { query: query.text });
    else if (query.text) {
      text = hits.length ? say(words.count, { count: hits.length }) : rest ? words.reading : say(words.none, { query: query.text });
      if (rest && hits.length) text += words.going;
    }
    if (failed) text += words.failed;
    count.textContent = text;
  }

  function villageOf(slug, name, spelling, where) {
    return { url: "../" + slug + "/", name: name, folded: fold(name), where: where, syllables: spelling.split(" ").map(function (syllable) { return syllable.split("/"); }) };
  }

  // The letter whose file holds every name that the query may mean: "" where it says nothing that tells names apart.
  function letterOf(query) {
    if (query.latin) return query.latin.charAt(0);
    // A township's name before the village's says nothing about the village's letter.
    var name = townships.reduce(function (text, township) { return text.replace(fold(township[1]), "") || text; }, query.whole[0] || "");
    var folded = Array.from(name), telling = folded.filter(function (mark) { return common.indexOf(mark) < 0; })[0];
    if (!telling) return folded.length > 1 ? "other" : "";
    // No name has it.
    if (!readings[telling]) return "none";
    return /^[a-z]/.test(readings[telling]) ? readings[telling].charAt(0) : "other";
  }

  function namesFor(query) {
    var letter = letterOf(query);
    if (letters[letter] === null) {
      letters[letter] = READING;
      get("names-" + letter + ".json").then(function (found) {
        letters[letter] = found.map(function (one) {
          var spelling = Array.from(one[1].replace(/\s/g, "")).map(function (mark) { return readings[mark]; }).join(" ");
          return villageOf(one[0], one[1], spelling, one[2] < 0 ? "" : townships[one[2]][1]);
        });
        failed = false;
        find();
      }).catch(function () {
        // The next key tries again.
        letters[letter] = null;
        failed = true;
        tell(asked());
      });
    }
    return Array.isArray(letters[letter]) ? letters[letter] : [];
  }

  function loadVillages() {
    return get("villages.json").then(function (found) {
      villages = (found.villages || []).map(function (village) { return villageOf.apply(null, village); });
      readings = found.readings || null;
      common = found.common || "";
      kinds = (found.kinds || []).map(fold);
      townships = found.townships || [];
      (found.letters || []).forEach(function (letter) { letters[letter] = null; });
      for (var mark in readings) readings[fold(mark)] = readings[mark];
      shards = found.shards;
      latin = found.latin || {};
      find();
      return form.dataset.index ? get("villages.json", "").then(function (own) {
        shards = own.shards;
        latin = own.latin || {};
        find();
      }) : undefined;
    }).then(function () {
      var weight = shards.reduce(function (sum, shard) { return sum + shard[2]; }, 0);
      // A big county's titles only township by township, or when asked for.
      if (weight <= 100) return loadShards(shards);
      if (weight > MUCH) { // no phone is to load this
        where.parentNode.appendChild(document.createElement("small")).textContent = words.choose;
        return undefined;
      }
      var button = where.parentNode.appendChild(document.createElement("button"));
      button.type = "button";
      button.className = "btn";
      button.textContent = say(words.county, { count: shards.length, size: weight });
      button.addEventListener("click", function () { button.remove(); loadShards(shards); });
      return undefined;
    });
  }

  function loadShards(wanted) {
    var next = wanted.filter(function (shard) { return !shard.loaded; });
    rest = next.length;
    if (!rest) return find();
    tell(asked());
    next[0].loaded = true;
    return get(next[0][1], "").then(function (found) {
      found.forEach(function (village) {
        village[2].forEach(function (page) {
          var title = (village[3] || village[1]) + words.colon + page[1], other = fold(village[1] + (page[2] || page[1]));
          pages.push({ url: "../" + village[0] + "/" + page[0], title: title, folded: fold(title), other: other, where: next[0][0] });
        });
      });
      find();
      return loadShards(wanted);
    }, function (error) {
      next[0].loaded = false;
      throw error;
    });
  }

  function load() {
    failed = false;
    return loadVillages().catch(function (error) {
      rest = 0;
      failed = true;
      pages = [];
      throw error;
    });
  }

  function loadChosen() {
    return loadShards(shards.filter(function (shard) { return !where.value || shard[0] === where.value; }));
  }

  return { find: find, load: load, loadChosen: loadChosen };
};
