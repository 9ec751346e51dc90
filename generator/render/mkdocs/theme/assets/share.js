// 发到群里: offers what the screen shows as a picture that a long press sends, and as a text to copy.
(function () {
  "use strict";
  var _ = window.cunwuFormat.translate;
  var panel = cunwuPanel, make = panel.make, isOpening = false;

  function fileOf(url, name) {
    var bytes = Uint8Array.from(atob(url.split(",")[1]), function (byte) { return byte.charCodeAt(0); });
    return new File([bytes], name, { type: "image/png" });
  }

  function show(message, opener) {
    var inner = panel.open(_("Press and hold the picture to send it"), opener), picture = make("img", "", inner);
    var buttons = make("p", "", inner, "cw-panel__buttons"), name = message.title + ".png";
    picture.src = message.picture;
    picture.alt = _("A picture of this page's main points; the text is below");
    panel.copying(_("Copy the text"), message.text, buttons, _("Copied; you can paste it into WeChat."));
    if (!panel.isInApp) { // apps download nothing
      var save = make("a", _("Save the picture"), buttons);
      save.href = picture.src;
      save.download = name;
    }
    if (navigator.share) make("button", _("Share"), buttons).addEventListener("click", function () {
      var files = { files: [fileOf(picture.src, name)] };
      navigator.share(navigator.canShare && navigator.canShare(files) ? files : { text: message.text }).catch(function () {}); // thought better of it
    });
  }

  window.cunwuShare = function (button) {
    if (isOpening) return;
    isOpening = true;
    cunwuPoints.shared(button).then(function (message) {
      isOpening = false;
      show(message, button);
    });
  };
})();
