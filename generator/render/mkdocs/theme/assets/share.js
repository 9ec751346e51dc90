// 发到群里: shows a page's points as a picture that a long press sends, and as a text to copy.
(function () {
  "use strict";
  var panel = cunwuPanel, make = panel.make, isOpening = false;

  function _(message) { // what the page's language says instead
    return (window.cunwuWords || {})[message] || message;
  }

  function fileOf(url, name) {
    var bytes = Uint8Array.from(atob(url.split(",")[1]), function (byte) { return byte.charCodeAt(0); });
    return new File([bytes], name, { type: "image/png" });
  }

  function show(points, opener) {
    var inner = panel.open(_("Press and hold the picture to send it"), opener), picture = make("img", "", inner), text = cunwuPoints.text(points);
    var buttons = make("p", "", inner, "cw-panel__buttons"), name = points.title + ".png";
    picture.src = cunwuPicture(points);
    picture.alt = _("A picture of this page's main points; the text is below");
    panel.copying(_("Copy the text"), text, buttons, _("Copied; you can paste it into WeChat."));
    if (!panel.isInApp) { // apps download nothing
      var save = make("a", _("Save the picture"), buttons);
      save.href = picture.src;
      save.download = name;
    }
    if (navigator.share) make("button", _("Share"), buttons).addEventListener("click", function () {
      var files = { files: [fileOf(picture.src, name)] };
      navigator.share(navigator.canShare && navigator.canShare(files) ? files : { text: text }).catch(function () {}); // thought better of it
    });
  }

  window.cunwuShare = function (button) {
    if (isOpening) return;
    isOpening = true;
    cunwuPoints.shared(button).then(function (points) {
      isOpening = false;
      show(points, button);
    });
  };
})();
