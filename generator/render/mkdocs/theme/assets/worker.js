// Pages seen once open without network; lists of persons, downloads and receipts are never kept.
"use strict";
var FORM = "1", PAGES = "cunwu-pages-" + FORM, ASSETS = "cunwu-assets-" + FORM;
var SCOPE = new URL("./", self.location).href, OFFLINE = "offline/";
var LANGUAGES = [""].concat(self.cunwuLanguages || []);
var PATIENCE = 4000, DAYS = 30, STAMP = "x-cunwu-kept";
var tidied = null; // once each time that the browser wakes the keeper
// A first visit does not pay for 听 or for other languages: they come when used, or when a later visit wakes the keeper.
var LATER = /^assets\/(panel|points|listen|asking|bill|owners|periods|groups|villages|words)\./, isFirstVisit = false;
var PASSING = /<meta name="robots" content="noindex/;

function pathOf(url) {
  return url.slice(SCOPE.length).split(/[?#]/)[0];
}

function keep(name, url, answer) {
  return answer.blob().then(function (body) {
    var head = { "content-type": answer.headers.get("content-type") || "", [STAMP]: String(Date.now()) };
    return caches.open(name).then(function (cache) { return cache.put(url, new Response(body, { headers: head })); });
  });
}

function forget(url) {
  return caches.open(PAGES).then(function (cache) { return cache.delete(url); });
}

function isOld(answer, days) {
  return Date.now() - Number(answer.headers.get(STAMP)) > days * 864e5;
}

function tidy() {
  return caches.keys().then(function (names) {
    return Promise.all(names.filter(function (name) { return /^cunwu-/.test(name); }).map(function (name) {
      if (name !== PAGES && name !== ASSETS) return caches.delete(name);
      return caches.open(name).then(function (cache) {
        return cache.keys().then(function (requests) {
          return Promise.all(requests.map(function (request) {
            return cache.match(request).then(function (answer) { return isOld(answer, DAYS) && cache.delete(request); });
          }));
        });
      });
    }));
  });
}

// What the network said of a page decides what is kept of it: a page that turned into a list of persons,
// or is gone, is forgotten at once.
function learn(url, answer) {
  if (answer.status === 404 || answer.status === 410) return forget(url);
  if (!answer.ok || answer.redirected || !/text\/html/.test(answer.headers.get("content-type"))) return Promise.resolve();
  return answer.clone().text().then(function (text) {
    return PASSING.test(text) ? forget(url) : keep(PAGES, url, answer);
  });
}

function known(name, url) {
  return caches.open(name).then(function (cache) { return cache.match(url); }).then(function (answer) {
    return answer && !isOld(answer, DAYS) ? answer : undefined;
  });
}

function fromNetwork(event, url, learned) {
  return fetch(event.request).then(function (answer) {
    event.waitUntil(learned(url, answer.clone()));
    return answer;
  });
}

function networkFirst(event, url, learned, otherwise) {
  var answer = fromNetwork(event, url, learned);
  var late = new Promise(function (done) { setTimeout(done, PATIENCE); }).then(function () { return known(PAGES, url); });
  event.waitUntil(answer.catch(function () {}));
  return Promise.race([answer, late.then(function (kept) { return kept || answer; })]).catch(function () {
    return known(PAGES, url).then(function (kept) { return kept || otherwise(); });
  });
}

function cacheFirst(event, url) {
  return known(ASSETS, url).then(function (kept) {
    if (!kept) {
      return fromNetwork(event, url, function (url, answer) {
        return answer.ok ? keep(ASSETS, url, answer) : Promise.resolve();
      });
    }
    if (isOld(kept, DAYS / 4)) event.waitUntil(keep(ASSETS, url, kept.clone())); // in use: it stays
    return kept;
  });
}

function learnData(url, answer) {
  return answer.ok ? keep(PAGES, url, answer) : forget(url);
}

function bring(name, url, options) {
  return fetch(url, options).then(function (answer) {
    if (!answer.ok) throw new Error(url);
    return keep(name, url, answer);
  });
}

function bringMissing(name, url) {
  return known(name, url).then(function (kept) { return kept || bring(name, url); });
}

function bringAssets() {
  return Promise.all(self.cunwuAssets.map(function (path) {
    if (!isFirstVisit || !LATER.test(path)) return bringMissing(ASSETS, SCOPE + path);
    return bring(ASSETS, SCOPE + path, { cache: "only-if-cached", mode: "same-origin" }).catch(function () {});
  }));
}

// The page that says, in the language of the path, that there is no network.
function noticeOf(path) {
  return SCOPE + LANGUAGES.filter(function (folder) { return path.indexOf(folder) === 0; }).pop() + OFFLINE;
}

function toNotice(path) {
  var notices = [path].concat(LANGUAGES).map(noticeOf);
  return Promise.all(notices.map(function (url) { return known(PAGES, url); })).then(function (kept) {
    var url = notices[kept.findIndex(Boolean)];
    return url ? Response.redirect(url + "#from=" + encodeURIComponent(path)) : Response.error();
  });
}

self.addEventListener("install", function (event) {
  isFirstVisit = !self.registration.active;
  event.waitUntil(self.clients.matchAll({ includeUncontrolled: true }).then(function (open) {
    var paths = isFirstVisit ? open.map(function (client) { return pathOf(client.url); }) : LANGUAGES;
    return Promise.all(paths.map(function (path) { return bring(PAGES, noticeOf(path)); }).concat(bringAssets()));
  }).then(function () { return self.skipWaiting(); }));
});

self.addEventListener("activate", function (event) {
  event.waitUntil(tidy().then(function () { return self.clients.claim(); }).then(function () {
    return self.clients.matchAll({ type: "window" });
  }).then(function (open) { // the page that brought the keeper is kept like those that follow
    return Promise.all(open.map(function (client) {
      var url = client.url.split(/[?#]/)[0];
      return fetch(url, { cache: "force-cache" }).then(function (answer) { return learn(url, answer); });
    }));
  }).catch(function () {}));
});

self.addEventListener("fetch", function (event) {
  var request = event.request, url = request.url.split("#")[0], path = pathOf(url);
  if (request.method !== "GET" || url.indexOf(SCOPE) !== 0 || request.headers.has("range")) return;
  if (request.mode === "navigate" && /(^|\/|\.html)$/.test(path)) {
    tidied = tidied || tidy().then(bringAssets).catch(function () {});
    event.waitUntil(tidied.then(function () { return bringMissing(PAGES, noticeOf(path)); }).catch(function () {}));
    event.respondWith(networkFirst(event, url.split("?")[0], learn, function () { return toNotice(path); }));
  } else if (/^assets\/.*\.[0-9a-f]{8}\.\w+$/.test(path)) {
    event.respondWith(cacheFirst(event, url));
  } else if (/(^|\/)search\/[^/]+\.json$/.test(path)) {
    event.respondWith(networkFirst(event, url, learnData, Response.error));
  } else if (/\/entitlement\/$/.test(path)) { // the county's standards, which a village's page brings in
    event.respondWith(networkFirst(event, url, learn, Response.error));
  }
});
