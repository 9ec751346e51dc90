"""A balance sheet and an income statement as clerks keep them."""

from __future__ import annotations

from generator.importer.documents.identify_document import identify_document
from generator.importer.documents.reading.text_source import read_source
from generator.importer.documents.recognise_document import (
    RecognisedDocument,
    recognise_document,
)
from tests.support.importer.word_documents import index

BALANCE = """资产负债表
编制单位：青石村股份经济合作社,,2026年9月30日,,单位：元
资产,行次,期末余额,年初余额,负债和所有者权益,行次,期末余额,年初余额
流动资产：,,,,流动负债：,,,
货币资金,1,140,100,应付款项,20,20,30
存货,2,,,流动负债合计,21,20,30
流动资产合计,3,140,100,负债合计,22,20,30
固定资产原值,4,300,300,资本,23,200,200
减：累计折旧,5,60,45,未分配收益,24,160,125
固定资产净值,6,240,255,所有者权益合计,25,360,325
资产总计,7,380,355,负债和所有者权益总计,26,380,355
单位负责人：甲某,,会计：乙某
"""
INCOME = """收益及收益分配表
编制单位：青石村股份经济合作社,2026年度,,单位：元
项目,行次,上年金额,本年金额
一、经营收入,1,700,900
减：管理费用,2,110,120
其中：运转支出,3,50,60
二、经营收益,4,590,780
三、收益总额,5,590,780
四、净收益,6,590,780
五、可分配收益,7,590,780
减：向成员分配,8,90,80
六、年末未分配收益,9,500,700
"""


def read(text: str) -> tuple[str, RecognisedDocument]:
    blocks = read_source("表.csv", text.encode())
    item = identify_document("表.csv", blocks, index())[0]
    return item, recognise_document(index().items[item][-1], blocks)
