"""The portal's tutorial for clerks: six steps through the web app.

The screenshots show the desk in Chinese, so the English page has only the text.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path

from generator.core.config.settings import Settings
from generator.core.language import N_, _, translate_message
from generator.core.language.languages import ENGLISH
from generator.core.values.site import File, Page
from generator.render.parts.page_language import is_english_page
from generator.render.renderer import Renderer

# No item can have this address: names of items have no hyphen.
HOW = "dictionary/how-to/"
_FOLDER = Path(__file__).parents[1] / "pictures"
# The screenshots are taken at twice their displayed size, for phone screens (scripts/desk_pictures.py).
_SCALE = 2
# Each step has a title, instructions, a picture and the picture's alternative text.
_STEPS = (
    (
        N_("Open the desk and upload your table"),
        N_(
            "Open the invitation from the county administrator and set the passphrase that you will use "
            "to sign in. Drag your usual Excel, WPS or CSV file into the box on the home page; "
            "there is no need to reformat it. This step only checks the file and does not publish anything."
        ),
        "1-put-in.png",
        N_(
            "The desk's home page: "
            "drag a spreadsheet into the box or choose a file, and it is checked immediately"
        ),
    ),
    (
        N_("Fix the red cells and check the amounts"),
        N_(
            "The desk shows the totals beside your table and asks one question at a time. Red cells are "
            "errors: fix them and press “Save and check again”. If the table's own total "
            "or balance matches, the desk shows that it was checked. If the table has neither, "
            "the desk asks for the passbook balance or the total on the payment slip. You can continue "
            "without it, and the desk shows “Not verified”. Your original file is not changed."
        ),
        "2-mend.png",
        N_(
            "The table has one red cell, where an income amount is written in words; "
            "it can be corrected in place"
        ),
    ),
    (
        N_("Attach receipts (skip if none)"),
        N_(
            "Press “Attach receipt” and choose the entry. "
            "Take a photo or choose an image or PDF, add a short description, and press "
            "“Preview and attach”. On the next page, black out any numbers, faces and signatures, "
            "then tick the box and attach the receipt. Location data is removed from photos automatically."
        ),
        "3-receipt.png",
        N_(
            "A photo of a receipt is shown below the entry “2026-10-09 canal repair 1200.00”, "
            "with options to remove it or attach another"
        ),
    ),
    (
        N_("Preview the published page"),
        N_(
            "The frame shows the page as villagers will see it on their phones; for now only you can see it. "
            "If a figure or the description is wrong, go back and change it."
        ),
        "4-preview.png",
        N_(
            "A phone-sized preview of Qingshi village's public finance page for October 2026, "
            "with the submission form below it"
        ),
    ),
    (
        N_("Submit"),
        N_(
            "Press “Submit”, then copy the message on the page and send it to the reviewer. "
            "You can leave the posting dates and place blank if they have not been decided. "
            "If you are replacing published content, give a reason for the correction; villagers will see it."
        ),
        "5-hand-in.png",
        N_(
            "The submission form, showing “accounts clerk” as the preparer, "
            "posting from 6 to 20 November on the villagers' committee notice board, and a “Submit” button"
        ),
    ),
    (
        N_("Someone else reviews it before it is published"),
        N_(
            "The reviewer (for example, the supervisory committee) checks the totals, "
            "the original table and the receipts on a phone. They enter their own passphrase "
            "and press “Approve”, or return the table with a reason. The preparer "
            "and the reviewer must have different roles. Once the table is on the website, the desk shows "
            "“Published” and offers a message for the WeChat group and a notice to print."
        ),
        "6-review.png",
        N_(
            "The review page: check the totals, entries, original table and receipts, enter your passphrase, "
            "and press “Approve”"
        ),
    ),
)


def how_page(renderer: Renderer, section: str) -> Page:
    """Return the page, to be marked in the menu as part of ``section``."""
    title = _("How to submit records")
    steps = [
        {
            "title": translate_message(step),
            "text": translate_message(text),
            "picture": f"{HOW}{name}",
            "seen": translate_message(alt_text),
            "size": _size(_content(name)),
        }
        for step, text, name, alt_text in _STEPS
    ]
    content = renderer.content(
        "how.html.j2", HOW, title=title, steps=steps, has_pictures=not is_english_page()
    )
    return Page(
        HOW,
        title,
        _("For accounts clerks: from a table to a published page in six steps"),
        content,
        section=section,
    )


def site_pictures(settings: Settings) -> tuple[File, ...]:
    """Return the pictures that a county's site needs: none if its only edition is English."""
    return () if settings.languages == (ENGLISH,) else how_pictures()


def how_pictures() -> tuple[File, ...]:
    """Return the pictures of the page, each published once."""
    return tuple(File(f"{HOW}{name}", _content(name)) for _step, _text, name, _seen in _STEPS)


@cache
def _content(name: str) -> bytes:
    return (_FOLDER / name).read_bytes()


def _size(content: bytes) -> tuple[int, int]:
    """Return the displayed width and height of a PNG in CSS pixels, from its IHDR chunk."""
    # A PNG has its width at byte 16, and its height at byte 20.
    width, height = (int.from_bytes(content[offset : offset + 4], "big") for offset in (16, 20))
    return width // _SCALE, height // _SCALE
