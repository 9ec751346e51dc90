// Formats money and dates exactly as render/parts/number_text.py does. It is published as part of cunwu.js.
(function () {
  "use strict";
  var words = self.cunwuWords || {};

  function _(message, facts) {
    return (words[message] || message).replace(/\{(\w+)\}/g, function (all, name) { return facts[name]; });
  }

  // Takes a decimal as text, such as "-12480.5", so that no digit is lost.
  function number(decimal) {
    var parts = String(decimal).split("."), decimals = (parts[1] || "").replace(/0+$/, "");
    var whole = parts[0].replace(/\B(?=(\d{3})+$)/g, ",");
    return decimals ? whole + "." + decimals + (decimals[1] ? "" : "0") : whole;
  }

  // A minus goes before a leading currency sign.
  function money(decimal) {
    return _("¥{figure}", { figure: number(decimal) }).replace(/^(\D+)-/, "−$1");
  }

  function dateFacts(isoDate) {
    var parts = isoDate.split("-").map(Number);
    var names = [
      _("January"), _("February"), _("March"), _("April"), _("May"), _("June"),
      _("July"), _("August"), _("September"), _("October"), _("November"), _("December")
    ];
    return { year: parts[0], month: parts[1], day: parts[2], month_name: names[parts[1] - 1] };
  }

  self.cunwuFormat = {
    translate: _,
    number: number,
    money: money,
    day: function (isoDate) { return _("{day} {month_name} {year}", dateFacts(isoDate)); },
    monthDay: function (isoDate) { return _("{day} {month_name}", dateFacts(isoDate)); }
  };
})();
