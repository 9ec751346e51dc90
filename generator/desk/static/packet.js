// Shows how many of the dropped files the desk has read. The form is sent as usual, and works without this.
"use strict";
(function () {
  var POLL_MILLISECONDS = 300;
  var form = document.querySelector("[data-progress]");
  var bar = form.querySelector("progress");
  var label = form.querySelector("[data-zone]");

  function show(progress) {
    if (progress.total) {
      bar.max = progress.total;
      bar.value = progress.done;
      label.textContent = progress.text;
    } else if (bar.hasAttribute("value")) {
      bar.value = bar.max;
      label.textContent = form.dataset.comparing;
      return;
    }
    window.setTimeout(poll, POLL_MILLISECONDS);
  }

  function poll() {
    window.fetch(form.dataset.progress, { credentials: "same-origin" })
      .then(function (response) { return response.json(); })
      // Some browsers refuse requests while a form is being sent. The bar then moves without a count.
      .then(show, function () { bar.removeAttribute("value"); });
  }

  form.addEventListener("submit", function () {
    bar.hidden = false;
    bar.removeAttribute("value");
    label.textContent = form.dataset.sending;
    window.setTimeout(poll, POLL_MILLISECONDS);
  });
}());
