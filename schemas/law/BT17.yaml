# Provisions of the Tendering and Bidding Law of the People's Republic of China (amended 2017).
# The article numbers and figures were not checked against the original, and are used only for warnings.
# 条号和数字没有再对照原文，只用于提醒。
id: BT17
title: 中华人民共和国招标投标法（2017 年修正）
short: 招标投标法
valid_from: "2017-12-28"
articles:
  "28": {title: 第二十八条, summary: 投标人少于三个的，应当重新招标, least: "3"}
