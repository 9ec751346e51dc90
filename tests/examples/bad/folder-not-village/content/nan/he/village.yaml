slug: he
name: 河村
code: "999902201000"
kind: village
