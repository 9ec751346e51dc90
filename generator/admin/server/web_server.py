"""The configurations of nginx and Caddy: their options, and the headers and rules that both share."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path

from generator.core.language import N_, _
from generator.core.system.text_templates import render_template
from generator.core.values.finding import SetupError
from generator.core.values.village import Village
from generator.publish.releases.last_days import DAYS_SUFFIX, EVENING, PATHS
from generator.publish.serving_rules import (
    LIST_ROBOTS,
    MEDIA_TYPES,
    NO_STORE,
    REVALIDATE,
    TEXT_TYPES,
    caching_rules,
    temporary_pages_pattern,
)
from generator.publish.storage.release_folders import CURRENT, LAST_DAYS

MADE_BY = N_(
    "Written by cunwu server-config. "
    "After a village is renamed or merged, or disclosure items change, regenerate this file and reload"
)
# The style sheet draws some of its icons as data: pictures; nothing else comes from anywhere but here.
POLICY = (
    "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data:; object-src 'none'; "
    "frame-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"
)
HEADERS: Mapping[str, str] = {
    "Content-Security-Policy": POLICY,
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "Referrer-Policy": "same-origin",
    "Permissions-Policy": (
        "accelerometer=(), camera=(), display-capture=(), geolocation=(), gyroscope=(), magnetometer=(), "
        "microphone=(), midi=(), payment=(), usb=()"
    ),
}
# A year, for this name alone: the county's other subdomains must not be forced to use HTTPS.
HSTS = "max-age=31536000"

# Prefix and suffix around a request's path, which name a folder with a file for each day on which the path
# may be served. A path without such a folder shows no persons.
LAST_DAY = (f"/{LAST_DAYS}/{PATHS}", DAYS_SUFFIX)
# The path after a division code: no character that could end a header or leave the site.
REST = r"[A-Za-z0-9_./-]*"

NGINX_PASSWORDS = "/etc/nginx/cunwu-audit.htpasswd"
CADDY_PASSWORDS = "/etc/caddy/cunwu-audit.users"

_TEMPLATES = Path(__file__).with_name("templates")
_HOST = re.compile(r"[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?")
_LISTEN = re.compile(r"((?P<host>[0-9.]+|\[[0-9a-fA-F:]+\]):)?(?P<port>[1-9][0-9]{0,4})")
_SLUG = re.compile(r"[a-z0-9][a-z0-9_-]*")
_UNSAFE = re.compile(r"[\x00-\x1f\x7f\"'`$\\{}]")


@dataclass(frozen=True, slots=True)
class DeskHost:
    """The desk's host ``name``, whose requests of up to ``body_limit`` bytes go to the loopback ``port``.

    ``address`` and ``tls_port`` are listened on, "" for all and the usual one.
    """

    name: str
    port: int
    body_limit: int
    certificate: tuple[Path, Path] | None = None
    address: str = ""
    tls_port: str = ""

    @property
    def too_large_page(self) -> str:
        """Return the page for a request beyond the limit."""
        text = _(
            "At most {size} MB can be uploaded at once. This upload was not taken; earlier ones are kept. "
            "Upload in several parts, or take smaller photographs."
        )
        return notice_page(_("The file is too large"), text.format(size=self.body_limit // 1024**2))

    @property
    def down_page(self) -> str:
        """Return the page for a desk that does not answer."""
        text = _(
            "What was saved is kept. Open the desk again in a minute "
            "and check whether your last step was done; if this goes on, tell the county's technician."
        )
        return notice_page(_("The desk is not answering just now"), text)


@dataclass(frozen=True, slots=True)
class ServerOptions:
    """How one county is served."""

    site: Path  # an absolute folder
    name: str = ""  # the host; "" for whichever is requested
    listen: str = ""  # [address:]port; "" for the usual one
    audit: Path | None = None  # the absolute folder of the audit site, which is behind a password
    passwords: Path | None = None  # the web server's own file of user names and hashes
    certificate: tuple[Path, Path] | None = None  # the certificate and its key, for TLS
    moved: Mapping[str, str] = field(default_factory=dict)  # slugs, by the division codes that lead to them
    lists: tuple[str, ...] = ()  # the items that show persons for some days only
    brotli: bool = False  # whether the web server has the Brotli module
    languages: tuple[str, ...] = ()  # the folders of further languages
    # The web server's version. Without one, only directives that every version accepts are used.
    version: tuple[int, ...] = ()
    desk: DeskHost | None = None  # the host of the county's desk, if it has one

    @property
    def address(self) -> str:
        """Return the address that is listened on, "" for all."""
        return self.listen.rpartition(":")[0]

    @property
    def port(self) -> str:
        """Return the port that is listened on, "" for the usual one."""
        return self.listen.rpartition(":")[2]

    @property
    def audit_name(self) -> str:
        """Return the host of the audit site."""
        return f"audit.{self.name}"

    @property
    def list_pattern(self) -> str:
        """Return the pattern of the pages that show persons for some days only; matches none if none does."""
        return temporary_pages_pattern(self.lists, self.languages)


def nginx_config(options: ServerOptions, is_whole: bool = True) -> str:
    """Return nginx.conf, or without ``is_whole`` a file for conf.d beside other sites; raises SetupError."""
    desk = nginx_desk_config(options.desk, options.version, "cunwu_desk_part") if options.desk else ""
    return _render("nginx.conf.j2", options, is_whole=is_whole, default_passwords=NGINX_PASSWORDS, desk=desk)


def nginx_desk_config(desk: DeskHost, version: tuple[int, ...], log_name: str = "cunwu_desk") -> str:
    """Return the desk's part for conf.d; ``log_name`` may occur once in all of nginx. Raises SetupError."""
    require_desk_host(desk)
    if desk.certificate is None:
        raise SetupError(_("The desk is served over TLS only: add --desk-certificate and --desk-key"))
    return render_template(_TEMPLATES / "nginx_desk.conf.j2", desk=desk, version=version, log_name=log_name)


def notice_page(title: str, text: str) -> str:
    """Return a plain page on one line, which can stand in either server's quotes."""
    page = render_template(_TEMPLATES / "notice.html.j2", title=title, text=text).strip()
    return re.sub(r"['`$\\{}]", lambda match: f"&#{ord(match[0])};", page)


def caddy_config(options: ServerOptions) -> str:
    """Return a Caddyfile; raises SetupError."""
    return _render("Caddyfile.j2", options, default_passwords=CADDY_PASSWORDS)


def _render(template: str, options: ServerOptions, **values: object) -> str:
    require_serving(options)
    return render_template(
        _TEMPLATES / template,
        options=options,
        made_by=MADE_BY,
        headers=HEADERS,
        hsts=HSTS,
        media_types=MEDIA_TYPES,
        text_types=TEXT_TYPES,
        caching_rules=caching_rules(options.list_pattern),
        revalidate=REVALIDATE,
        no_store=NO_STORE,
        list_robots=LIST_ROBOTS,
        last_day=LAST_DAY,
        evening=EVENING,
        rest=REST,
        **values,
    )


def served_folder(site: Path) -> Path:
    """Return what a server's root has to be: the link to the release below ``site``, or ``site`` itself."""
    is_plain = (site / "index.html").is_file() and not (site / CURRENT).exists()
    return site.absolute() if is_plain else site.absolute() / CURRENT


def require_serving(options: ServerOptions) -> None:
    """Raise SetupError for options that are unsafe or cannot be written in a configuration file."""
    if options.name and not _HOST.fullmatch(options.name):
        raise SetupError(
            _("The domain “{name}” can only have letters, digits, dots and hyphens").format(name=options.name)
        )
    match = _LISTEN.fullmatch(options.listen)
    if options.listen and (match is None or int(match["port"]) > 65535):
        raise SetupError(_("Write the address to listen on as 8080 or 127.0.0.1:8080"))
    for path in (options.site, options.audit, options.passwords, *(options.certificate or ())):
        if path is not None and _UNSAFE.search(str(path)):
            raise SetupError(
                _(
                    "{path} contains quotation marks, $, braces or the like; choose another folder name"
                ).format(path=path)
            )
    if options.certificate is not None and not options.name:
        raise SetupError(_("A certificate requires a domain; specify it with --name"))
    if options.desk is not None:
        require_desk_host(options.desk)
        require_apart(options.desk.name, (options.name, options.audit_name))
    if options.audit is None:
        return
    if not options.name:
        raise SetupError(
            _("The audit pages need their own domain, audit.DOMAIN; specify the domain with --name")
        )
    if options.audit.resolve().is_relative_to(options.site.resolve()):
        raise SetupError(_("The audit pages cannot be inside the folder of the public site"))


def require_desk_host(desk: DeskHost) -> None:
    """Raise SetupError for a desk that cannot be written in a configuration file."""
    port = desk.tls_port or "443"
    listen = f"{desk.address}:{port}" if desk.address else port
    require_serving(ServerOptions(Path("/"), desk.name, listen, certificate=desk.certificate))


def require_apart(desk_name: str, public_names: Iterable[str]) -> None:
    """Raise SetupError where the desk has the name of a public site: browsers share cookies among ports."""
    if desk_name.lower().rstrip(".") in {name.lower().rstrip(".") for name in public_names}:
        raise SetupError(
            _("The desk needs a host name of its own; it cannot share {name} with a public site").format(
                name=desk_name
            )
        )


def redirects_by_code(villages: Iterable[Village]) -> dict[str, str]:
    """Return the slug to which each division code leads, in order of code.

    A code leads to the active village that has it, else to the merged or split village that had it,
    else to the village that lists it as a former code. A code that several villages claim is ambiguous,
    and leads nowhere.
    """
    active: dict[str, list[str]] = {}
    closed: dict[str, list[str]] = {}
    former: dict[str, list[str]] = {}
    for village in villages:
        if not _SLUG.fullmatch(village.slug):
            continue
        if village.valid_to is None:
            active.setdefault(village.code, []).append(village.slug)
        else:
            closed.setdefault(village.code, []).append(village.slug)
        for code in village.former_codes:
            former.setdefault(code, []).append(village.slug)
    moved = {}
    for code in sorted({*active, *closed, *former}):
        slugs = active.get(code) or closed.get(code) or former.get(code, [])
        if len(slugs) == 1 and len(code) == 12 and code.isascii() and code.isdigit():
            moved[code] = slugs[0]
    return moved
