"""nginx's configuration of a county's site: the public one, and behind a password the audit site."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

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

PASSWORDS = "/etc/nginx/cunwu-audit.htpasswd"


def nginx_config(options: ServerOptions, is_whole: bool = True) -> str:
    """Return nginx.conf, or without ``is_whole`` what goes into conf.d beside the sites of others.

    Raises SetupError where the site must not be served like that.
    """
    require_serving(options)
    maps, servers = "\n".join(_maps(options)), "\n".join(_servers(options, is_whole))
    if not is_whole:
        return f"# {_(MADE_BY)}\n{maps}\n{servers}"
    first = (
        "user www-data;\nworker_processes auto;\n"
        "worker_rlimit_nofile 16384;\npid /run/nginx.pid;\n"
        "include /etc/nginx/modules-enabled/*.conf;\n\n"
        "events {\n    worker_connections 8192;\n    multi_accept on;\n}\n\n"
    )
    logs = "access_log /var/log/nginx/access.log;\nerror_log /var/log/nginx/error.log;"
    # Room for the division codes of a city. A file for conf.d cannot set this: it must precede all maps.
    room = "map_hash_max_size 65536;\nmap_hash_bucket_size 128;"
    http = block("http", f"{logs}\n{room}\n{maps}\n{servers}")
    return f"# {_(MADE_BY)}\n{first}{http}"


def _maps(options: ServerOptions) -> Iterator[str]:
    loopback = {"default": "0", "127.0.0.0/8": "1", "::1": "1"}
    yield f"# {_('本机不限速，其余按地址限速；前面还有代理的，先用 set_real_ip_from 取得真实地址')}"
    yield _map("geo $cunwu_near", loopback)
    yield _map("map $cunwu_near $cunwu_visitor", {"1": '""', "default": "$binary_remote_addr"})
    yield "limit_req_zone $cunwu_visitor zone=cunwu_pages:10m rate=100r/s;"
    yield "limit_req_zone $cunwu_visitor zone=cunwu_audit:1m rate=10r/s;"
    yield "limit_conn_zone $cunwu_visitor zone=cunwu_lines:10m;"
    yield "limit_req_status 429;\nlimit_conn_status 429;\n"
    yield f"# {_('名单页不留底，带指纹的文件长期缓存，下载短期缓存，其余每次核对')}"
    caching = {
        f'"~{pattern}"': f'"{rule}"' if " " in rule else rule
        for pattern, rule in caching_rules(options.passing)
    }
    yield _map("map $uri $cunwu_cache", {**caching, "default": REVALIDATE})
    yield _map("map $uri $cunwu_robots", {f'"~{options.passing}"': f'"{PASSING_ROBOTS}"', "default": '""'})
    yield f"# {_('今天：名单过了公示的最后一天（北京时间）就不再提供，不用等下一次发布')}"
    day = "~, ([0-9]+-[A-Za-z]+-[0-9]+)"
    yield _map("map $date_gmt $cunwu_day", {f'"{day} (1[6-9]|2)"': f'"$1{EVENING}"', f'"{day}"': "$1"})
    yield f"# {_('以前和现在的区划代码通向村的地址')}"
    moved = {f'"{code}"': f'"{slug}"' for code, slug in options.moved.items()}
    yield _map("map $cunwu_code $cunwu_village", {**moved, "default": '""'})


def _servers(options: ServerOptions, is_whole: bool) -> Iterator[str]:
    if options.certificate is not None:
        other = f":{options.port}" if options.port not in ("", "443") else ""
        names = " ".join([options.name, *([options.audit_name] if options.audit else [])])
        yield block(
            "server",
            f"{_listen('80', options.address, '')}\nserver_name {names};\nserver_tokens off;\n"
            f"return 301 https://$host{other}$request_uri;",
        )
    yield block("server", "\n".join(_public(options, is_whole)))
    if options.audit is not None:
        yield block("server", "\n".join(_audit(options)))


def _public(options: ServerOptions, is_whole: bool) -> Iterator[str]:
    # A request for an unknown host gets the public site, never the audit site.
    yield from _common(options, "default_server" if is_whole else "")
    yield f"server_name {options.name or '_'};"
    yield f'root "{options.site}";'
    yield "add_header Cache-Control $cunwu_cache always;\nadd_header X-Robots-Tag $cunwu_robots always;"
    yield "limit_req zone=cunwu_pages burst=500 nodelay;\nlimit_conn cunwu_lines 200;\n"
    yield "error_page 403 404 =404 /404.html;\nerror_page 410 /404.html;"
    folder = "$document_root{}$uri{}".format(*LAST_DAY)
    yield 'set $cunwu_over "";'
    yield block(f'if (-d "{folder}")', "set $cunwu_over 1;")
    yield block(f'if (-f "{folder}/$cunwu_day")', 'set $cunwu_over "";')
    yield block("if ($cunwu_over)", "return 410;")
    yield f"# {_('隐藏文件和压缩副本不直接提供')}"
    yield block(r"location ~ (/\.|\.(gz|br)$)", "return 404;")
    yield block(
        f'location ~ "^/(?<cunwu_code>[0-9]{{12}})(/(?<cunwu_rest>{REST}))?$"',
        block('if ($cunwu_village = "")', "return 404;") + "return 301 /$cunwu_village/$cunwu_rest;",
    )


def _audit(options: ServerOptions) -> Iterator[str]:
    yield f"# {_('审计页：只给有密码的人看，不放进公开网站')}"
    yield from _common(options, "")
    yield f"server_name {options.audit_name};"
    yield f'root "{options.audit}";'
    yield f"add_header Cache-Control {NO_STORE} always;\nadd_header X-Robots-Tag noindex always;"
    yield "limit_req zone=cunwu_audit burst=60 nodelay;\n"
    yield f"# {_('有统一登录的，用 auth_request 代替下面两行')}"
    yield f'auth_basic "cunwu";\nauth_basic_user_file "{options.passwords or PASSWORDS}";'
    yield block(r"location ~ (/\.|\.(gz|br)$)", "return 404;")


def _common(options: ServerOptions, default: str) -> Iterator[str]:
    """Yield what both sites have: nothing in here may differ between them."""
    if options.certificate is None:
        yield _listen(options.port or "80", options.address, default)
    else:
        certificate, key = options.certificate
        has_directive = options.version >= (1, 25, 1)
        protocols = "ssl" if has_directive else "ssl http2"
        yield _listen(options.port or "443", options.address, f"{protocols} {default}".rstrip())
        if has_directive:
            yield "http2 on;"
        yield f'ssl_certificate "{certificate}";\nssl_certificate_key "{key}";'
        yield "ssl_protocols TLSv1.2 TLSv1.3;\nssl_session_tickets off;"
        yield "ssl_session_cache shared:cunwu_tls:10m;"
        yield f'add_header Strict-Transport-Security "{HSTS}" always;'
    yield "index index.html;\nautoindex off;\nabsolute_redirect off;\nserver_tokens off;\netag on;"
    yield "sendfile on;\ntcp_nopush on;\nkeepalive_timeout 30s;\nsend_timeout 30s;"
    yield "client_header_timeout 15s;\nclient_body_timeout 15s;\nclient_max_body_size 16k;"
    yield _map("types", {kind: " ".join(endings) for kind, endings in KINDS.items()})
    yield "default_type application/octet-stream;\ncharset utf-8;"
    others = " ".join(kind for kind in TEXTS if kind != "text/html")
    yield f"charset_types {others};"
    yield "gzip on;\ngzip_static on;\ngzip_vary on;\ngzip_min_length 1024;"
    yield f"gzip_types {others};"
    if options.brotli:
        yield "brotli_static on;"
    else:
        yield f"# brotli_static on;  # {_('装了 libnginx-mod-http-brotli-static 再打开')}"
    yield from (f'add_header {name} "{value}" always;' for name, value in HEADERS.items())


def _listen(port: str, address: str, more: str) -> str:
    endpoints = [f"{address}:{port}"] if address else [port, f"[::]:{port}"]
    return "\n".join(f"listen {endpoint} {more}".rstrip() + ";" for endpoint in endpoints)


def _map(head: str, lines: Mapping[str, str]) -> str:
    return block(head, "\n".join(f"{key} {value};" for key, value in lines.items()))
