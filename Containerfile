# Two images of one file, neither of them run by root:
#   build:  podman build --target build -t cunwu .
#           then, in the county's folder, with the lists of persons beside it as `cunwu init` puts them:
#           set -- -v "$PWD:/county" -v "$PWD-private:/${PWD##*/}-private" -v cunwu-www:/srv/cunwu
#           podman run --rm --userns=keep-id:uid=10001,gid=10001 "$@" cunwu build
#           podman run --rm --userns=keep-id:uid=10001,gid=10001 "$@" cunwu publish /srv/cunwu
#   serve:  podman build --target serve -t cunwu-serve .
#           cunwu server-config caddy --site /srv/cunwu --listen 8080 --server-version 2.6 --output Caddyfile
#           podman run --rm -p 8080:8080 -v cunwu-www:/srv/cunwu:ro -v ./Caddyfile:/etc/caddy/Caddyfile:ro cunwu-serve
# The second holds no Python, no git and no records: only what was published is mounted into it.

FROM python:3.11-slim-bookworm AS packages
WORKDIR /engine
COPY requirements/run.lock requirements/run.lock
RUN python -m venv /opt/cunwu \
    && /opt/cunwu/bin/pip install --no-cache-dir --require-hashes --no-deps -r requirements/run.lock
COPY pyproject.toml setup.py README.md LICENSE mkdocs.yml mkdocs.docs.yml ./
COPY requirements/installer.lock requirements/installer.lock
COPY requirements/bucket.lock requirements/bucket.lock
COPY cunwu cunwu
COPY generator generator
COPY docs docs
COPY schemas schemas
COPY site_config site_config
COPY content content
COPY content_private content_private
RUN /opt/cunwu/bin/pip install --no-cache-dir --no-deps --no-build-isolation . \
    && /opt/cunwu/bin/pip check

FROM python:3.11-slim-bookworm AS build
# Records are read from a history, and signed with ssh keys; versions come with the image's Debian.
# hadolint ignore=DL3008
RUN apt-get update \
    && apt-get install -y --no-install-recommends git openssh-client \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --uid 10001 --create-home cunwu \
    && install -d -o cunwu -g cunwu /srv/cunwu /county
COPY --from=packages /opt/cunwu /opt/cunwu
ENV PATH=/opt/cunwu/bin:$PATH PYTHONDONTWRITEBYTECODE=1
USER 10001
WORKDIR /county
ENTRYPOINT ["cunwu"]
CMD ["--help"]

FROM debian:bookworm-slim AS serve
# hadolint ignore=DL3008
RUN apt-get update \
    && apt-get install -y --no-install-recommends caddy \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --uid 10001 --create-home --home-dir /var/lib/cunwu cunwu
USER 10001
ENV HOME=/var/lib/cunwu XDG_DATA_HOME=/var/lib/cunwu XDG_CONFIG_HOME=/var/lib/cunwu
EXPOSE 8080
ENTRYPOINT ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"]
