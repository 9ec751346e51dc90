"""Every positive is found and no look-alike is: two tables of templates, filled at each run."""

from __future__ import annotations

import random

import pytest

from generator.privacy.detectors.detect_personal_data import detect
from generator.privacy.detectors.prefilter import is_suspicious, may_block
from tests.support.privacy.generators import fill

pytestmark = pytest.mark.slow

FILLINGS = 12
# Kind, heading, text. Where the kind is a family of kinds, any of them will do.
POSITIVES = r"""
citizen-id | | {id}
citizen-id | 备注 | {id}
citizen-id | 身份证号 | {id}
citizen-id | 摘要 | 付{name}误工费（{id}）
citizen-id | 凭证号 | {id}
citizen-id | 编号 | {idx}
citizen-id | 合同编号 | {id}
citizen-id | | {idx.small}
citizen-id | | {id.wide}
citizen-id | | {idx.wide}
citizen-id | | {id.spaced}
citizen-id | | {id.dashed}
citizen-id | | {id.dotted}
citizen-id | | {id.singles}
citizen-id | | {id.lines}
citizen-id | | {id.unseen}
citizen-id | | 身份证{id.ten}，后面{id.rest}
citizen-id | | {id.ten}，后面{id.rest}
citizen-id | | 前段{id.ten}后段{id.rest}
citizen-id | | {id.a}（空格）{id.b}（空格）{id.c}
citizen-id | | {id.a}，{id.b}，{id.c}
citizen-id | | 身份证号：{id.ten}\n{id.rest}
citizen-id | | 户主{name}，身份证{id}，联系村委会
citizen-id | | {name}{id}
citizen-id | | zhangsan{id}.jpg
citizen-id | | 低保/{name}_{id}.pdf
citizen-id | | ID:{id}
citizen-id | | 证件号码 {id} 有效期至2036-03-05
citizen-id | | {id}、{id_2}
citizen-id | | {id}{mobile}
citizen-id | | {mobile}{id}
citizen-id | | {idx}43
citizen-id | | 残疾证号{id}43
citizen-id | 残疾证号 | {id}43B1
citizen-id | 身份证号码 | {near}
citizen-id | 公民身份号码 | {near.spaced}
citizen-id | | 身份证：{near}
citizen-id | | "{id}"
citizen-id | | '{id}
citizen-id | | [{id}]
citizen-id | | 身份证號{id}，2026-03-05 发放 300.00 元
citizen-id | | 2026-03-05 {id} 300.00
citizen-id | | <!-- {id} -->
citizen-id | | # 户主 {id}
citizen-id | | https://example.invalid/q?id={id}
citizen-id | 代码 | {near} {id}
residence-permit | | {permit}
residence-permit | 证件号 | {permit.spaced}
residence-permit | | {foreigner}
residence-permit | | 永久居留证{oldforeigner}
citizen-id-15 | | {old}
citizen-id-15 | 身份证号 | {old}
citizen-id-15 | | {old.spaced}
citizen-id-15 | | 老身份证 {old} 已换
citizen-id-15 | | {old.wide}
mobile | | {mobile}
mobile | 联系电话 | {mobile}
mobile | 备注 | {name}，{mobile}
mobile | 凭证号 | {mobile}
mobile | | 电话{mobile.spaced}
mobile | | {mobile.spaced}
mobile | | {mobile.dashed}
mobile | | {mobile.dotted}
mobile | | {mobile.wide}
mobile | | {mobile.singles}
mobile | | {mobile.unseen}
mobile | | +86{mobile}
mobile | | +86 {mobile.spaced}
mobile | | +86-{mobile}
mobile | | 0086{mobile}
mobile | | 0086 {mobile.dashed}
mobile | | 86{mobile}
mobile | | 0{mobile}
mobile | | (86){mobile}
mobile | | 手机：{mobile}（微信同号）
mobile | | 微信{mobile}
mobile | | wx{mobile}
mobile | | Tel{mobile}
mobile | | tel:{mobile}
mobile | | {mobile}@example.invalid
mobile | | 公示/{name}{mobile}.xlsx
mobile | | {mobile}、{mobile_2}
mobile | | {mobile} {mobile_2}
mobile | | {mobile}/{mobile_2}
mobile | | 手机{mobile.a}，{mobile.b}，{mobile.c}
mobile | | 电话{mobile.a}转{mobile.b}转{mobile.c}
mobile | | {mobile}.0
mobile | | 合同 2024-03，联系 {mobile}
mobile | | （{mobile}）
mobile | 收入 | {mobile}
mobile | | 项目合同负责人{name} {mobile}
mobile | | 采购员{name}：{mobile}
landline | 项目 | 项目负责人{name} {landline}
landline | | {landline}
landline | 家庭电话 | {landline}
landline | 备注 | 宅电 {landline}
landline | | {name}家电话：{landline}
landline | | ({landline})
landline | | 户主电话{landline}
landline | | {name} {landline} 白天打
bank-card | | {card}
bank-card | 银行卡号 | {card}
bank-card | 备注 | 打卡{card}
bank-card | | {card.spaced}
bank-card | | {card.dashed}
bank-card | | {card.wide}
bank-card | | {card.unseen}
bank-card | 凭证号 | {card}
bank-card | | 农行{card}{name}
bank-card | | {card16}
bank-card | | {card16.spaced}
bank-card | | 卡号：{card16.dashed}
bank-card | | 转{name}（{card}）300.00 元
bank-card | | 合同款打 {card}
account | | {account}
account | 一卡通账号 | {account}
account | 账号 | {account}
account | 卡号 | {four}{four_2}
account | 存折号 | {four}{four_2}{four_3}
account | | 一卡通{account}
account | | 存折账号：{four}{four_2}1
account | 备注 | {account}
account | | 信用社{four}{four_2}{four_3}
account | | 账号 6{four}{four_2}{four_3}
social-card | 社保卡号 | 8{four}{four_2}
social-card | | 社保卡 9{four}{four_2}
social-card | 社会保障卡号 | B{four}{four_2}
passport | 护照号 | {passport}
passport | | 护照{passport}
passport | | 通行证号码：C{four}{four_2}
passport | 回乡证 | H{four}{four_2}
passport | 证件号 | {passport}
passport | | 台胞证 0{four}{four_2}1
plate | | {plate}
plate | 备注 | {plate} 加油
plate | | {greenplate}
plate | | {name}的车{greenplate}
plate | 摘要 | 付{plate}运费
masked | | {id.a}********{id.last4}
masked | 身份证号 | {id.a}********{id.last4}
masked | | {id.first3}**************{id.last}
masked | | {id.a}XXXXXXXX{id.last4}
masked | | {id.a}××××××××{id.last4}
masked | | {id.a}＊＊＊＊＊＊＊＊{id.last4}
masked | | {id.a}●●●●●●●●{id.last4}
masked | | {id.a}****{id.last4}
masked | | {id.ten}****{id.last4}
masked | | {name}（{id.a}**** ****{id.last4}）
masked | 证件号码 | {id.first4}**************
masked | | {mobile.first3}{mobile.b}**{mobile.last}0
masked | 手机 | {mobile.first3}{mobile.b}*{mobile.first3}
address | 住址 | 幸福路12号
address | 家庭住址 | 三组12号
address | | 家住人民路18号3栋2单元501室
address | | {name}，住和平街 26 号
address | | 何秀英，3栋2单元501
address | | 何秀英，5号楼3单元402室
address | | 何秀英，12幢101室
address | 户籍地址 | 竹园村3组12号
health | | {name}因高血压住院
health | | 慰问{name}（尿毒症）
health | | {name}，肢体残疾二级
health | 姓名 | {name}（精神病人）
health | | 户主{name}患有肺结核
health | | {name}之子脑瘫
health | | 村民{name}癌症手术补助
minor | | {name}，12岁
minor | | {name}，青石小学三年级2班
minor | | 资助{name}（孤儿）500 元
minor | | {name} 9 周岁
minor | | 学生{name}，县一中初二
minor | | {name}之女，六岁
birth-date | 出生日期 | {birthday}
birth-date | 出生年月 | 1949-12
birth-date | 生日 | {birthdayhan}
birth-date | | 何秀英，出生于{birthdayhan}
birth-date | | 何秀英，生于{birthday}
birth-date | | 何秀英，{birthdayhan}出生
birth-date | | 何秀英，{birthdayhan}生
birth-date | 出生日期 | {birthday8}
birth-date | | 何秀英，出生：{birthday8}
citizen-id |  | {id.a} {id.b}{id.c}
citizen-id |  | {id.a}{id.b} {id.c}
citizen-id |  | （{id.a}）{id.b}-{id.c}
citizen-id |  | {id.a}/{id.b}/{id.c}
citizen-id |  | {id.a}_{id.b}_{id.c}
citizen-id |  | {id.a}　{id.b}　{id.c}
citizen-id |  | {id.a}—{id.b}—{id.c}
citizen-id |  | {id.a}…{id.b}…{id.c}
citizen-id |  | {id.a}:{id.b}:{id.c}
citizen-id |  | {id.a}a{id.b}b{id.c}
citizen-id |  | {id.a}出生{id.b}尾{id.c}
citizen-id |  | 身份证前六位{id.a}，出生日期{id.b}，后四位{id.c}
citizen-id |  | {id.a}<br>{id.b}<br>{id.c}
citizen-id |  | {id.a}**{id.b}**{id.c}
citizen-id |  | 身份证号码是{id.ten}然后是{id.rest}
citizen-id |  | {id.ten}接{id.rest}
citizen-id |  | {id.ten}…后面…{id.rest}
citizen-id |  | ＩＤ：{id.wide}
citizen-id |  | {id}300.00
citizen-id |  | {id}张三
citizen-id |  | 张三{id}男
citizen-id |  | "身份证号":"{id}"
citizen-id |  | 身份证号={id}&tel=1
citizen-id |  | {id},{mobile}
citizen-id |  | {id}	{mobile}
mobile |  | 我的号码是{mobile.a}-{mobile.b}{mobile.c}
mobile |  | {mobile.a}{mobile.b}-{mobile.c}
mobile |  | {mobile.a}.{mobile.b}.{mobile.c}
mobile |  | ({mobile.a}){mobile.b}{mobile.c}
mobile |  | {mobile.a}/{mobile.b}/{mobile.c}
mobile |  | {mobile.a}_{mobile.b}_{mobile.c}
mobile |  | ＋86 {mobile.wide}
mobile |  | +86（{mobile}）
mobile |  | （+86）{mobile}
mobile |  | 手机号{mobile}，或{mobile_2}
mobile |  | 手机{mobile}分机
mobile |  | 张三手机{mobile}李四手机{mobile_2}
mobile |  | 联系人：张三 联系电话：{mobile}
mobile |  | {mobile}(张三)
mobile |  | {mobile}转
mobile |  | ☎{mobile}
mobile |  | 📱{mobile}
mobile |  | QQ微信同号{mobile}
mobile |  | 微信号 wx{mobile}
mobile |  | 邮箱{mobile}@qq.com
landline |  | 电话：010-6{four}123
landline |  | 0816 2{four}12
landline |  | 0816-2{four}12转801
landline |  | 0816-2{four}12-801
landline |  | （0816）2{four}12
landline |  | 0086-816-2{four}12
landline |  | +86 816 2{four}12
landline |  | +86-10-8{four}123
landline |  | 家庭电话2{four}12
landline |  | 宅电：8{four}123
bank-card |  | 农行卡{card.spaced}
bank-card |  | 开户行：农行 账号：{card}
bank-card |  | 一卡通{card.dotted}
citizen-id |  | 社保卡号{id}
citizen-id |  | 社会保障号{id.spaced}
social-card |  | 医保卡号{four}{four_2}
plate |  | 渝B1{four}A
plate |  | 川A·F1{four}
plate |  | 车牌号：皖M{four}5
plate |  | 鲁Q{four}挂
plate |  | 津A{four}警
plate |  | 粤Z{four}港
plate |  | 京A·{four}学
plate |  | 车牌苏E·{four}N
passport |  | 证件号码 A1{four}56(7)
passport |  | 护照 EA{four}123
passport |  | 通行证 W{four}{four_2}
passport |  | 台湾居民来往大陆通行证{four}{four_2}
residence-permit |  | 外国人永久居留身份证 {foreigner}
masked |  | 身份证 {id.a}*******{id.last4}
masked |  | {id.a}......{id.last4}
masked |  | {id.a}————{id.last4}
masked |  | {id.a}_______{id.last4}
masked |  | {id.a}########{id.last4}
masked |  | {id.a}？？？？？？？？{id.last4}
masked |  | 身份证尾号{id.last4}
masked |  | {card.a}****{card.d}{card.e}
citizen-id | 姓名 | {name} {id}
masked | 身份证 | {id.a}** *****{id.last4}
mobile | 手机号 | {mobile}
mobile | 联系方式 | {mobile.spaced}
landline | 联系方式 | 2{four}12
account | 银行账户 | {account}
account | 开户账号 | {four}{four_2}{four_3}
health | 户主 | {name}（残疾）
health | 姓名 | {name}，肝癌
health | 备注 | {name}系二级残疾
health | 备注 | 户主{name}住院治疗
health | 备注 | {name}（低保户，白血病）
birth-date | 出生 | {birthday8}
birth-date | 出生日期 | {birthdayhan}
birth-date | 出生日期 | 49-12-31
birth-date | 出生年月 | 1949.12
birth-date | 出生年月 | 195003
birth-date | 备注 | {name}，{birthdayhan}出生，12岁
birth-date | 备注 | {name}，女，2015年3月生
minor | 学生姓名 | {name}，青石小学五（2）班
minor | 备注 | {name}就读青石中学初一3班
address | 家庭住址 | 青石村三组12号
address | 家庭地址 | 幸福小区3号楼2单元501
address | 现住址 | 中山路100弄5号601室
address | 备注 | {name}住青石村五组 8 号
address | 备注 | {name}，幸福路12号3-501
"""
LOOKALIKES = """
统一社会信用代码 | {credit}
备注 | {credit}
 | {credit}
 | 承接单位 {credit}，合同金额 80000.00 元
 | {creditdigits}
统一社会信用代码 | {creditdigits}
信用代码 | {credit} {credit_2}
代码 | {division}
 | {division}
现代码 | {division}
原代码 | {division}
 | 区划代码由{division}改为{division_2}
凭证号 | 记-001
凭证号 | {serial18}
凭证号 | {stamped}
凭证号 | {invoice8}
凭证号 | 银付字第 {four} 号
合同编号 | {serial18}
合同编号 | {near}
合同编号 | GF-2020-0101
合同编号 | HT{stamped}
合同 | 2024-03
 | 合同 2024-03
 | 合同编号：{near}
 | 合同编号 {serial18}
 | 合同 GF-2026-0312-2345678
 | 合同号：XC-{today8}-{four}
文号 | 青石集合〔2026〕03 号
文号 | 示范县农补〔2026〕1 号
 | 清溪府发〔2022〕31 号
 | 依据示范县民〔2025〕12 号
发票号码 | {invoice}
发票号码 | {invoice8}
 | 发票 {invoice}
 | 发票号码：{invoice}
 | 数电发票{invoice}、{invoice_2}
 | 电子发票 {invoice8} 两张
票据号 | {four}{four_2}{four_3}{four_4}5
流水号 | {stamped}
流水号 | {serial18}
 | 银行流水 {stamped}
 | 流水号：{near}
 | 交易流水号{serial18}
订单号 | {serial18}
 | 订单 {serial18}
 | 快递单号 {serial16}
 | {stamped}
备注 | {stamped}
 | {today8}{clock}
 | {today} {clock}
 | {today}T{clock}+08:00
 | {today}T{clock}.123456
时间 | {today} {clock}
 | {today}
 | {today} {today_2}
 | {today}至{today_2}
 | {today} {today_2} {today_3} {today_4}
 | {today}、{today_2}、{today_3}
 | 2026 年 3 月 5 日至 2026 年 12 月 31 日
 | {today8}
日期 | {today8}
 | 1767225600
 | 1767225600000
 | 176722560012
校验值 | {sha256}
 | {sha256}
 | sha256:{sha256}
 | {sha256}  finance/2026-03.csv
 | {commit}
 | 提交 {commit}
 | {uuid}
 | urn:uuid:{uuid}
金额 | {yuan}
金额 | {yuancommas}
 | 合计 {yuan} 元
 | 合计{yuancommas}元
 | {yuan} {yuan_2} {yuan_3}
 | {yuan} {yuan_2} {yuan_3} {yuan_4} {yuan_5}
 | 0.{mobile}
 | ¥{yuancommas}
 | 收入 {yuan}，支出 {yuan_2}，结余 {yuan_3}
结余 | 656881.80
收入 | 100000000
 | 12,345,678,901.00
 | 投资 1500000 元，到位 1000000 元
 | 2026 年预算 12345678.90 元
账户 | 银行
账户 | 现金
账户 | 村集体基本账户
摘要 | 银行手续费 12.00 元
摘要 | 支付电话费 320.00 元
摘要 | 存折补办工本费 10 元
摘要 | 付 3 月电话费（{yuan} 元）
 | 转入 {yuan} 元
 | 银行存款 1234567.89 元
 | 收款 1500000 元
经度 | {longitude}
纬度 | {latitude}
坐标 | {longitude},{latitude}
 | {longitude}, {latitude}
 | 位于 {longitude} {latitude}
 | 经度 {longitude} 纬度 {latitude}
户主 | 张**
户主 | 李*
户主 | 欧阳**
姓名 | 买买提·*
 | 张**
户主 | 简某甲
 | **重要**：请按时公开
 | ******
 | 3*4*5
 | 2×3×4 米
 | 长 12×宽 3.5 米
 | 100*200
 | 400-800-1234
 | 12345
 | 拨打 12388 举报
 | 96 个村、12345 热线
 | 95588
监督电话 | 000-10010001
 | 值班室 000-10019999
phone | 000-12345678
 | 第 1、2 号窗口
 | 村口 1 号门面第二季度租金
 | 1 号综合窗口
 | 老街 1 至 9 号院
 | 3 号楼下水管道疏通
 | 三号楼加装电梯居民协商会
 | 单元门闭门器更换
 | 楼梯扶手和夜灯，四个单元
 | 镇政府办公楼二楼 201 会议室
 | 服务中心 3 栋 201 室办理
 | 县政务服务大厅 2 号窗口
地址 | 清溪镇便民服务中心
 | 高血压糖尿病免费筛查 120 人
 | 残疾人证申请代收
 | 残疾人辅具租借点
 | 松材线虫病防治
 | 动物防疫：非洲猪瘟、口蹄疫
 | 大病保险政策宣传
 | 城乡居民医保参保率 96.8%
 | 春节慰问 80 岁以上老人 38 人
 | 80 至 89 周岁的本县户籍老人
 | 年满十八周岁的村民
 | 16 周岁以下儿童 12 人
 | 奖励考上大学学生 6 人
 | 留守儿童周末陪伴
 | 青石小学操场周末开放
 | 村小学旧址
 | 困境儿童保障 3 人
 | 选举委员会产生日 2026-03-12
选举委员会产生日 | 2026-03-12
 | 生猪 2026-03-05 检疫
 | 2026-03-05 生产用水
 | 出生登记 3 人
 | 生育登记代办
 | 周一至周五 9:00–17:00
 | 每天 8:30-18:00
 | 第 3 期 2026-03-05 至 2026-03-20
 | S-2026-0012
 | X-2026-02
 | V017
编号 | K01
编号 | 001
 | PE100 管 φ110 {count} 米
 | C30 混凝土 {count} 立方
 | 云A 段渠道
 | 青石村新建 B12 号桥
 | 10.0.0.1
 | 192.168.100.200
 | v1.2.3-20260305
 | {small} {small_2} {small_3} {small_4}
 | {count} 户 {count_2} 人 {count_3} 亩 {count_4} 元
 | 一组 {count} 户 {count_2} 人，二组 {count_3} 户 {count_4} 人
 | 参选率 93.62%，应到 {count}，实到 {count_2}
 | ISBN 978-7-100-00000-0
 | GB/T 2260-2007
 | GB 11643-1999
项目代码 | 2026-500241-04-01-123456
不动产单元号 | 500241101201GB00001F00010001
承包合同编号 | 500241101201010001J
许可证号 | 12{four}{four_2}{four_3}8
设备序列号 | {serial16}
 | 设备序列号 SN1{four}{four_2}00
 | 海拔 1234.5 米，面积 23.60 平方公里
 | 2020 2021 2022 2023
 | 2023-2024-2025-2026
 | 2024、2025、2026 三年
 | 0000000000000000
 | 1111111111111111
 | --------------------
 | 张贴 60 份，发放手册 1500 本
 | 电话会议 2026-03-05 召开
 | 手机信号塔 2 座
 | 联系群众 {count} 户
 | 家庭医生签约 {count} 户
 | 办理居住证 {count} 张
 | 本人身份证件
 | 领取身份证 {count} 张
 | 护照、通行证不在村办理
 | 付清溪镇政府 2025 年水利工程款 123456.78 元（发票 {invoice8}）
 | 施工合同 QX-2026-{four}，工期 2026-03-05 至 2026-09-30
 | 增值税电子普通发票号码 {invoice}
 | 发票代码 0{invoice8}123 发票号码 {invoice8}
 | 建设工程规划许可证 建字第 {division} 号
 | 不动产权证号：渝（2026）秀山县不动产权第 00{invoice8} 号
 | 渝 AJ 许可〔2026〕12 号
 | 京 ICP 备 {invoice8} 号
 | 渝 ICP 备 20260305 号-1
 | 演备 00000000 号
 | 鄂建安函〔2026〕{four} 号
 | 京津冀 2026 年规划
 | 贵州省 K12 段
 | 新A区 12 栋改造
 | 川 G318 线 K12+{small}
 | G318 国道 K1234+567
 | 湘西 X045 县道
 | 闽江 B1 标段
 | 青 A 组 20 户
 | 浙A标段 12345.67 元
 | 长宽高 1200×800×600 mm
 | 电压 380V 功率 12000W
 | 2026-03-05 08:30:00 2026-03-05 17:30:00
 | 20260305083000
 | 202603050830001234
 | 时间戳 1767225600123
 | IP 192.168.1.100 端口 8080
 | 经纬度：106.123456,29.654321
 | E106.1234567890 N29.1234567890
 | （106.55012345678，29.56012345678）
 | 面积 1234567.8901 平方米
 | 3.1415926535897932
 | 0.1234567890123456789
 | 比例 33.333333333333336%
 | 合计：1,234,567.89 元；其中 234,567.89
 | 123 456 789.00
 | 1 234 567.89
 | {small} {small_2} {small_3}
 | 一组 12 号井、二组 13 号机井
 | 三组 5 号塘清淤
 | 幸福路 12 号门面招租
 | 人民路 12 号院改造
 | 人民路 18 号（镇政府）
 | 中山路 1-9 号雨污分流
 | 清溪镇文化路 26 号清溪镇人民政府
 | 会议地点：村委会二楼 201 室
 | 3 栋 2 单元管道维修
 | 5 号楼 3 单元 门禁维修
 | 1 栋至 12 栋外墙
 | 12 栋 402 户居民
 | 3 单元 24 户
 | 残疾人 12 人，低保 30 户
 | 残疾人两项补贴 12 人 9600 元
 | 精神文明建设经费
 | 慰问困难党员 5 人
 | 重病户 3 户
 | 因病致贫 3 户
 | 妇女两癌筛查
 | 疫苗接种 1200 剂
 | 肺结核防治宣传
 | 高血压、糖尿病患者健康管理 120 人
 | 学校 3 年级以上学生 20 人
 | 青石小学 6 个班
 | 青石小学二年级捐书 30 册
 | 儿童之家 2 处
 | 未成年人保护宣传
 | 留守儿童关爱 15 人
 | 60 岁以上 120 人，18 岁以下 80 人
 | 7 岁至 14 岁儿童
 | 3—6 岁儿童早教
 | 适龄儿童 6 周岁入学
 | 出生人口 3 人，死亡 2 人
 | 2026 年 1 月出生医学证明办理 3 件
 | 新生儿参保登记
 | 生日蛋糕 12 个
 | 产生于 2026-03-12
 | 投产日 2026-03-05
 | 农历 2026 年
凭证号 | {stamped}
凭证号 | 转字 {invoice8} 号
票据号 | {invoice8}
账户 | 中国农业银行清溪支行
开户行 | 农商行清溪支行
电话费 | 320.00
电话 | 12345
电话 | 400-123-4567
手机 | 无
联系方式 | 见公开栏
身份证 | 已核
身份证号 | 不公开
身份证号 | ***
出生日期 | 保密
年龄 | 60 岁以上
年龄段 | 7-14
学校 | 青石小学
住址 | 一组
地址 | 幸福小区3号楼2单元501
地址 | 清溪镇人民政府
户主 | 欧阳**
户主 | 古丽·*
户主 | 张*
负责人 | 张三
经手人 | 李四
姓名 | 张三
姓名 | 合计
备注 | 同上
页码 | 第 1 页 共 12 页
编号 | 2026031200{four}
编号 | ZY-{division}-01
代码 | {division}001
行政区划 | {division}
 | 村代码{division}、{division_2}
 | {credit}、{credit_2}
 | （{credit}）
 | {credit}示范县养蜂协会
 | 税号{credit}
开票信息 | {credit} {name}
sha256 | {sha256}
 | "sha256": "{sha256}"
 | commit {commit} (2026-03-05)
 | #{commit}
 | v2.10.3+build.20260305
 | ISSN 1000-1234
 | ISBN 9787100123457
 | 条码 69012345678{small}
 | 6901234567892
 | 90 10 20 30 40 50 60 70
 | 93.62% 88.75% 12.5%
 | +1234567.89 -1234567.89
 | 2026/03/05-2026/12/31
 | 2026.03.05—2026.12.31
 | 03-05 08:30
备注 | 20260601{four}{four_2}9
 | 合同 GF-2026-03122345678
凭证号 | 12{id}
"""


def rows(table: str) -> list[list[str]]:
    """Return the cells of a table of templates, one row a line."""
    return [[cell.strip() for cell in line.split("|")] for line in table.strip("\n").split("\n")]


FOUND = [(kind, heading, text.replace("\\n", "\n")) for kind, heading, text in rows(POSITIVES)]
QUIET = [(heading, text) for heading, text in rows(LOOKALIKES)]
# An identity number in a column of accounts is found, whatever it is then called.
NUMBERS = {
    "citizen-id",
    "citizen-id-15",
    "residence-permit",
    "account",
    "bank-card",
    "social-card",
    "passport",
    "mobile",
}


def is_of(kind: str, actual: str) -> bool:
    """Return whether what was found is what a row of the table asks for."""
    return actual.startswith("masked") if kind == "masked" else actual == kind or {kind, actual} <= NUMBERS


def test_nothing_is_missed_and_nothing_is_false(capsys: pytest.CaptureFixture[str]):
    rng = random.Random(20261122)
    missed: list[str] = []
    false: list[str] = []
    for _ in range(FILLINGS):
        for kind, heading, template in FOUND:
            text = fill(template, rng)
            hits = detect(text, heading)
            if not any(is_of(kind, hit.kind) for hit in hits):
                missed.append(f"{kind} | {heading} | {template!r}")
            assert all(0 <= hit.start < hit.end <= len(text) for hit in hits)
            assert is_suspicious(f"{heading}\n{text}\n"), template
            assert may_block(f"{heading}\n{text}\n") or not any(hit.is_error for hit in hits), template
        for heading, template in QUIET:
            for hit in detect(fill(template, rng), heading):
                false.append(f"{hit.kind} | {heading} | {template!r}")
    positives, lookalikes = FILLINGS * len(FOUND), FILLINGS * len(QUIET)
    with capsys.disabled():
        print(
            f"\ntexts: recall {1 - len(missed) / positives:.4%} of {positives} ({len(FOUND)} templates), "
            f"false alarms {len(false) / lookalikes:.4%} of {lookalikes} ({len(QUIET)} templates)"
        )

    assert (sorted(set(missed)), sorted(set(false))) == ([], [])


def test_a_span_is_that_of_the_text_as_given():
    rng = random.Random(7)
    number = fill("{id.wide}", rng)
    text = f"户主：甲\u3000（{number}）备注"

    (hit,) = detect(text)

    assert text[hit.start : hit.end] == number
