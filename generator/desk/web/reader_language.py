"""The language in which each person reads the desk.

Every request computes with lazy messages, which are Chinese text that keeps its template. Caches, drafts and
commits are therefore the same for all readers. A text is translated only on its way to the browser.

Code that runs under ``in_user_language`` must therefore not store or cache its result.
"""

from __future__ import annotations

from contextlib import AbstractContextManager, ExitStack
from dataclasses import replace
from datetime import timedelta

import flask
from flask import Blueprint, Flask, abort, g, redirect, request
from werkzeug.wrappers import Response

from generator.core.config.translations import load_user_language
from generator.core.language import use_language
from generator.core.language.languages import ENGLISH, SOURCE, Language
from generator.core.language.translate import for_user, reader_reads, user_language
from generator.desk.web.app_context import current_context
from generator.desk.web.form_input import local_target
from generator.render.parts.place_names import latin_name, place_name

# This cookie is separate from the session, so that the choice applies before signing in and after signing
# out.
_COOKIE = "cunwu-language"
_KEPT_FOR = timedelta(days=365)
# Each language is offered under its own name, which is never translated.
_NAMES = {SOURCE: "中文", "zh-Hant": "繁體", ENGLISH: "English"}

languages = Blueprint("languages", __name__)


def add_languages(app: Flask) -> None:
    """Let the application answer each request in its reader's language. Call it before adding other hooks."""
    app.before_request(_enter_language)
    app.teardown_request(_leave_language)
    app.context_processor(language_globals)
    app.register_blueprint(languages)


def flash(message: str) -> None:
    """Show ``message`` on the reader's next page. The session's cookie cannot keep a message's template."""
    flask.flash(for_user(message))


@languages.get("/language/<code>")
def choose(code: str) -> Response:
    """Remember a language in this browser, and return to the page on which it was chosen."""
    if code not in offered_codes():
        abort(404)
    page = (request.referrer or "").removeprefix(request.host_url.removesuffix("/"))
    response = redirect(local_target(request.args.get("next") or page))
    response.set_cookie(
        _COOKIE, code, max_age=_KEPT_FOR, secure=request.is_secure, httponly=True, samesite="Lax"
    )
    return response


def _county_code() -> str:
    return current_context().counties.last().config.settings.language or SOURCE


def offered_codes() -> list[str]:
    """Return the codes of the languages in which the desk can be read."""
    return list(dict.fromkeys((SOURCE, ENGLISH, _county_code())))


def reader_code() -> str:
    """Return the code of the language that this browser has chosen, or else the county's."""
    code = request.cookies.get(_COOKIE, "")
    return code if code in offered_codes() else _county_code()


def reading_in(code: str) -> AbstractContextManager[object]:
    """Return a context within which texts are translated for a reader of the language ``code``."""
    language = None
    if code != SOURCE:
        language = _with_places(load_user_language(current_context().root, code, _county_code()))
    return reader_reads(language)


def _enter_language() -> None:
    reading = reading_in(reader_code())
    g.language_scope = ExitStack()
    g.language_scope.enter_context(reading)


def _with_places(language: Language) -> Language:
    """Return ``language`` with the names that its pages give to the county and its places."""
    snapshot = current_context().counties.last()
    county_name = snapshot.config.settings.county_name
    with use_language(language):
        places = {county_name: latin_name(county_name)}
        places |= {township.name: place_name(township) for township in snapshot.county.townships}
        places |= {village.name: place_name(village) for village in snapshot.county.villages}
    return replace(language, places=places)


def _leave_language(_error: BaseException | None) -> None:
    if scope := g.pop("language_scope", None):
        scope.close()


def language_globals() -> dict[str, object]:
    """Return the variables by which a page names its language and offers the others."""
    language = user_language()
    current = language.code if language else SOURCE
    others = [code for code in offered_codes() if code != current]
    return {
        "page_language": language.code if language else "zh-CN",
        "other_languages": {code: _NAMES[code] for code in others},
    }
