# Provisions of the Regulations for the Implementation of the Land Administration Law (revised 2021).
id: LR21
title: 中华人民共和国土地管理法实施条例（2021 年修订）
short: 土地管理法实施条例
valid_from: "2021-09-01"
articles:
  "34-apply": {title: 第三十四条, summary: 按户向村里的集体经济组织申请；没有这个组织的，向村民小组或者村民委员会申请}
  "34": {title: 第三十四条, summary: 申请经村民集体讨论通过、在本集体公示以后，报乡镇政府审批；占农用地的，还要办农用地转用手续}
