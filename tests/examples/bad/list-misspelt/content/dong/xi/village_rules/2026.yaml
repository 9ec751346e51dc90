adopted: 2026-01-25
artcles:
  - Do not dump rubbish.
