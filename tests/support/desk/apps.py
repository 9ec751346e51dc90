"""The desk's application. Each test has its own, but a process compiles routes and templates once."""

from __future__ import annotations

from typing import Any
from unittest.mock import patch

from flask import Flask
from werkzeug.routing import Map, Rule

from generator.desk.app import create_app
from generator.desk.web.app_context import AppContext
from generator.render.templating.template_cache import TemplateCache

_rules: dict[str, Rule] = {}


class _SharedRule(Rule):
    """A route that stays compiled for the first application that had it; all have the same settings."""

    def bind(self, map: Map, rebind: bool = False) -> None:
        if self.map is None:
            super().bind(map, rebind)


def app_for(context: AppContext) -> Flask:
    """Return what ``create_app`` does."""
    with patch.object(Flask, "url_rule_class", staticmethod(_shared_rule)):
        app = create_app(context)
    app.jinja_env.bytecode_cache = TemplateCache(app.jinja_env)
    return app


def _shared_rule(address: str, *, methods: set[str], **options: Any) -> Rule:
    key = repr((address, sorted(methods), options))
    if key not in _rules:
        _rules[key] = _SharedRule(address, methods=methods, **options)
    return _rules[key]
