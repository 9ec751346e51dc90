"""Caddy's configuration of a county's site: the public one, and behind a password the audit site."""

from __future__ import annotations

from collections.abc import Iterator

from generator._internal.messages import _
from generator._internal.publish.last_days import EVENING
from generator._internal.publish.server.web_server import (
    HEADERS,
    HSTS,
    KINDS,
    LAST_DAY,
    MADE_BY,
    NO_STORE,
    PASSING_ROBOTS,
    REST,
    REVALIDATE,
    TEXTS,
    ServerOptions,
    block,
    caching_rules,
    require_serving,
)

PASSWORDS = "/etc/caddy/cunwu-audit.users"


def caddy_config(options: ServerOptions) -> str:
    """Return a Caddyfile; raises SetupError where the site must not be served like that."""
    require_serving(options)
    timeouts = block("timeouts", "read_header 15s\nread_body 15s\nwrite 5m\nidle 30s")
    blocks = [
        f"# {_(MADE_BY)}\n# {_('Caddy 自己没有限速，要限速请在前面加一层')}",
        block("", block("servers", timeouts)),
        block("(cunwu)", "\n".join(_common(options))),
        block(_public_address(options), "\n".join(_public(options))),
        *_unknown_host_redirect(options),
    ]
    if options.audit is not None:
        blocks.append(block(_address(options, options.audit_name), "\n".join(_audit(options))))
    return "\n".join(blocks)


def _public(options: ServerOptions) -> Iterator[str]:
    yield "import cunwu"
    yield f'root * "{options.site}"'
    yield f"# {_('名单页不留底，带指纹的文件长期缓存，下载短期缓存，其余每次核对')}"
    lines = [f'"~{pattern}" "{rule}"' for pattern, rule in caching_rules(options.passing)]
    yield block("map {path} {cunwu_cache}", "\n".join([*lines, f"default {REVALIDATE}"]))
    yield "header Cache-Control {cunwu_cache}"
    yield f'@passing path_regexp "{options.passing}"\nheader @passing X-Robots-Tag "{PASSING_ROBOTS}"\n'
    if options.moved:
        yield f"# {_('以前和现在的区划代码通向村的地址')}"
        mappings = [f'"~^/{code}(?:/({REST}))?$" "/{slug}/${{1}}"' for code, slug in options.moved.items()]
        yield block("map {path} {cunwu_moved}", "\n".join([*mappings, 'default ""']))
        yield '@moved expression `{cunwu_moved} != ""`\nredir @moved {cunwu_moved} permanent\n'
    yield f"# {_('名单过了公示的最后一天（北京时间）就不再提供，不用等下一次发布')}"
    yield f"# {_('这台机器的时区请用 UTC 或 Asia/Shanghai')}"
    day = "~^([0-9]+)/([A-Za-z]+)/([0-9]+)"
    mappings = [
        f'"{day}:(1[6-9]|2).* [+]0000" "${{1}}-${{2}}-${{3}}{EVENING}"',
        f'"{day}" "${{1}}-${{2}}-${{3}}"',
    ]
    yield block("map {time.now.common_log} {cunwu_day}", "\n".join(mappings))
    folders = [f"{LAST_DAY[0]}{{path}}{index}{LAST_DAY[1]}/" for index in ("", "index.html")]
    listed = block("file", f"try_files {' '.join(folders)}")
    shown = block("not file", "try_files " + " ".join(f"{folder}{{cunwu_day}}" for folder in folders))
    yield block("@over", f"{listed}{shown}") + "error @over 410"
    yield _FILES
    yield block("handle_errors", f"header Cache-Control {NO_STORE}\n{_GONE}")


def _audit(options: ServerOptions) -> Iterator[str]:
    yield f"# {_('审计页：只给有密码的人看，不放进公开网站')}"
    yield "import cunwu"
    yield f'root * "{options.audit}"'
    yield f"header Cache-Control {NO_STORE}\nheader X-Robots-Tag noindex"
    yield f"# {_('有统一登录的，用 forward_auth 代替下面这一段')}"
    yield block(
        "basic_auth" if options.version >= (2, 8) else "basicauth",
        f'import "{options.passwords or PASSWORDS}"',
    )
    yield _FILES


def _common(options: ServerOptions) -> Iterator[str]:
    """Yield what both sites have: nothing in here may differ between them."""
    if options.address:
        yield f"bind {options.address.strip('[]')}"
    if options.certificate is not None:
        yield 'tls "{}" "{}"'.format(*options.certificate)
    headers = "\n".join(f'{name} "{value}"' for name, value in HEADERS.items())
    yield block("header", headers)
    # A separate directive: a removal defers its whole block until the response is sent, and error responses
    # would then lack all those headers.
    yield "header -Server"
    # Where a name has a certificate, plain http only leads there: it never gets this far.
    yield f'@tls protocol https\nheader @tls Strict-Transport-Security "{HSTS}"'
    for kind, endings in KINDS.items():
        content_type = f"{kind}; charset=utf-8" if kind in TEXTS else kind
        name = f"@{endings[0]}"
        paths = " ".join(f"*.{ending}" for ending in endings)
        if kind == "text/html":
            paths = f"{paths} */"
        yield f'{name} path {paths}\nheader {name} Content-Type "{content_type}"'
    yield "encode gzip"


_FILES = """@writing not method GET HEAD
error @writing 405
@hidden path */.* *.gz *.br
error @hidden 404
file_server {
    index index.html
    precompressed br gzip
}
"""
_GONE = """@gone expression `{err.status_code} in [403, 404, 410]`
rewrite @gone /404.html
header @gone Content-Type "text/html; charset=utf-8"
file_server @gone {
    precompressed br gzip
}"""


def _is_plain(options: ServerOptions) -> bool:
    return options.certificate is None and bool(options.port or not options.name)


def _address(options: ServerOptions, name: str) -> str:
    if _is_plain(options):
        return f"http://{name}:{options.port or '80'}"
    return f"{name}:{options.port}" if options.port else name


def _public_address(options: ServerOptions) -> str:
    """Return the addresses of the public site, which also answers requests for unknown hosts.

    Caddy would otherwise send an empty page.
    """
    address = _address(options, options.name)
    return f"{address}, http://:{options.port}" if _is_plain(options) and options.name else address


def _unknown_host_redirect(options: ServerOptions) -> Iterator[str]:
    """Yield a site that redirects unknown hosts and bare IP addresses to the host with the certificate."""
    if not _is_plain(options) and options.name and not options.port:
        bound = f"bind {options.address.strip('[]')}\n" if options.address else ""
        yield block("http://", f"{bound}redir https://{options.name}{{uri}}")
