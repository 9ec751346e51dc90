# Provisions of the Rural Land Contracting Law of the People's Republic of China (amended 2018).
# The article numbers and figures were not checked against the original, and are used only for warnings.
# 条号和数字没有再对照原文，只用于提醒。
id: LC18
title: 中华人民共和国农村土地承包法（2018 年修正）
short: 农村土地承包法
valid_from: "2019-01-01"
articles:
  "21": {title: 第二十一条, summary: 耕地的承包期为三十年, years: "30"}
  "21-grass": {title: 第二十一条, summary: 草地的承包期为三十年至五十年, years: "50"}
  "21-forest": {title: 第二十一条, summary: 林地的承包期为三十年至七十年, years: "70"}
