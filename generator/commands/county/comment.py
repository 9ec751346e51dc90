"""cunwu comment: posts or updates the findings of a check as one comment on a merge request."""

from __future__ import annotations

import json
import os
import urllib.error
import urllib.parse
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import click

from generator.check.reports.report_formats import MARKER
from generator.commands.terminal import say, warn
from generator.core.language import N_, WordedError, _
from generator.publish.http_client import http_request

HOSTS = ("github", "gitea", "gitlab")
_SECONDS = 30
# GitHub rejects comments longer than 65,536 characters.
_LENGTH_LIMIT = 65_000
_PER_PAGE = 100
_MOST_PAGES = 50
_LOOPBACK = ("localhost", "127.0.0.1", "::1")
# These variables hold the address of the server that runs the pipeline. Gitea sets GitHub's variable.
_PIPELINE_SERVERS = ("GITHUB_SERVER_URL", "CI_SERVER_URL")
# The authors of comments that are posted with a job's own token, which may not ask for its account's name.
_JOB_ACCOUNTS = ("github-actions[bot]", "gitea-actions")
_Request = Callable[[str, str, Mapping[str, str] | None], Any]


class CommentError(WordedError):
    """The host did not accept the comment; the message never contains the token."""


@dataclass(frozen=True, slots=True)
class MergeRequest:
    """A merge request: its ``host``, the base URL of that host's API, its repository and its number."""

    host: str
    api: str
    repository: str
    number: int

    @property
    def comments(self) -> str:
        """Return the address of the comments below the merge request."""
        if self.host == "gitlab":
            project = urllib.parse.quote(self.repository, safe="")
            return f"{self.api.rstrip('/')}/projects/{project}/merge_requests/{self.number}/notes"
        path = urllib.parse.quote(self.repository)
        return f"{self.api.rstrip('/')}/repos/{path}/issues/{self.number}/comments"

    def comment(self, number: int) -> str:
        """Return the address of one comment, by which it is changed."""
        if self.host == "gitlab":
            return f"{self.comments}/{number}"
        path = urllib.parse.quote(self.repository)
        return f"{self.api.rstrip('/')}/repos/{path}/issues/comments/{number}"


@click.command()
@click.argument("file", type=click.Path(dir_okay=False, path_type=Path))
@click.option(
    "--host",
    required=True,
    type=click.Choice(HOSTS),
    help=N_("The code hosting platform that has the merge request"),
)
@click.option("--api", required=True, help=N_("The platform's API URL, such as https://api.github.com"))
@click.option(
    "--repository",
    required=True,
    help=N_("The repository, as ORGANISATION/NAME; GitLab also accepts the project ID"),
)
@click.option(
    "--number",
    required=True,
    type=click.IntRange(1),
    help=N_("The number of the merge request to comment on"),
)
def comment(file: Path, host: str, api: str, repository: str, number: int) -> None:
    """Post FILE (from cunwu check --format markdown) on a merge request, using CUNWU_TOKEN.

    A failure to post does not fail the pipeline, since the findings are in its log too.
    """
    token = os.environ.get("CUNWU_TOKEN", "")
    if not file.is_file():
        warn(_("No comment was posted: the report {file} does not exist yet").format(file=file))
        return
    text = file.read_text(encoding="utf-8")
    if not text.startswith(MARKER):
        raise click.UsageError(_("{file} was not written by cunwu check --format markdown").format(file=file))
    if not token:
        warn(_("No comment was posted: CUNWU_TOKEN is not set"))
        return
    try:
        was_there = put_comment(MergeRequest(host, api, repository, number), text, token)
    except CommentError as error:
        warn(_("No comment was posted: {problem}").format(problem=error))
        return
    say(_("Comment updated") if was_there else _("Comment written"))


def put_comment(merge_request: MergeRequest, text: str, token: str) -> bool:
    """Post ``text`` on the merge request, replacing our earlier comment; return whether there was one.

    The first line of ``text`` is the marker that identifies the comment. Raises CommentError.
    """
    if len(text) > _LENGTH_LIMIT:
        text = (
            text[:_LENGTH_LIMIT].rpartition("\n")[0]
            + "\n\n"
            + _("More findings are listed in the pipeline log.")
            + "\n"
        )
    request = _api_client(merge_request.host, token)
    number = _earlier_comment(merge_request, text.partition("\n")[0], request)
    if number is None:
        request("POST", merge_request.comments, {"body": text})
        return False
    request(
        "PUT" if merge_request.host == "gitlab" else "PATCH", merge_request.comment(number), {"body": text}
    )
    return True


def _earlier_comment(merge_request: MergeRequest, marker: str, request: _Request) -> int | None:
    """Return the id of our own comment that starts with the marker, or None.

    A person who pastes the report into a comment pastes the marker too, so the author must match as well.
    """
    for entry in _all_comments(merge_request, request):
        if not str(entry.get("body", "")).startswith(marker):
            continue
        author = _account_name(entry.get("author" if merge_request.host == "gitlab" else "user"))
        if author in _our_accounts(merge_request, request):
            return int(entry["id"])
    return None


def _our_accounts(merge_request: MergeRequest, request: _Request) -> tuple[str, ...]:
    """Return the account names under which the token's comments may appear."""
    try:
        name = _account_name(request("GET", f"{merge_request.api.rstrip('/')}/user", None))
    except CommentError:
        return _JOB_ACCOUNTS
    return (name,) if name else _JOB_ACCOUNTS


def _account_name(account: object) -> str:
    """Return the name in an API's description of an account, or "". GitLab's key is "username"."""
    if not isinstance(account, dict):
        return ""
    return str(account.get("login") or account.get("username") or "")


def _all_comments(merge_request: MergeRequest, request: _Request) -> Iterator[dict[str, Any]]:
    """Yield the comments on the merge request, fetching a page at a time."""
    for page in range(1, _MOST_PAGES + 1):
        comments = request(
            "GET", f"{merge_request.comments}?per_page={_PER_PAGE}&limit={_PER_PAGE}&page={page}", None
        )
        if not isinstance(comments, list) or not all(map(_is_comment, comments)):
            raise CommentError(
                _("The response from {host} could not be parsed").format(host=merge_request.host)
            )
        yield from comments
        # Gitea ignores paging and returns all comments every time.
        if len(comments) < _PER_PAGE or merge_request.host == "gitea":
            return


def _is_comment(entry: object) -> bool:
    return isinstance(entry, dict) and isinstance(entry.get("id"), int)


def _may_receive_token(address: str) -> bool:
    """Return whether ``address`` is encrypted, on this machine, or on the server that runs the pipeline.

    A server on an intranet may have no certificate. Its pipeline has already sent it tokens over HTTP in
    order to clone, so refusing to comment there would protect nothing.
    """
    url = urllib.parse.urlsplit(address)
    if url.scheme != "http":
        return url.scheme == "https"
    if url.hostname in _LOOPBACK:
        return True
    for variable in _PIPELINE_SERVERS:
        server = urllib.parse.urlsplit(os.environ.get(variable, ""))
        if (server.scheme, server.netloc) == (url.scheme, url.netloc):
            return True
    return False


def _api_client(host: str, token: str) -> _Request:
    headers = {"Content-Type": "application/json", "Accept": "application/json", "User-Agent": "cunwu"}
    if host == "gitlab":
        headers["PRIVATE-TOKEN"] = token
    else:
        headers["Authorization"] = f"token {token}" if host == "gitea" else f"Bearer {token}"

    def request(method: str, address: str, body: Mapping[str, str] | None) -> Any:
        content = None if body is None else json.dumps(body).encode()
        try:
            if not _may_receive_token(address):
                raise CommentError(_("The API address must begin with https://"))
            # Follow no redirect, which would pass the token on to another host.
            answer = http_request(address, content, headers, method=method, seconds=_SECONDS, follows=False)
            return json.loads(answer.content or b"null")
        except urllib.error.HTTPError as error:
            raise CommentError(_("{host} returned {code}").format(host=host, code=error.code)) from None
        except (OSError, ValueError):
            raise CommentError(
                _("Cannot connect to {host}, or its response could not be parsed").format(host=host)
            ) from None

    return request
