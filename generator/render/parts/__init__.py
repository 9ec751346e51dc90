"""Shared page components: tables, charts, badges, number formatting and QR codes."""
