"""The variables that templates can read, as lines of the form ``TEMPLATE variable.field.field``.

``template_variables-7.txt`` is what ``python -m tests.released.template_variables`` prints with the package
of 359aa3a77. It has every variable that the sample's pages and posters are rendered with, and that variable's
fields. The fields of a view are followed further, but each class only once, under its shortest path. A
sequence stands for its elements. No class is named, so a view may be renamed or split, and a field may become
a property.
"""

from __future__ import annotations

import inspect
from collections import defaultdict, deque
from collections.abc import Iterable, Iterator, Mapping
from functools import cache, cached_property
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace
from typing import Any, get_args, get_origin, get_type_hints
from unittest.mock import patch

import jinja2

from generator._internal.builder.posters.render_posters import open_posters
from generator._internal.site.village.poster_page import resources_for
from tests.support.cli import cunwu
from tests.support.sample import AS_OF, copy_sample

_VIEW_PACKAGES = ("generator._internal.site.", "generator._internal.audit.site.")


class Variable:
    """What one variable or field holds: instances of the package's ``classes``, or dicts with ``keys``."""

    def __init__(self) -> None:
        self.classes: set[type] = set()
        self.keys: defaultdict[str, Variable] = defaultdict(Variable)

    def add_value(self, value: object) -> None:
        """Note a value that a template was given."""
        if _is_ours(type(value)):
            self.classes.add(type(value))
        elif isinstance(value, SimpleNamespace):
            self.add_keys(vars(value))
        elif isinstance(value, Mapping) and _is_lookup_table(value):
            self.add_value(list(value.values()))
        elif isinstance(value, Mapping):
            self.add_keys(value)
        elif isinstance(value, list | tuple):
            for element in value:
                self.add_value(element)

    def add_keys(self, values: Mapping[str, object]) -> None:
        """Note values that a template reads by name."""
        for key, value in values.items():
            self.keys[key].add_value(value)

    def fields(self, classes: Iterable[type]) -> dict[str, Variable]:
        """Return the variable's keys, and the fields of ``classes``."""
        fields: defaultdict[str, Variable] = defaultdict(Variable)
        for owner in classes:
            for name, annotation in _annotations_of(owner).items():
                fields[name].classes.update(_classes_in(annotation))
        return {**fields, **self.keys}

    def has(self, path: list[str]) -> bool:
        """Return whether a template can follow ``path`` from this variable."""
        if not path:
            return True
        field = self.fields(self.classes).get(path[0])
        return field is not None and field.has(path[1:])


def _is_ours(candidate: object) -> bool:
    return inspect.isclass(candidate) and candidate.__module__.startswith("generator.")


def _is_lookup_table(mapping: Mapping[object, object]) -> bool:
    """Return whether the keys are data, such as villages' names: several values, all of one type."""
    return len(mapping) > 1 and len({type(value) for value in mapping.values()}) == 1


def _classes_in(annotation: Any) -> Iterator[type]:
    owner = get_origin(annotation) or annotation
    if _is_ours(owner):
        yield owner
    for argument in get_args(annotation):
        yield from _classes_in(argument)


@cache
def _annotations_of(owner: type) -> dict[str, Any]:
    """Return the types of a class's public fields and properties. Templates cannot call its methods."""
    annotations = get_type_hints(owner)
    for name, member in inspect.getmembers_static(owner):
        if isinstance(member, property):
            annotations[name] = get_type_hints(member.fget).get("return")
        elif isinstance(member, cached_property):
            annotations[name] = get_type_hints(member.func).get("return")
    return {name: annotation for name, annotation in annotations.items() if not name.startswith("_")}


def template_contexts(work: Path) -> dict[str, Variable]:
    """Render the sample in ``work``, and return what each template was given."""
    contexts: defaultdict[str, Variable] = defaultdict(Variable)
    render = jinja2.Template.render

    def recording_render(template: jinja2.Template, *arguments: Any, **keywords: Any) -> str:
        contexts[str(template.name)].add_keys(dict(*arguments, **keywords))
        return render(template, *arguments, **keywords)

    with patch.object(jinja2.Template, "render", recording_render):
        _render_sample(work)
    return dict(contexts)


def _render_sample(work: Path) -> None:
    root = copy_sample(work)
    # Some variables are computed only for a county that has custom templates.
    (root / "site_config/theme/main.html").write_text('{% extends "base.html" %}', "utf-8")
    with (root / "site_config/county.yaml").open("a", encoding="utf-8") as settings:
        settings.write('downloads: "true"\n')
    built = cunwu("build", "--workers", "1", cwd=root)
    assert built.returncode == 0, built.stdout + built.stderr
    posters = open_posters(root, "qingshi", AS_OF)
    for resource in resources_for(posters.village_data, "2026-09"):
        posters.html_of(resource)


def variable_lines(contexts: Mapping[str, Variable]) -> Iterator[str]:
    """Yield a line for each variable and field."""
    waiting: deque[tuple[str, Variable]] = deque()
    for template, context in sorted(contexts.items()):
        # Shorter names come first, so that a class is listed under view and not under neutral_view.
        for name in sorted(sorted(context.keys), key=len):
            waiting.append((f"{template} {name}", context.keys[name]))
    top_level = {path for path, _variable in waiting}
    listed: set[type] = set()
    while waiting:
        path, variable = waiting.popleft()
        yield path
        classes = variable.classes if path in top_level else variable.classes - listed
        listed |= classes
        views = [owner for owner in classes if owner.__module__.startswith(_VIEW_PACKAGES)]
        followed = variable.fields(views)
        for name in sorted(variable.fields(classes)):
            waiting.append((f"{path}.{name}", followed.get(name, Variable())))


def missing_lines(lines: Iterable[str], contexts: Mapping[str, Variable]) -> Iterator[str]:
    """Yield the lines whose variable or field a template can no longer read."""
    for line in lines:
        template, path = line.split()
        if template not in contexts or not contexts[template].has(path.split(".")):
            yield line


if __name__ == "__main__":
    with TemporaryDirectory() as folder:
        print("\n".join(sorted(variable_lines(template_contexts(Path(folder))))))
