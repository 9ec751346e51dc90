"""Refuses a private root that is in the public git history or has a remote on an unapproved host."""

from __future__ import annotations

from pathlib import Path

from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import _
from generator._internal.model.finding import SetupError

_FILE = "site_config/county.yaml"
_CONTENT, _HOSTS = "private_content", "private_hosts"


def require_private_root(config: CountyConfig) -> None:
    """Raise SetupError when the private root lies where it would be published or kept for ever.

    The demonstration county keeps a made-up one beside the public records, so that a clone works.
    """
    settings = config.settings
    if settings.private_content is None:
        return
    private = settings.private_content.resolve()
    if settings.is_demo and private.is_relative_to(config.root) and not (private / ".git").exists():
        return
    from generator._internal.git.remote.remotes import repository_root

    private_repository = repository_root(private)
    if private_repository is None:
        return
    public = {repository_root(settings.content), repository_root(config.root)}
    if private_repository not in public:
        require_known_hosts(private_repository, settings.private_hosts)
    elif not settings.is_demo:
        _require_left_out(private_repository, private)


def _require_left_out(top: Path, private: Path) -> None:
    """Raise SetupError when the public repository tracks the private root or does not ignore it."""
    from generator._internal.git.remote.remotes import count_tracked, is_ignored

    tracked = count_tracked(top, private)
    if tracked:
        raise SetupError(
            _(
                "不公开的名单和公开的内容在同一个 git 仓库里，已有 {count} 个文件进了历史，推送后就收不回来。"
                "请移到另一个仓库或文件夹，并用 cunwu privacy purge --file 清除历史里的"
            ).format(count=tracked),
            file=_FILE,
            key=_CONTENT,
        )
    if not is_ignored(top, private):
        raise SetupError(
            _("不公开的名单放在公开内容的 git 仓库里，随时可能被提交。请移到仓库外面，或写进 .gitignore"),
            file=_FILE,
            key=_CONTENT,
        )


def is_allowed_host(host: str, hosts: tuple[str, ...]) -> bool:
    """Return whether ``host`` is one of ``hosts``, as the settings write them."""
    return host in {allowed.strip().lower().rstrip(".") for allowed in hosts}


def require_known_hosts(top: Path, hosts: tuple[str, ...]) -> None:
    """Raise SetupError if the lists' repository at ``top`` has a remote on any other host than ``hosts``."""
    from generator._internal.git.remote.remotes import list_remotes

    for remote in list_remotes(top):
        if remote.host is None:
            raise SetupError(
                _(
                    "不公开的名单的仓库有一个看不懂的远端地址（{name}），不知道会送到哪里。请核对后改正或删去"
                ).format(name=remote.name),
                file=_FILE,
                key=_HOSTS,
            )
        if remote.host and not is_allowed_host(remote.host, hosts):
            raise SetupError(
                _(
                    "不公开的名单的仓库连着 {host}（远端 {name}），它不在本县允许的主机名单里。"
                    "请删去这个远端（git remote remove），或经负责人同意后写进 {key}"
                ).format(host=remote.host, name=remote.name, key=_HOSTS),
                file=_FILE,
                key=_HOSTS,
            )
