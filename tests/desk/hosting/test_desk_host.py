"""The desk's host in real nginx and Caddy, over TLS."""

from __future__ import annotations

import http.client
import json
import socket
import ssl
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.support.browser.web_servers import NAME, caddy, free_port, nginx
from tests.support.cli import cunwu
from tests.support.desk.running import certificate_in
from tests.support.web import Quiet, served

pytestmark = pytest.mark.slow

DESK, TOKEN = "localhost", "a-token-that-opens-an-account"


class Echo(Quiet):
    """Answers with the headers that arrived."""

    def do_GET(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"] or 0))
        content = json.dumps({name.lower(): self.headers.get_all(name) for name in self.headers}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    do_POST = do_GET


@dataclass(frozen=True)
class Front:
    port: int
    certificate: Path
    logs: Path

    def ask(self, path: str, content: bytes | None = None, **headers: str) -> tuple[int, str]:
        context = ssl.create_default_context(cafile=self.certificate)
        with closing(http.client.HTTPSConnection(DESK, self.port, context=context, timeout=60)) as line:
            sent = {name.replace("_", "-"): value for name, value in headers.items()}
            line.request("GET" if content is None else "POST", path, content, sent)
            answer = line.getresponse()
            return answer.status, answer.read().decode()


@contextmanager
def front(kind: str, folder: Path, desk_port: str) -> Iterator[Front]:
    (certificate, key), port = certificate_in(folder), free_port()
    public = ("--site", folder, "--name", NAME, "--listen", f"127.0.0.1:{free_port()}")
    desk = ("--desk", f"{DESK}:{port}", "--desk-port", desk_port)
    done = cunwu("server-config", kind, *public, *desk, "--desk-certificate", certificate, "--desk-key", key)
    assert done.returncode == 0, done.stderr
    with {"nginx": nginx, "caddy": caddy}[kind](done.stdout, folder / kind, port):
        yield Front(port, certificate, folder / kind)


@pytest.mark.parametrize("kind", ["nginx", "caddy"])
def test_the_desk_learns_the_real_address_and_its_own_host_and_gets_a_large_file(kind: str, tmp_path: Path):
    with served(tmp_path, Echo) as address, front(kind, tmp_path, address.split(":")[2][:-1]) as server:
        claims = {"X_Forwarded_For": "203.0.113.9", "X_Forwarded_Proto": "http"}
        status, text = server.ask("/works", bytes(3_000_000), **claims)

    arrived = json.loads(text)
    assert (status, arrived["content-length"]) == (200, ["3000000"])
    assert arrived["host"] == [f"{DESK}:{server.port}"]
    assert (arrived["x-forwarded-for"], arrived["x-forwarded-proto"]) == (["127.0.0.1"], ["https"])


@pytest.mark.parametrize("kind", ["nginx", "caddy"])
def test_the_web_server_handles_errors_without_logging_invitations(kind: str, tmp_path: Path):
    with front(kind, tmp_path, str(free_port())) as server:
        huge = server.ask("/works", b"", Content_Length=str(321 * 1024**2))
        stopped = server.ask(f"/invitation/{TOKEN}", b"password=x")
        server.ask("/static/desk.css", Referer=f"https://{DESK}:{server.port}/invitation/{TOKEN}")
        with socket.create_connection(("127.0.0.1", server.port)) as plain:
            plain.sendall(f"GET /invitation/{TOKEN} HTTP/1.0\r\nHost: {DESK}\r\n\r\n".encode())
            assert b" 400 " in plain.recv(100)

    assert huge[0] == 413
    assert "一次最多放 320 MB" in huge[1]
    assert stopped[0] == 502
    assert "填报台暂时没有回应" in stopped[1]
    logs = "".join(path.read_text("utf-8") for path in (*server.logs.glob("*.log"), server.logs / "said"))
    assert TOKEN not in logs
    assert kind == "caddy" or logs.count('" 502 ') == 2


@pytest.mark.parametrize("name", [NAME, f"{NAME.upper()}:8443", f"audit.{NAME}", "cunwu.example"])
@pytest.mark.usefixtures("system_tools")
def test_the_desk_may_not_have_the_name_of_a_public_site(name: str):
    done = cunwu("server-config", "caddy", "--name", NAME, "--desk", name)

    assert done.returncode == 3
    assert "填报台要有自己的域名" in done.stderr


@pytest.mark.parametrize(
    "name", ["tianbao.test", "http://tianbao.test", "http://127.0.0.1:8765", "a;b", "a:99999"]
)
@pytest.mark.usefixtures("system_tools")
def test_nginx_gets_no_desk_without_tls_or_with_a_malformed_name(name: str):
    done = cunwu("server-config", "nginx", "--name", NAME, "--desk", name)

    assert done.returncode in (2, 3)
    assert done.stdout == ""
