// Previews one message for a group chat, and draws all pictures before the archive is requested.
"use strict";
(function () {
  var form = document.getElementById("group-messages");
  if (!form) return;
  var choice = form.querySelector("select");
  var picture = form.querySelector("img");
  var text = document.getElementById("group-text");
  var copy = form.querySelector("[data-copy]");
  var copyLabel = copy.textContent;
  var download = form.querySelector("button.btn");
  var downloadLabel = download.textContent;
  var failure = form.querySelector("[role=alert]");

  async function messagesAt(address) {
    var response = await fetch(address);
    if (!response.ok) throw new Error(response.statusText);
    return response.json();
  }

  async function preview() {
    var option = choice.selectedOptions[0];
    picture.hidden = true;
    copy.hidden = true;
    text.textContent = document.body.dataset.busy;
    var messages = await messagesAt(option.dataset.messages);
    if (!option.selected) return; // Another message was chosen in the meantime.
    var message = messages.find(function (one) { return one.page === option.value; });
    text.textContent = message.text;
    picture.src = cunwuPicture(message.points);
    picture.hidden = false;
    copy.textContent = copyLabel;
    copy.hidden = false;
  }

  function pictureFile(message) {
    var binary = atob(cunwuPicture(message.points).split(",")[1]);
    var bytes = Uint8Array.from(binary, function (character) { return character.charCodeAt(0); });
    return new File([bytes], message.picture, { type: "image/png" });
  }

  async function downloadAll() {
    var addresses = new Set(Array.from(choice.options, function (option) { return option.dataset.messages; }));
    var pictures = new DataTransfer();
    download.disabled = true;
    try {
      for (var address of addresses) {
        download.textContent = document.body.dataset.busy + " " + pictures.files.length + " / " + choice.length;
        for (var message of await messagesAt(address)) pictures.items.add(pictureFile(message));
      }
      form.elements.pictures.files = pictures.files;
      form.submit();
    } finally {
      download.textContent = downloadLabel;
      download.disabled = false;
    }
  }

  function run(task) {
    failure.hidden = true;
    task().catch(function () { failure.hidden = false; });
  }

  choice.addEventListener("change", function () { run(preview); });
  form.addEventListener("submit", function (event) {
    event.preventDefault();
    run(downloadAll);
  });
  run(preview);
})();
