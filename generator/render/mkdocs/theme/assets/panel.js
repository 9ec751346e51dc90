// A panel over the page, for the group's picture and for advice, with a button that copies a text.
(function () {
  "use strict";
  var _ = window.cunwuFormat.translate;
  var DOUBLE_TAP = 400; // milliseconds

  function make(tag, text, parent, look) {
    var element = document.createElement(tag);
    element.textContent = text;
    if (look) element.className = look;
    if (tag === "button") element.type = "button";
    return parent.appendChild(element);
  }

  // Returns the element to fill. Closing gives the keyboard back to `opener`.
  // The panel has an entry of its own in the browser's history, so Back closes it and stays on the page.
  function open(title, opener) {
    var panel = make("div", "", document.body, "cw-panel"), inner = make("div", "", panel), top = make("div", "", inner, "cw-panel__top");
    make("h2", title, top).id = "cw-panel-title";
    var button = make("button", _("Close"), top);
    function remove() {
      window.removeEventListener("popstate", remove);
      panel.remove();
      opener.focus();
    }
    function close() {
      remove();
      history.back();
      // An invisible panel takes the second tap of a double tap, which would press whatever is behind the button.
      var shield = make("div", "", document.body, "cw-panel");
      shield.style.opacity = 0;
      setTimeout(function () { shield.remove(); }, DOUBLE_TAP);
    }
    history.pushState(null, "");
    window.addEventListener("popstate", remove);
    panel.tabIndex = -1;
    panel.setAttribute("role", "dialog");
    panel.setAttribute("aria-modal", true);
    panel.setAttribute("aria-labelledby", "cw-panel-title");
    panel.addEventListener("click", function (event) {
      if (event.target === panel || event.target === button) close();
    });
    panel.addEventListener("keydown", function (event) {
      if (event.key === "Escape") close();
      var stops = panel.querySelectorAll("a, button"), last = stops[stops.length - 1];
      if (event.key !== "Tab" || event.target !== (event.shiftKey ? button : last)) return;
      event.preventDefault();
      (event.shiftKey ? last : button).focus();
    });
    button.focus();
    return inner;
  }

  // Browsers inside other apps, and pages without https, copy only what is selected.
  function copying(label, text, buttons, done) {
    var button = make("button", label, buttons), said = make("p", "", buttons.parentNode);
    var shown = make("p", text, buttons.parentNode, "cw-panel__text");
    function selected() {
      getSelection().selectAllChildren(shown);
      said.textContent = document.execCommand("copy") ? done : _("This browser does not allow copying. Press and hold the text below, then choose Copy.");
    }
    said.setAttribute("role", "status");
    button.addEventListener("click", function () {
      if (!navigator.clipboard) return selected();
      navigator.clipboard.writeText(text).then(function () { said.textContent = done; }, selected);
    });
  }

  window.cunwuPanel = {
    make: make, open: open, copying: copying,
    isInApp: /MicroMessenger|; wv\)|\(iP(?!.*Safari)/.test(navigator.userAgent)
  };
})();
