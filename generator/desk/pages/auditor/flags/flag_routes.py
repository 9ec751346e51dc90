"""Routes of the worklist: list the flags, ask, remind, answer and close.

The package's docstring defines "flag", "red flag", "step" and "gone". To "note" a step is to write it to the
village's log of questions.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from typing import ParamSpec

from flask import Blueprint, Response, abort, current_app, redirect, render_template, request, url_for
from markupsafe import Markup
from werkzeug.wrappers import Response as AnyResponse

from generator.audit.flags.flag_log import (
    FlagLogError,
    FlagState,
    GoneFlag,
    Step,
    StepKind,
    file_store,
    log_path,
    read_flag_log,
)
from generator.audit.flags.lot_seed import lot_seed
from generator.audit.pages.worklist import Question, Worklist, with_latin_names
from generator.audit.pages.worklist_addresses import Selection
from generator.audit.pages.worklist_pages import SCRIPT, STYLES, WorklistPages, asset_content
from generator.core.config.county_language import county_language
from generator.core.language import _, use_language
from generator.core.language.translate import user_language
from generator.core.values.flag import Flag, short_digest
from generator.core.values.receipt import SHA256, stored_name
from generator.core.values.site import Page
from generator.core.values.village import Village
from generator.desk.accounts.rights import Action
from generator.desk.pages.auditor.flags.answer_files import answer_files
from generator.desk.pages.auditor.flags.desk_addresses import DeskAddresses, VillageAddresses
from generator.desk.pages.auditor.flags.village_questions import (
    asked_worklist,
    gone_for_village,
    is_for_village,
    may_name_others,
    unseen_notice,
)
from generator.desk.pages.views.choices import place_titles
from generator.desk.submission_service import GitRefusedError
from generator.desk.web.app_context import AppContext, current_context
from generator.desk.web.file_responses import stored_response
from generator.desk.web.form_input import BadFormError, text_field
from generator.desk.web.reader_language import flash
from generator.render.renderer import Renderer
from generator.render.templating.built_in_templates import TEMPLATES

flags = Blueprint("flags", __name__)
_LONGEST = 1000
_ASSET_TYPES = {STYLES: "text/css", SCRIPT: "text/javascript"}
_Arguments = ParamSpec("_Arguments")
# What the auditor or the township may do next, the usual step first.
_NEXT_STEPS = {
    FlagState.OPEN: (StepKind.ASK, StepKind.ANSWER, StepKind.CLOSE),
    FlagState.ASKED: (StepKind.REMIND, StepKind.ASK, StepKind.ANSWER, StepKind.CLOSE),
    FlagState.ANSWERED: (StepKind.CLOSE, StepKind.ASK, StepKind.ANSWER),
    FlagState.CLOSED: (StepKind.ASK,),
    FlagState.UNKNOWN: (),
}


@cache
def _renderer() -> Renderer:
    return Renderer(TEMPLATES)


def _worklist(context: AppContext, only: Village | None = None) -> Worklist:
    snapshot = context.whole_county()
    return context.flags.worklist(
        snapshot,
        context.day(snapshot),
        lambda village: context.may(Action.INQUIRE, [village.folder]),
        only=only,
    )


def _named_for_reader(worklist: Worklist) -> Worklist:
    with use_language(user_language()):
        return with_latin_names(worklist)


def _pages(context: AppContext, worklist: Worklist, *, draws_lots: bool = False) -> WorklistPages:
    snapshot = context.whole_county()
    if draws_lots:
        worklist = replace(worklist, seed=lot_seed(snapshot.config, worklist.as_of))
    place = place_titles(context.account.places, snapshot) if context.account else ""
    worklist = _named_for_reader(worklist)
    return WorklistPages(worklist, DeskAddresses(may_close=context.may(Action.CLOSE)), _renderer(), place)


def _drawn(
    draw: Callable[_Arguments, Page], *arguments: _Arguments.args, **options: _Arguments.kwargs
) -> Callable[[], Page]:
    """Return the function that draws a page of the worklist in the language of whoever reads it.

    The cached flags must be fetched beforehand.
    """

    def in_readers_language() -> Page:
        with use_language(user_language()):
            return draw(*arguments, **options)

    return in_readers_language


def _shown(draw: Callable[[], Page], **form: object) -> str:
    def title_and_content() -> tuple[str, Markup]:
        page = draw()
        return page.title, Markup(page.content)  # noqa: S704 (rendered by templates that escape)

    return render_template("flags.html.j2", draw=title_and_content, **form)


def _chosen(name: str, choices: Mapping[str, object]) -> str:
    text = request.args.get(name, "")
    return text if not text or text in choices else abort(404)


def village_named(context: AppContext, name: str) -> Village:
    """Return the village that an address names."""
    return context.whole_county().county.village_named(name) or abort(404)


@flags.get("/flags")
def show() -> str:
    """Return one page of the worklist."""
    context = current_context()
    worklist = _worklist(context)
    selection = Selection(
        _chosen("state", {state.value: state for state in FlagState}),
        _chosen("township", worklist.townships),
        _chosen("rule", worklist.rules),
        request.args.get("page", 1, int),
    )
    pages = _pages(context, worklist, draws_lots=True)
    return _shown(_drawn(pages.listing, selection))


@flags.get("/flags/visits")
def visits() -> str:
    """Return the villages to visit, for printing."""
    context = current_context()
    worklist = _worklist(context)
    township = _chosen("township", worklist.townships)
    pages = _pages(context, worklist, draws_lots=True)
    return _shown(_drawn(pages.visit_sheet, township))


@flags.get("/flags/rules")
def rules() -> str:
    """Return the page of one red flag, or the list of all."""
    context = current_context()
    worklist = _worklist(context)
    return _shown(_drawn(_pages(context, worklist).rule, _chosen("rule", worklist.rules)))


@flags.get("/flags/coverage")
def coverage() -> str:
    """Return what could not be compared."""
    context = current_context()
    return _shown(_drawn(_pages(context, _worklist(context)).coverage, request.args.get("page", 1, int)))


@flags.get("/flags/assets/<file>")
def asset(file: str) -> Response:
    """Return the style sheet or the script that the audit site has too."""
    kind = _ASSET_TYPES.get(file) or abort(404)
    return Response(asset_content(file), mimetype=kind)


@flags.get("/flags/of/<village>")
def of_village(village: str) -> str:
    """Return a village's flags with their rows."""
    context = current_context()
    chosen = village_named(context, village)
    return _shown(_drawn(_pages(context, _worklist(context, chosen)).village, chosen))


@flags.route("/flags/of/<village>/<flag>", methods=["GET", "POST"])
def one(village: str, flag: str) -> AnyResponse | tuple[str, int]:
    """Return a flag with its form, or note any step but its closing."""
    kinds = (StepKind.ASK, StepKind.REMIND, StepKind.ANSWER)
    return _inquire(
        village, flag, next((kind for kind in kinds if kind.name == request.form.get("step")), None)
    )


@flags.post("/flags/of/<village>/<flag>/close")
def close(village: str, flag: str) -> AnyResponse | tuple[str, int]:
    """Close a flag with a reason."""
    return _inquire(village, flag, StepKind.CLOSE)


def _inquire(name: str, flag: str, kind: StepKind | None) -> AnyResponse | tuple[str, int]:
    context = current_context()
    village = village_named(context, name)
    worklist = _worklist(context, village)
    pages = _pages(context, worklist)
    addresses = DeskAddresses()
    listed = (*pages.by_village.get(village.slug, ()), *worklist.gaps.get(village.slug, ()))
    question = next((question for question in listed if question.flag.id == flag), None)
    gone = next(
        (gone_flag for gone_flag in worklist.gone.get(village.slug, ()) if gone_flag.id == flag), None
    )
    kinds: Sequence[StepKind]
    if question is not None:
        page = _drawn(lambda: _pages(context, worklist).question(question))
        kinds = _NEXT_STEPS[question.state]
        version = version_of(question)
        is_hidden = question.names_others
    elif gone is not None:
        page = _drawn(lambda: _pages(context, worklist).gone(village, gone))
        kinds = _NEXT_STEPS[gone.state]
        version = version_of(gone)
        is_hidden = may_name_others(gone, worklist.rules)
    else:
        return _no_longer_asked()
    kinds = [step for step in kinds if step is not StepKind.CLOSE or context.may(Action.CLOSE)]
    unseen = unseen_notice(context, village)
    done = {
        StepKind.ASK: _("Asked. The village sees it on its month board."),
        StepKind.REMIND: _("The reminder is noted."),
        StepKind.ANSWER: _("The answer is noted."),
        StepKind.CLOSE: _("Closed. If these rows change and the rule still asks, it is listed again.")
        if question
        else _("Closed. If it comes back, it opens again."),
    }
    if is_hidden:
        done[StepKind.ASK] = _("Noted. Please tell the village in another way.")
    elif unseen:
        done[StepKind.ASK] = done[StepKind.REMIND] = _("Noted. {notice}").format(notice=unseen)

    is_asked = question is None or bool(question.status.all_steps)

    def note(chosen: StepKind) -> AnyResponse:
        # A first question may be sent without text, as the rule's own wording is then used. Later ones need
        # text.
        if chosen is StepKind.ASK and is_asked and not request.form.get("text", "").strip():
            raise BadFormError(_("Write what you want to ask the village."))
        note_step(context, village, question.flag if question else flag, chosen)
        flash(done[chosen])
        return redirect(addresses.listing(Selection()))

    return step_form(
        partial(_shown, page),
        version,
        kinds,
        kind,
        note,
        action=f"{addresses.village(village.slug)}/{flag}",
        is_hidden=is_hidden,
        unseen=unseen,
        is_gone=question is None,
        is_asked=is_asked,
    )


@flags.route("/questions/<village>/<flag>", methods=["GET", "POST"])
def question(village: str, flag: str) -> AnyResponse | tuple[str, int]:
    """Return a question that was put to a village, or note its answer."""
    context = current_context()
    addresses = VillageAddresses()
    chosen = village_named(context, village)
    worklist = asked_worklist(context, [chosen])
    if worklist is None:
        return _no_longer_asked()
    # The pages cache their words, so each language needs its own.
    pages = partial(WorklistPages, _named_for_reader(worklist), addresses, _renderer())
    visible = filter(is_for_village, worklist.questions)
    asked = next((question for question in visible if question.flag.id == flag), None)
    if asked:
        page = _drawn(lambda: pages().question(asked, is_for_village=True))
        version = version_of(asked)
    elif gone := next(
        (gone_flag for _slug, gone_flag in gone_for_village(worklist) if gone_flag.id == flag), None
    ):
        page = _drawn(lambda: pages().gone(chosen, gone, is_for_village=True))
        version = version_of(gone)
    else:
        return _no_longer_asked()

    def note(kind: StepKind) -> AnyResponse:
        note_step(context, chosen, asked.flag if asked else flag, kind)
        flash(
            _("The answer is sent, and is not published. The auditor will close the question or ask again.")
        )
        return redirect("/")

    kinds = (StepKind.ANSWER,)
    action = url_for("flags.question", village=chosen.slug, flag=flag)
    return step_form(partial(_shown, page), version, kinds, kinds[0], note, action=action, is_village=True)


@flags.get("/flags/files/<village>/<sha256>")
def file(village: str, sha256: str) -> Response:
    """Return a file that came with an answer."""
    context = current_context()
    store = file_store(
        village_named(context, village), context.whole_county().config.settings.private_content
    )
    return stored_response(store, sha256) if SHA256.fullmatch(sha256) else abort(404)


@flags.get("/questions/<village>/files/<sha256>")
def own_file(village: str, sha256: str) -> Response:
    """Return such a file to the village, if it belongs to a question that the village sees."""
    context = current_context()
    worklist = asked_worklist(context, [village_named(context, village)]) or abort(404)
    steps = [step for asked in worklist.questions if is_for_village(asked) for step in asked.status.all_steps]
    steps += (step for _slug, gone in gone_for_village(worklist) for step in gone.steps)
    is_seen = any(sha256 in step.files and step.kind is not StepKind.CLOSE for step in steps)
    return file(village, sha256) if is_seen else abort(404)


def version_of(question: Question | GoneFlag) -> str:
    """Return what a form carries to show that it was filled in for these rows and steps."""
    if isinstance(question, GoneFlag):
        return f"gone-{len(question.steps)}"
    # The village receives this digest too. It is keyed with the desk's secret, so that names cannot be tested
    # against it.
    rows = short_digest(str(current_app.secret_key), question.flag.digest)
    return f"{rows}-{len(question.status.all_steps)}"


def step_form(
    render: Callable[..., str],
    version: str,
    kinds: Sequence[StepKind],
    kind: StepKind | None,
    note: Callable[[StepKind], AnyResponse],
    **facts: object,
) -> AnyResponse | tuple[str, int]:
    """Return a page with its form; a form that is sent is noted, or comes back with its text."""
    problem = ""
    status = 200
    if request.method == "POST":
        sent = request.form.get("version", "")
        # A version is "<digest of the rows>-<number of steps>"; see ``version_of``.
        if sent.partition("-")[0] != version.partition("-")[0]:
            problem = _(
                "Not noted: the rows have just changed. Look at them as they are now and send again; "
                "your text is still below."
            )
            status = 409
        elif sent != version:
            problem = _(
                "Not noted: something new was just said about this. Read it and send again; "
                "your text is still below."
            )
            status = 409
        elif kind is None or kind not in kinds:
            problem = _("Not noted: press one of the buttons below.")
            status = 422
        else:
            try:
                return note(kind)
            except (BadFormError, FlagLogError, GitRefusedError) as refusal:
                problem = _("Not noted: {reason}").format(reason=refusal)
                status = 422
    steps = [step_kind.name for step_kind in kinds]
    page = render(version=version, steps=steps, problem=problem, sent=request.form, longest=_LONGEST, **facts)
    return page, status


def _no_longer_asked() -> tuple[str, int]:
    title = _("This question is not on the list now")
    problem = _("Its rows may have changed, or it was closed. ") + (
        _("What you wrote was not noted.") if request.form else ""
    )
    page = render_template("flags.html.j2", title=title, missing=problem, kept=request.form.get("text", ""))
    return page, 409 if request.form else 404


def note_step(context: AppContext, village: Village, flag: Flag | str, kind: StepKind) -> None:
    """Write one step about a flag, or the id of one that is gone.

    Raises BadFormError, FlagLogError and GitRefusedError.
    """
    snapshot = context.whole_county()
    path = log_path(village, snapshot.config)
    if path is None:
        raise BadFormError(
            _("The county has no place for questions and answers yet. Please tell its technician.")
        )
    lines = [" ".join(line.split()) for line in request.form.get("text", "").splitlines() if line.strip()]
    if sum(map(len, lines)) > _LONGEST:
        raise BadFormError(_("That is too long: at most {limit} characters.").format(limit=_LONGEST))
    with county_language(context.root):
        usual_role = _("village") if kind is StepKind.ANSWER else _("auditor")
    role = context.role_in(request.form) or usual_role
    text = "\n".join(text_field({"text": line}, "text", _LONGEST) for line in lines)
    facts = (kind, context.day(snapshot), role, text)
    step = Step.on(flag, *facts) if isinstance(flag, Flag) else Step.on_gone(flag, *facts)
    if read_flag_log(village, snapshot.config, step.day).repeats_question(step):
        raise BadFormError(_("This question has already been asked, and is waiting for an answer."))
    files = answer_files(context, village)
    named = {stored_name(sha256, suffix): content for sha256, (suffix, content) in files.items()}
    context.office.add_flag_step(path, replace(step, files=tuple(files)), context.clock(), named)
