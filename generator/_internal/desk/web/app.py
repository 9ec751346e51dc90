"""Creates the Flask application: its routes, access checks and error pages.

The application is the "desk", on which clerks upload spreadsheets and reviewers approve them.
"""

from __future__ import annotations

import secrets
import traceback
from pathlib import Path
from urllib.parse import urlsplit

from flask import Flask, Response, g, redirect, render_template, request
from flask_wtf.csrf import CSRFError, CSRFProtect  # type: ignore[import-untyped]
from werkzeug.exceptions import HTTPException
from werkzeug.wrappers import Response as AnyResponse

from generator._internal.desk.submissions.submission_service import GitRefusedError
from generator._internal.desk.web.access_control import COOKIE, HEADERS
from generator._internal.desk.web.app_context import NAME, AppContext, current_context
from generator._internal.desk.web.form_input import SIZE_LIMIT, BadFormError
from generator._internal.desk.web.routes.answer_routes import answers
from generator._internal.desk.web.routes.document_routes import document
from generator._internal.desk.web.routes.home_routes import home
from generator._internal.desk.web.routes.nothing_routes import nothing
from generator._internal.desk.web.routes.picture_routes import covers, pictures
from generator._internal.desk.web.routes.preview_routes import preview
from generator._internal.desk.web.routes.published_routes import done
from generator._internal.desk.web.routes.receipt_routes import receipts
from generator._internal.desk.web.routes.review_routes import review
from generator._internal.desk.web.routes.sheet_routes import sheet
from generator._internal.desk.web.routes.submit_routes import submit
from generator._internal.desk.web.uploads import UploadNotFoundError
from generator._internal.messages import N_, _
from generator._internal.model.finding import SetupError

BODY_LIMIT = 10 * SIZE_LIMIT
_PROBLEMS = {
    400: (N_("这一页放得太久了"), N_("请回到首页再来一次。已经保存的内容都在。")),
    403: (N_("不能从这里打开"), N_("请在装有本程序的电脑上打开，或用手机扫那台电脑上显示的二维码。")),
    404: (N_("没有这一页"), N_("可能已经提交或丢弃了。请回到首页看看。")),
    405: (N_("没有这一页"), N_("请回到首页，从按钮进入。")),
    413: (
        N_("文件太大"),
        N_("一个文件不超过 32 MB，一次一共不超过 320 MB。请分几次放，或删去表里的图片再存。"),
    ),
}


def create_app(context: AppContext) -> Flask:
    """Return the application that answers for ``context``."""
    app = Flask(__name__, static_folder="static", template_folder="templates")
    app.config.update(
        SECRET_KEY=_secret(context.home),
        MAX_CONTENT_LENGTH=BODY_LIMIT,
        MAX_FORM_MEMORY_SIZE=8 * 1024 * 1024,
        MAX_FORM_PARTS=20_000,
        SESSION_COOKIE_NAME="cunwu-desk",
        SESSION_COOKIE_SAMESITE="Strict",
        SESSION_COOKIE_HTTPONLY=True,
        WTF_CSRF_TIME_LIMIT=None,
    )
    app.extensions[NAME] = context
    app.jinja_options = {"trim_blocks": True, "lstrip_blocks": True}
    app.jinja_env.autoescape = True  # templates end in .j2, by which Flask would not know them
    app.jinja_env.add_extension("jinja2.ext.i18n")
    app.jinja_env.install_gettext_callables(  # type: ignore[attr-defined]
        _, lambda singular, plural, n: _(singular if n == 1 else plural), newstyle=True
    )
    app.before_request(_check_access)
    CSRFProtect(app)
    app.after_request(_add_security_headers)
    app.context_processor(_template_globals)
    for blueprint in (
        home,
        sheet,
        answers,
        document,
        nothing,
        receipts,
        covers,
        pictures,
        preview,
        submit,
        review,
        done,
    ):
        app.register_blueprint(blueprint)
    _register_error_handlers(app)
    return app


def _secret(folder: Path) -> bytes:
    """Return the key that signs cookies; it survives a restart, so that open forms can still be sent."""
    path = folder / "secret"
    if not path.is_file():
        folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        path.touch(mode=0o600)
        path.write_bytes(secrets.token_bytes(32))
    return path.read_bytes()


def _check_access() -> AnyResponse | None:
    access = current_context().gate
    if not access.knows_host(request.host):
        return _error_page(403)
    if access.is_allowed(request.remote_addr, request.cookies.get(COOKIE, "")):
        return None
    cookie = access.exchange_token(request.args.get("token", ""))
    if cookie is None:
        return _error_page(403)
    # Redirect to take the token out of the URL, so that it is not stored or passed on.
    response = redirect("/")
    response.set_cookie(COOKIE, cookie, httponly=True, samesite="Strict")
    return response


def _add_security_headers(response: Response) -> Response:
    for name, value in HEADERS.items():
        response.headers.setdefault(name, value)
    if request.path.startswith("/static/"):
        response.headers["Cache-Control"] = "no-cache"
    return response


def _template_globals() -> dict[str, object]:
    access = current_context().gate
    return {"is_far": not access.is_local(request.remote_addr), "path": request.path}


def _page_before(status: int) -> str:
    """Return the path of the desk's page from which a refused form was sent, "" where there is none."""
    referrer = urlsplit(request.referrer or "")
    is_from_desk = referrer.netloc == request.host and request.method == "POST" and status in (409, 413, 422)
    return referrer.path if is_from_desk else ""


def _error_page(status: int, title: str = "", advice: str = "") -> Response:
    default_title, default_advice = map(
        _, _PROBLEMS.get(status, (N_("出了问题"), N_("请回到首页再来一次。")))
    )
    texts = {"title": title or default_title, "advice": advice or default_advice}
    page = render_template("problem.html.j2", **texts, back=_page_before(status))
    return Response(page, status, mimetype="text/html")


def _register_error_handlers(app: Flask) -> None:
    def http(error: Exception) -> Response:
        assert isinstance(error, HTTPException)
        return _error_page(error.code or 500)

    def stale_form(_error: Exception) -> Response:
        return _error_page(400)

    def upload_gone(_error: Exception) -> Response:
        return _error_page(404)

    def bad_form(error: Exception) -> Response:
        return _error_page(422, _("请改一下再提交"), str(error))

    def refused(error: Exception) -> Response:
        return _error_page(409, _("没有办成"), str(error))

    def setup_error(error: Exception) -> Response:
        return _error_page(
            503, _("县里的设置有误"), _("{problem}。请告诉县里的技术人员。").format(problem=error)
        )

    def bug(_error: Exception) -> Response:
        g.pop("csrf_token", None)
        print(traceback.format_exc(), flush=True)
        advice = _(
            "程序出了错，已经保存的内容都在。请回到首页再试；还是不行，把黑窗口里的文字拍照发给技术人员。"
        )
        return _error_page(500, _("出了问题"), advice)

    app.register_error_handler(HTTPException, http)
    app.register_error_handler(CSRFError, stale_form)
    app.register_error_handler(UploadNotFoundError, upload_gone)
    app.register_error_handler(BadFormError, bad_form)
    app.register_error_handler(GitRefusedError, refused)
    app.register_error_handler(SetupError, setup_error)
    app.register_error_handler(Exception, bug)
