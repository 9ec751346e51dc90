"""The hook that mkdocs.yml names; it stays at this path, whatever moves inside the package."""

from generator._internal.commands.county.serve import build_preview
from generator._internal.site.mkdocs.county_hook import CountyHook

_hook = CountyHook(build_preview)
on_startup = _hook.on_startup
on_config = _hook.on_config
on_env = _hook.on_env
on_files = _hook.on_files
on_page_content = _hook.on_page_content
on_post_build = _hook.on_post_build
on_serve = _hook.on_serve
