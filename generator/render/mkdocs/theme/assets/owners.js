// Lets one owner's money govern a monthly statement, and links to and from its filtered views. bill.js loads this
// script when a reader or the address makes a choice. It passes "listEntries", which lists the entries of an owner's
// section, or of all owners for null, that match an optional selector.
window.cunwuOwners = function (listEntries) {
  "use strict";
  var _ = window.cunwuFormat.translate;
  // The section of the owner whose money is shown, or null for all owners.
  var owner = null;
  // Links to other periods name the chosen owner, whose anchor may have another number there.
  var CARRIED = "#owner=", carried = "";
  var absence = document.createElement("p");
  absence.className = "note fix";
  absence.textContent = _("The owner that you chose has no separate figures in this period. All books are shown.");
  var kindLink = document.createElement("a");
  kindLink.className = "btn kind-link";
  kindLink.textContent = _("See this category by month and year");

  function each(selector, act) {
    document.querySelectorAll(selector).forEach(act);
  }

  // Each owner gets a copy of the card with the bars, unless a single bar would repeat the owner's sum.
  function addOwnerBars(card) {
    var byOwner = JSON.parse(card.dataset.bars);
    delete card.dataset.bars;
    Object.keys(byOwner).forEach(function (anchor) {
      if (byOwner[anchor].length < 2) return;
      var copy = card.cloneNode(true), list = copy.querySelector(".rows");
      copy.removeAttribute("id");
      copy.dataset.of = anchor;
      copy.classList.add("off");
      list.textContent = "";
      byOwner[anchor].forEach(function (bar) { list.append(ownerBar.apply(null, bar)); });
      card.after(copy);
    });
  }

  function ownerBar(key, label, percent, figure) {
    var bar = document.querySelector('#went [data-only=".k' + key + '"]').cloneNode(true);
    bar.querySelector(".t").textContent = label;
    bar.querySelector("b").textContent = figure;
    bar.querySelector("rect").setAttribute("width", percent + "%");
    return bar;
  }

  function chooseOwner(section, selector) {
    owner = section;
    var choice = owner ? owner.id : "owners";
    each("[data-of]", function (part) { part.classList.toggle("off", part.dataset.of.split(" ").indexOf(choice) < 0); });
    each(".owner", function (other) {
      other.classList.toggle("chosen", other === owner);
      other.classList.toggle("passed", other !== owner); // even if the address still names it
    });
    each(".owners a", function (link) {
      link.setAttribute("aria-current", link.getAttribute("href") === "#" + choice || link.dataset.in === choice);
    });
    each("[data-whole]", function (part) { part.classList.toggle("beyond", Boolean(owner)); });
    each(".month-jumps", function (jumps) {
      Array.from(jumps.children).forEach(function (link) { link.hidden = Boolean(owner) && !cardOf(link); });
      jumps.hidden = !jumps.querySelector("a:not([hidden])");
    });
    carried = owner && "key" in owner.dataset ? CARRIED + encodeURIComponent(owner.dataset.key) : "";
    absence.remove();
    listEntries(owner, selector);
  }

  function cardOf(jump) {
    return document.querySelector('[data-card="' + jump.hash + '"]:not(.off)');
  }

  // A period that lacks the owner shows the total, and passes the choice on to the next period.
  function chooseCarried() {
    var section = Array.from(document.querySelectorAll(".owner")).find(function (one) {
      return CARRIED + encodeURIComponent(one.dataset.key) === location.hash;
    });
    chooseOwner(section || null);
    if (section) return location.replace("#" + section.id);
    carried = location.hash;
    document.querySelector(".statement-sums [data-answer]").append(absence);
  }

  // The address may name a row while an owner is chosen, or still name an owner who no longer is.
  function placeOnScreen() {
    if (owner) return "#" + owner.id;
    return document.querySelector(".owner:target") ? "" : location.hash;
  }

  function followAddress() {
    if (location.hash.indexOf(CARRIED) === 0) return chooseCarried();
    var section = document.querySelector(".owner:target");
    if (section || (owner || carried) && /^(#owners)?$/.test(location.hash)) chooseOwner(section);
    if (section || location.hash === "#owners") scrollTo(0, 0);
  }

  // Restores the filter and the owner that the address names. Returns the row that was open, if it names one too.
  function restoreView(bill) {
    var view = /^#only=(\w+),([\w-]*),?(.*)/.exec(location.hash), selector = "";
    if (!view) return null;
    each("[data-only]", function (button) {
      if (/\w+/.exec(button.dataset.only)[0] === view[1]) selector = button.dataset.only;
    });
    chooseOwner(document.querySelector('.owner[id="' + view[2] + '"]'), selector);
    bill.scrollIntoView();
    var row = Array.from(bill.querySelectorAll("tr[id]")).find(function (one) { return one.id === view[3]; });
    if (row) row.querySelectorAll("details:not([open]) > summary").forEach(function (summary) { summary.click(); });
    return row;
  }

  // While the rows of one category are selected, a link after their count leads to that category's page.
  // That page adds up all books, so it is not offered for one owner.
  function offerKind(count) {
    var bar = document.querySelector(':not(.off) > * > [data-kind][aria-pressed="true"]');
    if (!bar || owner) return kindLink.remove();
    kindLink.href = bar.href || bar.dataset.kind;
    count.after(kindLink);
  }

  each("[data-bars]", addOwnerBars);
  // A jump keeps the address, which names the chosen owner.
  each(".month-jumps a", function (jump) {
    jump.addEventListener("click", function (event) {
      if (!owner) return;
      event.preventDefault();
      cardOf(jump).tabIndex = -1;
      cardOf(jump).focus({ preventScroll: true });
      cardOf(jump).scrollIntoView();
    });
  });
  // The list of months is drawn later, so its links get the choice when they are used.
  ["click", "auxclick", "contextmenu"].forEach(function (use) {
    document.addEventListener(use, function (event) {
      var link = event.target.closest("a[rel=prev], a[rel=next], .periods a");
      if (link) link.href = link.href.split("#")[0] + carried;
      var language = event.target.closest(".cw-tongues a");
      if (language) language.href = language.href.split("#")[0] + placeOnScreen();
    }, true);
  });
  return { choose: chooseOwner, followAddress: followAddress, restoreView: restoreView, offerKind: offerKind };
};
