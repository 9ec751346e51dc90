"""The page that says why a request was not carried out."""

from __future__ import annotations

from urllib.parse import urlsplit

from flask import Response, render_template, request

from generator.core.language import N_, translate_message

_PROBLEMS = {
    400: (
        N_("This page was left open too long"),
        N_("Please go back to the home page and try again. Everything you saved is still there."),
    ),
    403: (
        N_("Cannot be opened from here"),
        N_(
            "Open this on the computer where the program is installed, "
            "or scan the QR code shown on that computer with a phone."
        ),
    ),
    404: (
        N_("Page not found"),
        N_("It may have been submitted or discarded already. Go back to the home page and see."),
    ),
    405: (N_("Page not found"), N_("Please go back to the home page and use the buttons.")),
    413: (
        N_("File too large"),
        N_(
            "Up to 32 MB per file and 320 MB in all at a time. "
            "Put them in by turns, or delete pictures from the tables and save again."
        ),
    ),
    507: (
        N_("The disk is full"),
        N_(
            "This step may not have been saved; all that was saved before is there. "
            "Have the technician free up space, then look and do it again."
        ),
    ),
}


def problem_words(status: int) -> tuple[str, str]:
    """Return the usual title and advice for an HTTP status."""
    title, advice = _PROBLEMS.get(
        status, (N_("Something went wrong"), N_("Please go back to the home page and try again."))
    )
    return translate_message(title), translate_message(advice)


def problem_page(status: int, title: str = "", advice: str = "") -> Response:
    """Return the page for an HTTP status, with its usual words unless others are given."""
    default_title, default_advice = problem_words(status)
    texts = {"title": title or default_title, "advice": advice or default_advice}
    back = page_before() if status in (409, 413, 422, 507) else ""
    page = render_template("problem.html.j2", **texts, back=back)
    return Response(page, status, mimetype="text/html")


def page_before() -> str:
    """Return the path of the desk's page from which a form was sent, "" where there is none."""
    referrer = urlsplit(request.referrer or "")
    is_from_desk = referrer.netloc == request.host and request.method == "POST"
    return referrer.path if is_from_desk else ""
