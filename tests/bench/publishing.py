"""What a publication costs: a push up to the page that nginx serves, and a pipeline's run."""

from __future__ import annotations

import http.client
import re
import socket
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.bench.host_jobs import HOSTS
from tests.bench.installing import prepare_install
from tests.bench.measure import RunFailed, run_measured, tell
from tests.bench.ours import PROGRAM
from tests.bench.roads import Pipeline, Road, Server, gitlab_api, run

_POLL = 0.02
_NGINX = Path("/usr/sbin/nginx")
_COUNTS = re.compile(r"新增 (\d+) 个文件，改动 (\d+) 个，删去 (\d+) 个")


def pipeline_figures(county: Path, folder: Path) -> dict[str, float]:
    """Return the costs of the publications on GitHub, and of the whole job for a changed row on each host."""
    installing = run_measured(prepare_install(folder / "install"), folder / "install.log")
    figures = {"pipeline_install_s": installing.seconds}
    with gitlab_api() as api:
        for host in HOSTS:
            pipeline = Pipeline(county, folder / host, host, api=api)
            publications = _publication_figures(pipeline)
            if host == "github":
                figures |= publications
            delivery = run_measured(pipeline.prepare_delivery(), pipeline.log)
            figures[f"{host}_delivery_s"] = delivery.seconds
            figures[f"{host}_job_s"] = installing.seconds + publications["pipeline_row_s"] + delivery.seconds
    return figures


def _publication_figures(pipeline: Pipeline) -> dict[str, float]:
    """Return the costs of the first run, of the one after it, and then of a new record and a correction.

    The second run also compares each village that has a past with the log's first entry.
    """
    figures = _publish("first_pipeline", pipeline)
    pipeline.correct()
    figures |= _publish("next_pipeline", pipeline)
    pipeline.hand_in()
    figures |= _publish("pipeline_record", pipeline)
    pipeline.correct()
    return figures | _publish("pipeline_row", pipeline)


def server_figures(server: Server) -> dict[str, float]:
    """Return the costs of the first push, of the one after it, and then of a new record and a correction."""
    figures = _publish("first_push", server)
    with _nginx(server.work, server.target, server.folder) as port:

        def is_served() -> bool:
            return all(mark.encode() in _get(port, page) for page, mark in server.marks.items())

        server.correct()
        figures |= _publish("next_push", server, is_served)
        server.hand_in()
        figures |= _publish("push_record", server, is_served)
        server.correct()
        figures |= _publish("push_row", server, is_served)
    counts = _COUNTS.search(server.log.read_text(encoding="utf-8"))
    if counts is None:
        raise RunFailed("the push told of no publication")
    return figures | {"publish_changed_objects": sum(map(int, counts.groups()))}


def upkeep_figures(server: Server) -> dict[str, float]:
    """Return the costs of verifying the site that ``server_figures`` left, and of a rollback."""
    site = server.target / "current"
    verified = run_measured((PROGRAM, "verify", site, "--all", "--root", server.work), server.log)
    back = run_measured((PROGRAM, "rollback", server.target, "--root", server.work), server.log)
    if any(
        mark.encode() in Path(f"{site}{page}index.html").read_bytes() for page, mark in server.marks.items()
    ):
        raise RunFailed("what was rolled back is still served")
    return {
        "verify_s": verified.seconds,
        "verify_rss_mb": verified.rss_mb,
        "rollback_s": back.seconds,
        "rollback_cpu_s": back.cpu_seconds,
    }


def _publish(name: str, road: Road, until: Callable[[], bool] | None = None) -> dict[str, float]:
    done = run_measured(road.prepare(), road.log, until=until)
    road.require_published()
    tell(name, done, f"{road.git_processes()} git processes")
    return {
        f"{name}_s": done.seconds,
        f"{name}_cpu_s": done.cpu_seconds,
        f"{name}_git": road.git_processes(),
        f"{name}_rss_mb": done.rss_mb,
    }


@contextmanager
def _nginx(root: Path, target: Path, folder: Path) -> Iterator[int]:
    """Serve ``target`` with the configuration that cunwu writes; yield the port."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port: int = probe.getsockname()[1]
    config = folder / "nginx.conf"
    options = ("--root", root, "--site", target, "--listen", f"127.0.0.1:{port}", "--output", config)
    run(PROGRAM, "server-config", "nginx", *options)
    text = config.read_text(encoding="utf-8").replace("user www-data;\n", "user root;\n")
    text = text.replace("/run/nginx.pid", f"{folder}/nginx.pid").replace("/var/log/nginx/", f"{folder}/")
    config.write_text(text, encoding="utf-8")
    process = subprocess.Popen([_NGINX, "-c", config, "-g", "daemon off;"])
    try:
        while not _get(port, "/"):
            if process.poll() is not None:
                raise RunFailed("nginx did not start")
            time.sleep(_POLL)
        yield port
    finally:
        process.terminate()
        process.wait()


def _get(port: int, path: str) -> bytes:
    line = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
    try:
        line.request("GET", path)
        answer = line.getresponse()
        return answer.read() if answer.status == 200 else b""
    except OSError:
        return b""
    finally:
        line.close()
