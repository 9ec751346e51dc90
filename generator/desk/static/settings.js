// Adds an empty row. Without scripts, each list has one.
document.querySelectorAll("[data-add-row]").forEach(function (button) {
  button.addEventListener("click", function () {
    var last = button.parentNode.previousElementSibling, row = last.cloneNode(true);
    row.querySelectorAll("input, select").forEach(function (box) { box.value = ""; });
    last.after(row);
    row.querySelector("input").focus();
  });
});
