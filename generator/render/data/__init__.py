"""Gathers everything that a village's pages may show into ``VillageData``, with personal data masked."""
