# Provisions of the Land Administration Law of the People's Republic of China (amended 2019).
id: LA19
title: 中华人民共和国土地管理法（2019 年修正）
short: 土地管理法
valid_from: "2020-01-01"
articles:
  "62": {title: 第六十二条, summary: 一户只能有一处宅基地，面积不超过本省的标准，由乡镇政府审核批准}
  "62-refused": {title: 第六十二条, summary: 建房不得占永久基本农田；把住宅卖了、租了或者送了人再申请的，不批}
