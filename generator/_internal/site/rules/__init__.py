"""Village rules: their articles, their editions, and what changed between them."""
