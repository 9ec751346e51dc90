# For Shanghai we found only the election rules, which set no deadline, so pages show a suggested date.
name: 上海
due: {}
