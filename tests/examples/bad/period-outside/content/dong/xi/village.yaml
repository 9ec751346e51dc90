slug: xi
name: 溪口村
code: "999901201000"
kind: village
valid_from: "2001-01-01"
valid_to: "2026-01-31"
