# Provisions of the People's Mediation Law of the People's Republic of China (2010).
# The article numbers and figures were not checked against the original, and are used only for warnings.
# 条号和数字没有再对照原文，只用于提醒。
id: PM10
title: 中华人民共和国人民调解法（2010 年）
short: 人民调解法
valid_from: "2011-01-01"
articles:
  "8": {title: 第八条, summary: 人民调解委员会由委员三至九人组成, least: "3", most: "9"}
