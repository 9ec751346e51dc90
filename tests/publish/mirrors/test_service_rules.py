"""What buckets, code hosts, web servers and OpenSSL ask of us, by their published rules."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest

from generator.admin.server.server_version import installed_version
from generator.admin.server.web_server import ServerOptions, caddy_config, nginx_config
from generator.publish.log.rfc3161 import query_for, verify_timestamp
from generator.publish.mirrors.bucket_client import Bucket
from generator.publish.mirrors.hosting_limits import exceeded_limits
from tests.support.publish.authority import Authority
from tests.support.publish.buckets import Store
from tests.support.publish.line import Line
from tests.support.web_answers import answering

pytestmark = pytest.mark.usefixtures("credentials")


@pytest.mark.parametrize(
    ("query", "host", "address"),
    [
        ("", "oss-cn-chengdu.aliyuncs.com", "gongkai.oss-cn-chengdu.aliyuncs.com/xian/a.html"),
        ("", "minio.example.invalid", "minio.example.invalid/gongkai/xian/a.html"),
        ("", "obs.cn-north-4.myhuaweicloud.com", "gongkai.obs.cn-north-4.myhuaweicloud.com/xian/a.html"),
        ("", "tos-s3-cn-beijing.volces.com", "gongkai.tos-s3-cn-beijing.volces.com/xian/a.html"),
        ("?style=host", "s3.example.invalid", "gongkai.s3.example.invalid/xian/a.html"),
        ("?style=path", "oss-cn-chengdu.aliyuncs.com", "oss-cn-chengdu.aliyuncs.com/gongkai/xian/a.html"),
        ("?style=domain", "gongkai.example.invalid", "gongkai.example.invalid/xian/a.html"),
    ],
)
def test_a_request_names_the_bucket_where_the_service_or_the_address_says(
    query: str, host: str, address: str
):
    bucket = Bucket(f"s3://gongkai/xian{query}", f"https://{host}")
    line = Line(bucket)  # takes the request, so that nothing is sent

    bucket.put("a.html", b"a", "text/html", "no-cache")

    assert line.sent[0].url == f"https://{address}"


def test_under_its_own_domain_the_bucket_itself_is_the_root():
    bucket = Bucket("s3://gongkai/xian?style=domain", "https://gongkai.example.invalid")
    line = Line(bucket)

    bucket.remove(["a.html"])

    assert line.sent[0].url == "https://gongkai.example.invalid/?delete"


@pytest.mark.parametrize(
    ("code", "words"),
    [
        ("RequestTimeTooSkewed", "时钟"),
        ("VirtualHostDomainRequired", "?style=host"),
        ("PublicEndpointForbidden", "?style=domain"),
        ("SignatureDoesNotMatch", "SignatureDoesNotMatch"),
    ],
)
def test_a_refusal_is_reported_by_its_cause(code: str, words: str):
    from botocore.exceptions import ClientError

    refusal = ClientError({"Error": {"Code": code}, "ResponseMetadata": {"HTTPStatusCode": 403}}, "PutObject")

    assert words in str(Bucket("s3://gongkai", "http://127.0.0.1:9")._setup_error(refusal))


def test_suspended_versioning_will_do_once_no_numbered_version_is_left(store: Store):
    bucket = Bucket(f"s3://{store.name}", store.service)
    store.client.put_bucket_versioning(Bucket=store.name, VersioningConfiguration={"Status": "Enabled"})
    version = store.client.put_object(Bucket=store.name, Key="list.html", Body=b"a")["VersionId"]
    store.client.put_bucket_versioning(Bucket=store.name, VersioningConfiguration={"Status": "Suspended"})
    assert bucket.keeps_versions()

    store.client.delete_object(Bucket=store.name, Key="list.html", VersionId=version)
    bucket.put("list.html", b"b", "text/html", "no-store")

    assert not bucket.keeps_versions()


def test_a_file_from_before_versioning_is_kept_behind_its_delete_marker(store: Store):
    store.client.put_object(Bucket=store.name, Key="list.html", Body=b"a")
    store.client.put_bucket_versioning(Bucket=store.name, VersioningConfiguration={"Status": "Enabled"})
    store.client.delete_object(Bucket=store.name, Key="list.html")
    store.client.put_bucket_versioning(Bucket=store.name, VersioningConfiguration={"Status": "Suspended"})

    assert Bucket(f"s3://{store.name}", store.service).keeps_versions()


def test_a_suspended_bucket_whose_versions_cannot_be_listed_may_keep_some(store: Store, failing):
    store.client.put_bucket_versioning(Bucket=store.name, VersioningConfiguration={"Status": "Suspended"})
    front = failing(lambda method, path, count: 403 if "?versions" in path else 0)

    assert Bucket(f"s3://{store.name}", front.address).keeps_versions()


@pytest.mark.usefixtures("credentials")
def test_an_upload_with_the_version_null_reveals_a_suspended_bucket():
    def answer(request) -> None:
        request.rfile.read(int(request.headers.get("Content-Length", 0)))
        request.send_response(403 if request.command == "GET" else 200)
        request.send_header("x-amz-version-id", "null")
        request.end_headers()

    with answering(answer) as address:
        assert Bucket("s3://gongkai", address).keeps_versions()


@pytest.mark.parametrize(
    ("sizes", "words"),
    [((99,), []), ((60, 60), ["GitLab"]), ((101,), ["GitLab", "0.bin"]), ((99,) * 11, ["1 GB"])],
)
def test_a_site_that_passes_a_host_s_limit_is_reported(
    tmp_path: Path, sizes: tuple[int, ...], words: list[str]
):
    for number, size in enumerate(sizes):
        with (tmp_path / f"{number}.bin").open("wb") as file:
            file.truncate(size << 20)

    lines = list(exceeded_limits(tmp_path))

    assert all(word in line for word, line in zip(words, lines, strict=True))


@pytest.mark.parametrize(("version", "is_new"), [((), False), ((1, 25, 0), False), ((1, 25, 1), True)])
def test_nginx_is_asked_for_http2_in_the_words_of_its_version(version: tuple[int, ...], is_new: bool):
    options = ServerOptions(Path("/srv/a"), "a.test", certificate=(Path("/c"), Path("/k")), version=version)

    config = nginx_config(options, True)

    assert ("http2 on;" in config, "ssl http2" in config) == (is_new, not is_new)


@pytest.mark.parametrize(("version", "word"), [((2, 6, 2), "basicauth {"), ((2, 11), "basic_auth {")])
def test_caddy_is_asked_for_a_password_in_the_words_of_its_version(version: tuple[int, ...], word: str):
    assert word in caddy_config(ServerOptions(Path("/srv/a"), "a.test", audit=Path("/b"), version=version))


def test_the_installed_web_servers_tell_their_versions():
    assert (1, 18) < installed_version("nginx") < (2,) < installed_version("caddy")


def test_a_time_stamp_holds_where_openssl_ends_its_lines_as_on_windows(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    authority = Authority(tmp_path / "authority")
    token = authority.stamp(query_for(b"line"))
    wrapper = tmp_path / "bin/openssl"
    wrapper.parent.mkdir()
    script = f'#!/bin/bash\nset -o pipefail\n{shutil.which("openssl")} "$@" | sed "s/$/\\r/"\n'
    wrapper.write_text(script, "utf-8")
    wrapper.chmod(0o755)
    monkeypatch.setenv("PATH", f"{wrapper.parent}:{os.environ['PATH']}")

    assert verify_timestamp(token, b"line", authority.ca).holds
