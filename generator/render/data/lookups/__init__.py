"""What ``VillageData`` looks up once for all pages: things, replies, guides and articles."""
