"""Serving: where old codes lead, what no server may be told, and that what is written is sound."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from click.testing import CliRunner

from generator.admin.server.web_server import (
    ServerOptions,
    nginx_config,
    redirects_by_code,
    require_serving,
    served_folder,
)
from generator.cli import verbs
from generator.core.values.finding import SetupError
from generator.core.values.village import Village
from tests.support.browser.web_servers import free_port
from tests.support.chinese_sample import chinese_sample
from tests.support.cli import chinese_in, cunwu
from tests.support.sample import copy_sample


def village(slug: str, code: str, *former: str) -> Village:
    return Village(slug, slug, code, "village", "dong", f"dong/{slug}", former_codes=former)


def written(*arguments: str | Path) -> tuple[int, str]:
    command = ["server-config", *arguments, *([] if "--root" in arguments else ["--root", chinese_sample()])]
    done = CliRunner().invoke(verbs, [str(argument) for argument in command])
    return done.exit_code, str(done.exception) if isinstance(done.exception, SetupError) else done.output


@pytest.mark.parametrize("server", ["nginx", "caddy"])
def test_a_configuration_has_its_comments_in_the_user_s_language(server: str):
    done = cunwu(
        "server-config", server, "--server-version", "2.6", "--root", chinese_sample(), "--lang", "en"
    )

    assert "Written by cunwu server-config" in done.stdout
    assert chinese_in(done.stdout) == []


def test_a_code_leads_to_the_village_that_bears_it_or_once_bore_it():
    villages = [village("xi", "999901201000", "999901101000"), village("he", "999901202000")]

    assert redirects_by_code(villages) == {
        "999901101000": "xi",
        "999901201000": "xi",
        "999901202000": "he",
    }


def test_a_code_that_is_borne_now_leads_there_and_not_to_who_bore_it_before():
    villages = [village("xi", "999901201000"), village("he", "999901202000", "999901201000")]

    assert redirects_by_code(villages)["999901201000"] == "xi"


def test_a_former_code_that_two_villages_claim_leads_nowhere():
    villages = [village("xi", "999901201000", "999901101000"), village("he", "999901202000", "999901101000")]

    assert "999901101000" not in redirects_by_code(villages)


@pytest.mark.parametrize("former", ["99990110100", "99990110100x", "../../../etc", '";return 200;#'])
def test_a_malformed_code_does_not_get_into_a_configuration(former: str):
    assert redirects_by_code([village("xi", "999901201000", former)]) == {"999901201000": "xi"}


def test_a_slug_that_is_no_address_does_not_get_into_a_configuration():
    assert redirects_by_code([village('x"; return 200; #', "999901201000")]) == {}


@pytest.mark.parametrize(
    "serving",
    [
        ServerOptions(Path("/srv/a"), name="a b"),
        ServerOptions(Path("/srv/a"), name="a;b"),
        ServerOptions(Path("/srv/a"), listen="x"),
        ServerOptions(Path("/srv/a"), listen="70000"),
        ServerOptions(Path("/srv/a"), listen="80; root /"),
        ServerOptions(Path('/srv/a";root /;#')),
        ServerOptions(Path("/srv/$uri")),
        ServerOptions(Path("/srv/a"), certificate=(Path("/c"), Path("/k"))),
        ServerOptions(Path("/srv/a"), audit=Path("/srv/b")),
        ServerOptions(Path("/srv/a"), name="a.test", audit=Path("/srv/a/audit")),
        ServerOptions(Path("/srv/a"), name="a.test", audit=Path("/srv/a")),
    ],
)
def test_an_unsafe_server_setting_is_refused(serving: ServerOptions):
    with pytest.raises(SetupError):
        require_serving(serving)


def test_an_audit_site_inside_the_release_that_is_served_is_refused(tmp_path: Path):
    (tmp_path / "releases/1/audit").mkdir(parents=True)
    (tmp_path / "current").symlink_to("releases/1")

    with pytest.raises(SetupError):
        require_serving(
            ServerOptions(served_folder(tmp_path), name="a.test", audit=tmp_path / "releases/1/audit")
        )


def test_a_plain_folder_is_served_as_it_is_and_a_target_by_its_link(tmp_path: Path):
    assert served_folder(tmp_path) == tmp_path / "current"
    (tmp_path / "index.html").touch()
    assert served_folder(tmp_path) == tmp_path


def test_a_county_without_lists_has_no_page_that_is_kept_by_nobody():
    config = nginx_config(ServerOptions(Path("/srv/a")))

    assert "~^/[^/]+/()" not in config


@pytest.mark.usefixtures("system_tools")
def test_nginx_takes_the_codes_of_a_city_without_a_warning(tmp_path: Path):
    moved = {f"999{number // 8:06}2{number % 8:02}": f"v{number}" for number in range(5000)}
    config = nginx_config(ServerOptions(tmp_path, listen=f"127.0.0.1:{free_port()}", moved=moved))
    path = tmp_path / "nginx.conf"
    path.write_text(config.replace("/run/", f"{tmp_path}/").replace("/var/log/nginx", str(tmp_path)), "utf-8")

    run = subprocess.run(["/usr/sbin/nginx", "-t", "-c", path], capture_output=True, text=True, check=True)

    assert "map_hash" not in run.stderr


@pytest.mark.usefixtures("system_tools")
def test_the_part_for_a_shared_machine_fits_into_the_nginx_that_is_there(tmp_path: Path):
    code, part = written(
        "nginx", "--part", "--name", "a.test", "--audit", tmp_path / "audit", "--listen", "127.0.0.1:8080"
    )
    assert code == 0
    assert "default_server" not in part
    (tmp_path / "part.conf").write_text(part.partition("没有证书")[0], encoding="utf-8")
    whole = f"pid {tmp_path}/pid;\nevents {{}}\nhttp {{ access_log off; include {tmp_path}/part.conf; }}\n"
    (tmp_path / "nginx.conf").write_text(whole, encoding="utf-8")

    command = ["/usr/sbin/nginx", "-t", "-e", str(tmp_path / "log"), "-c", str(tmp_path / "nginx.conf")]
    tried = subprocess.run(command, capture_output=True, text=True, check=False)

    assert tried.returncode == 0, tried.stderr


def test_a_site_below_another_one_is_refused(tmp_path: Path):
    root = copy_sample(tmp_path / "county")
    settings = root / "site_config/county.yaml"
    text = settings.read_text(encoding="utf-8")
    settings.write_text(
        text.replace("https://cunwu.example/\n", "https://cunwu.example/a/\n"), encoding="utf-8"
    )

    code, output = written("nginx", "--root", root)

    assert code == 2
    assert "site_url" in output


def test_a_certificate_comes_with_its_key():
    code, output = written("nginx", "--certificate", "/c.pem")

    assert code == 2
    assert "--key" in output


@pytest.mark.usefixtures("system_tools")
def test_passwords_that_would_travel_in_the_clear_are_pointed_out():
    plain = written("nginx", "--audit", "/srv/audit")[1]
    sealed = written("nginx", "--audit", "/srv/audit", "--certificate", "/c.pem", "--key", "/k.pem")[1]

    assert "明文" in plain
    assert "明文" not in sealed
