"""Makes up the year 2026 of honest villages, with the innocent explanations of the red flags built in.

Every table agrees with the ledger. Clerks word their rows differently, and those of odd seeds write no keys.
It is written from what villages do, and not from the rules: never change a case because a rule raises it.
"""

from __future__ import annotations

import hashlib
import json
import random
from collections import defaultdict
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

from generator.check.books.village_books import Books, months_between
from tests.support.flags.books import books_of

_HEADS = {
    "finance": "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注,票据",
    "contracts": "合同号,主体,标的,承包方,关系,决议,签订日,开始日,到期日,数量,计量单位,单价,年租金,"
    "年租金大写,本年应收,已收,欠收,约定付款日,状态,合同类型,备注",
    "resources": "编号,主体,名称,种类,坐落,面积,发包,自用,闲置,备注",
    "projects": "项目号,主体,项目,预算,资金来源,决议,开标日,施工单位,"
    "合同价,结算价,已付,开工日,完工日,验收日,进度,备注,不经村账",
    "cadre_pay": "编号,主体,岗位,人数,标准,计算单位,数量,发放金额,标准依据,备注",
    "special_funds": "编号,主体,资金名称,来源,指定用途,上期结转,收到,使用,结余,用在哪里,不经村账",
    "debts": "编号,主体,种类,对方,事由,期初余额,本期增加,本期减少,期末余额,约定日,备注",
    "land_compensation": "编号,主体,项目,补偿种类,面积,每亩标准,收到,集体留用,分配到户,未分配,"
    "涉及户数,户均,决定会议,成员总数,同意人数,备注,不经村账",
    "subsidy": "编号,组,户主,数量,单位,标准,金额,备注",
    "welfare_list": "编号,组,户主,类别,保障人数,数量,单位,标准,金额,起始年月",
}
_GROUPS = ("一组", "二组", "三组", "四组", "五组", "六组")
_BUILDERS = (
    "川水建筑队",
    "宏远建设有限公司",
    "永固路桥工程队",
    "青禾水利工程有限公司",
    "兴村劳务合作社",
    "大成建筑公司",
)
# What a village buys now and then: category, least and most in 元, and the wordings.
_PURCHASES = (
    ("办公费", 60, 600, "购打印纸 硒鼓和墨粉 办公用品 订党报党刊 复印装订费 制作公示牌 电脑维修"),
    ("维修养护", 300, 4900, "{}水渠清淤 {}机耕道补坑 修{}提灌站水泵 {}路灯维修 {}水管抢修 村委会屋顶补漏"),
    ("环境卫生", 100, 2600, "购垃圾桶 公厕清掏 {}卫生死角清理 购扫帚和手套 河道漂浮物打捞"),
    ("公益事业", 300, 4800, "广场健身器材 防溺水警示牌 {}安装护栏 坝坝电影放映 农家书屋书架"),
    ("会议学习", 50, 700, "村民代表会议资料 党员学习用书 种植技术培训 院坝会饮用水"),
    ("其他支出", 200, 4700, "果园肥料 农机柴油 集体资产保险费 购树苗 测绘费 法律咨询费"),
)


@dataclass(frozen=True)
class _Entry:
    day: date
    summary: str
    category: str
    amount: Decimal  # negative: it goes out
    account: str
    remark: str
    receipt: str


def _day(month: int, day: int) -> date:
    return date(2026, month, day)


class HonestVillage:
    """The ``files`` and ``private`` files of one village, and the names of the rarer ``cases`` in them."""

    def __init__(self, seed: int) -> None:
        self.seed, self.random = seed, random.Random(seed)
        self.has_keys, self.clerk = seed % 2 == 0, seed % 3
        self.scans = ("all", "large", "all", "none")[seed // 2 % 4]
        self.files: dict[str, str] = {}
        self.private: dict[str, str] = {}
        self.cases: list[str] = []
        self.entries: list[_Entry] = []
        self.tables: dict[str, list[list[object]]] = defaultdict(list)
        self.grants: list[tuple[str, str, date, int, date]] = []
        self.names = [
            f"{a}氏{b}{c}" for a in "甲乙丙丁戊己庚辛" for b in "青春秋冬山水" for c in "松禾兰梅田川"
        ]
        self.random.shuffle(self.names)
        self.officers = [self.names.pop() for _ in range(5)]
        for part in (self.people, self.pay, self.running_costs, self.odd_payments, self.land, self.works):
            part()
        for part in (self.compensation, self.loans, self.lists, self.write):
            part()

    def has(self, case: str, chance: float = 0.5) -> bool:
        """Draw whether this village has a case."""
        if self.random.random() < chance:
            self.cases.append(case)
        return case in self.cases

    def say(self, *wordings: str) -> str:
        """Return this clerk's wording."""
        return wordings[self.clerk % len(wordings)]

    def key(self, kind: str, number: str) -> str:
        return f"（{kind} {number}）" if self.has_keys else ""

    def receipt(self, caption: str = "发票") -> str:
        digest = hashlib.sha256(f"{self.seed}/{len(self.entries)}".encode()).hexdigest()
        return f"{caption} sha256:{digest}"

    def spend(self, day, summary, category, amount, remark="", *, receipt=None, account="银行") -> None:
        is_scanned = self.scans == "all" or (self.scans == "large" and amount > 5000)
        receipt = self.receipt() if receipt is None else receipt
        # The last weeks' receipts are not scanned yet.
        receipt = receipt if is_scanned and day < _day(12, 18) else ""
        self.entries.append(_Entry(day, summary, category, -Decimal(amount), account, remark, receipt))

    def receive(self, day, summary, category, amount, remark="", *, account="银行") -> None:
        self.entries.append(_Entry(day, summary, category, Decimal(amount), account, remark, ""))

    def document(self, name: str, **fields: object) -> None:
        lines = (f"{k}: {json.dumps(v, ensure_ascii=False, default=str)}\n" for k, v in fields.items())
        self.files[f"{name}.yaml"] = "".join(lines)

    def meeting(self, day: date, topic: str, decision: str, *, is_entered: bool = True, **parts) -> str:
        """Hold a meeting; return how the clerk cites it."""
        votes = {
            "会议": "村民代表会议",
            "日期": day,
            "应到": "40",
            "实到": "36",
            "同意": "33",
            "反对": "2",
            "弃权": "1",
        }
        if is_entered:
            self.document(
                f"meeting/{day}--m{len(self.files)}",
                议题=topic,
                类别="集体资金物资使用",
                通知日=day - timedelta(11),
                会议日=day,
                公布日=day + timedelta(2),
                主持="村委会主任",
                决议=decision,
                表决=[votes],
                **parts,
            )
        return self.say(
            f"{day} 村民代表会议",
            f"{day.year}年{day.month}月{day.day}日村民代表会议通过",
            f"经{day.year}.{day.month}.{day.day}村民代表会议决定",
        )

    def people(self) -> None:
        posts = ("主任", "副主任", "委员", "委员", "委员")
        term = {"任职日": "2024-03-01", "届满日": "2029-02-28"}
        members = [
            {"组织": "村民委员会", "职务": post, "姓名": name, "性别": "男女"[at % 2], **term}
            for at, (post, name) in enumerate(zip(posts, self.officers, strict=True))
        ]
        years = "2024 年 3 月至 2029 年 2 月"
        self.document(
            "roster/2026", 名称="村干部名册", 公布日="2026-01-05", 总人数="5", 任期=years, 名单=members
        )
        watchers = [
            {"职务": post, "姓名": self.names.pop(), "与村（居）委会成员近亲属": "否"}
            for post in ("主任", "委员", "委员")
        ]
        self.document(
            "supervision_committee/2026",
            名称="村务监督委员会",
            推选日="2024-03-01",
            成员数="3",
            任期=years,
            推选="村民会议",
            成员=watchers,
        )

    def pay_row(self, quarter, post, people, rate, unit, count, remark="") -> None:
        rows = self.tables[f"cadre_pay/2026Q{quarter}"]
        figures = (people, Decimal(rate), unit, count, Decimal(people * rate * count))
        rows.append([f"B{len(rows) + 1:02}", "村集体", post, *figures, "镇发〔2026〕2 号", remark])

    def pay(self) -> None:
        head, other = self.random.choice((2200, 2400, 2800)), self.random.choice((1400, 1500, 1800))
        hired, handover = self.has("hired staff"), self.has("handover", 0.3)
        self.meeting(_day(1, 8), "误工补贴人员和标准", "巡山、清沟、值守等出工按天记，每个工 80 元。")
        for month in range(1, 13):
            words = self.say(f"发 {month} 月村干部基本报酬（5 人）", f"付{month}月份村干部工资", "村干部报酬")
            self.receive(
                _day(month, 6), self.say(f"收镇财政拨 {month} 月运转经费", "镇拨运转经费"), "财政补助", 16000
            )
            self.spend(_day(month, 15), words, "干部报酬", head + 4 * other, receipt="")
            if hired:
                words = self.say(f"发 {month} 月聘用文书工资", "聘用文书工资")
                self.spend(_day(month, 15), words, "干部报酬", 1200, receipt="")
        for quarter in range(1, 5):
            self.pay_row(quarter, "村委会主任", 1, head, "月", 3)
            self.pay_row(quarter, "其他村干部", 4, other, "月", 3)
            if hired:
                self.pay_row(quarter, "聘用文书", 1, 1200, "月", 3, "聘用人员，不是村干部")
            for job in self.random.sample(("护林巡山", "清理排水沟", "村道除草", "入户登记", "防汛巡堤"), 2):
                people, days = self.random.randint(3, 8), self.random.randint(1, 5)
                day = _day(quarter * 3 - self.random.randrange(3), self.random.randint(10, 28))
                words = self.say(
                    f"{job}用工 {people * days} 个工", f"付{job}误工费", f"{job}误工补贴{people}人"
                )
                self.spend(day, words, "误工补贴", people * days * 80, receipt="")
                self.pay_row(quarter, job, people, 80, "工", days)
        if handover:
            self.pay_row(1, "离任村干部（交接）", 1, other, "月", 1, "交接期一个月")
            self.spend(_day(1, 16), "离任村干部交接期报酬", "干部报酬", other, receipt="")
        if self.has("duty paid in another quarter"):
            self.pay_row(3, "汛期值班", 4, 80, "工", 6, "10 月发")
            self.spend(
                _day(10, 12), self.say("补发三季度汛期值班误工", "汛期值班补贴"), "误工补贴", 1920, receipt=""
            )
        if self.has("duty before a festival"):
            self.pay_row(1, "春节防火值守", 3, 80, "工", 5)
            for group in _GROUPS[:3]:
                words = self.say(f"{group}春节防火值守 5 个工", f"付{group}春节防火值班补贴")
                self.spend(_day(2, 13), words, "误工补贴", 400, receipt="")

    def running_costs(self) -> None:
        draw = self.random
        wage, carting, elders = draw.choice((1600, 2400, 4500)), draw.choice((600, 850)), draw.randint(18, 40)
        for month in range(1, 13):
            words = self.say(f"发保洁员 {month} 月工资", f"付{month}月份保洁费", "保洁员工资")
            self.spend(_day(month, draw.randint(22, 28)), words, "环境卫生", wage, receipt="")
            words = self.say(f"{month} 月垃圾清运费", "付垃圾转运费", "拉垃圾")
            self.spend(_day(month, draw.randint(20, 28)), words, "环境卫生", carting)
            self.spend(_day(month, 20), self.say(f"{month} 月宽带费", "交网费"), "办公费", 120)
            power = Decimal(draw.randint(2000, 7000)) / 10
            self.spend(_day(month, 22), self.say(f"{month} 月电费", "交电费"), "水电费", power)
            for category, least, most, wordings in draw.choices(_PURCHASES, k=draw.randint(5, 9)):
                words = self.say("", "付", "") + draw.choice(wordings.split()).format(draw.choice(_GROUPS))
                amount = round(least * (most / least) ** draw.random(), draw.choice((0, -1, -1, -2)))
                self.spend(_day(month, draw.randint(2, 28)), words, category, int(amount))
        for month in (3, 6, 9, 12):
            self.receive(_day(month, 21), "存款利息", "利息", Decimal(draw.randint(9000, 40000)) / 100)
        for festival, day in (("春节", _day(2, 9)), ("端午", _day(6, 15)), ("中秋", _day(9, 21))):
            words = self.say(f"{festival}慰问 80 岁以上老人 {elders} 份", f"{festival}节老人慰问品")
            self.spend(day, words, "福利慰问", elders * 60, self.say("每份 60 元", ""))
        for group in draw.sample(_GROUPS, 4):
            self.spend(_day(2, 10), f"春节慰问{group}困难户", "福利慰问", 500, receipt="")

    def odd_payments(self) -> None:
        if self.has("instalments"):
            cited = self.meeting(_day(3, 2), "购买旋耕机", "同意购买旋耕机一台，18000 元，分三期付清。")
            for at, number in enumerate("一二三"):
                words = self.say(f"购旋耕机第{number}期款", f"付旋耕机款（{at + 1}/3）", "旋耕机分期款")
                self.spend(_day(3 + at, 12), words, "其他支出", 6000, cited)
        if self.has("one invoice in parts"):
            invoice = self.receipt()
            first, second = self.say(
                "广播设备首付款 广播设备尾款", "付广播设备款（先付一半） 付广播设备余款"
            ).split()
            self.spend(_day(4, 9), first, "公益事业", 2150, receipt=invoice)
            self.spend(_day(5, 14), second, "公益事业", 2150, receipt=invoice)
        if self.has("farmer without invoice"):
            words, remark = self.say("向农户购竹竿|", "付村民拖拉机运费|", "买稻草|农户自产，没有发票").split(
                "|"
            )
            self.spend(
                _day(5, 19), words, "其他支出", self.random.choice((360, 780, 1350)), remark, receipt=""
            )
        if self.has("meals for flood workers"):
            words = self.say("防汛抢险人员盒饭 46 份", "付抗洪抢险人员餐费", "防汛值守工作餐")
            self.spend(_day(7, 12), words, "其他支出", 920)
        if self.has("unrelated purchases"):
            for at, words in enumerate(("村小围墙修补", "更换变压器配件", "冷库压缩机保养")):
                self.spend(_day(8, 10 + at), words, "维修养护", self.random.randrange(4100, 4990, 10))
        if self.has("ratified emergency"):
            cited = self.meeting(_day(7, 28), "追认河堤抢险支出", "追认 7 月河堤缺口抢险支出 7850 元。")
            self.spend(_day(7, 14), "河堤缺口抢险块石", "维修养护", 7850, f"先抢险，{cited}追认")
        if self.has("minutes not yet entered", 0.3):
            cited = self.meeting(_day(12, 22), "购买除雪设备", "同意。", is_entered=False)
            self.spend(_day(12, 27), "购除雪设备", "其他支出", 6400, cited)
        if self.has("advance soon settled"):
            out, back = self.say("预支外出考察差旅费 退回预支差旅费", "暂借购苗款 归还暂借购苗款").split()
            self.spend(_day(4, 7), out, "其他支出", 3000, receipt="")
            self.receive(_day(4, 24), back, "其他收入", 3000)
        if self.has("slip reversed"):
            self.spend(_day(6, 8), "购灭火器", "其他支出", 1260)
            self.spend(_day(6, 9), "购灭火器", "其他支出", 1260, receipt="")
            self.spend(_day(6, 25), "冲销重复记账的购灭火器", "其他支出", -1260, receipt="")
        if self.has("cash before a payout"):
            cited = self.meeting(
                _day(10, 9), "重阳节敬老金", "给 60 岁以上老人每人发敬老金 100 元，共 12000 元。"
            )
            self.spend(_day(10, 15), "提取现金", "内部转账", 12000, receipt="")
            self.receive(_day(10, 15), "提取现金", "内部转账", 12000, account="现金")
            self.spend(_day(10, 16), "发重阳节敬老金 120 人", "福利慰问", 12000, cited, account="现金")

    def let(
        self, thing, kind, area, price, tenant, *, paid=((3, 1),), relation="无", cited="", **more
    ) -> None:
        """Let a resource. ``paid`` are months and shares; month 0 is the December before."""
        rows, rent, start = self.tables["contracts/2026"], Decimal(area * price), more.get("start", 2025)
        number, end = f"{start}-{len(rows) + 1:02}", date(start + more.get("years", 5) - 1, 12, 31)
        signed = date(start - 1, 12, 20)
        if not cited and (rent > 10000 or "decision" in more):
            decision = more.get("decision", f"同意把{thing}发包给{tenant}，每亩每年 {price} 元。")
            cited = self.meeting(signed - timedelta(12), f"{thing}发包", decision)
        received = Decimal(0)
        for month, share in paid:
            day = _day(month, self.random.randint(3, 25)) if month else date(2025, 12, 26)
            words = self.say(f"收{thing}承包费", f"{tenant}交承包款", f"{thing}租金")
            words += ("" if month else "（预收 2026 年）") + self.key("合同", number)
            self.receive(day, words, "发包收入", rent / share)
            received += rent / share
        dates, figures = (signed, date(start, 1, 1), end), (Decimal(area), "亩", Decimal(price), rent, "")
        owed = (
            rent,
            received,
            rent - received,
            more.get("due", ""),
            "执行中",
            "其他",
            more.get("remark", ""),
        )
        rows.append([number, "村集体", thing, tenant, relation, cited, *dates, *figures, *owed])
        sizes = map(Decimal, (area, area, 0, 0))
        note = f"合同 {number}" if self.has_keys else ""
        listed = more.get("listed", thing)
        self.tables["resources/2026"].append(
            [f"Z{len(rows):02}", "村集体", listed, kind, thing[:2], *sizes, note]
        )

    def land(self) -> None:
        draw, tenant = self.random, self.names.pop
        for group in _GROUPS[:3]:
            paid = draw.choice((((3, 1),), ((1, 2), (7, 2)), ((1, 4), (4, 4), (7, 4), (10, 4))))
            self.let(
                f"{group}鱼塘", "水面", draw.randint(8, 24), draw.randrange(600, 901, 50), tenant(), paid=paid
            )
        self.let("五组果园", "园地", draw.randint(30, 80), 500, "丰收果业合作社", paid=((11, 1),))
        if self.has("rent paid ahead"):
            self.let("四组山坪塘", "水面", 9, 700, tenant(), paid=((0, 1),), remark="2025 年 12 月已预收")
        if self.has("let under another name"):
            self.let("六组蔬菜基地", "耕地", 17, 450, "绿源蔬菜合作社", listed="六组机动地")
        if self.has("barren land"):
            decision = "后山荒坡是石漠化荒地，同意发包 30 年，每亩每年 20 元，挂果后收益村集体分两成。"
            self.let(
                "后山荒坡",
                "四荒地",
                120,
                20,
                "青岭林业公司",
                years=30,
                decision=decision,
                remark="荒地，收益分成",
            )
        if self.has("poor site"):
            decision = "六组老塘淤塞漏水，由承包人自己清淤修坝，同意每亩每年 250 元。"
            self.let("六组老塘", "水面", 7, 250, tenant(), decision=decision, remark="塘坝由承包人自己修")
        if self.has("tenant declared and voted", 0.3):
            decision = f"同意把五组堰塘发包给村委会委员{self.officers[2]}，本人回避表决。"
            self.let("五组堰塘", "水面", 6, 750, self.officers[2], relation="村干部", decision=decision)
        if self.has("let before taking office", 0.3):
            self.let("四组藕塘", "水面", 5, 700, self.officers[3], start=2022, years=8)
        if self.has("rent deferred"):
            link = f"合同 2025-{len(self.tables['contracts/2026']) + 1:02}"
            cited = self.meeting(
                _day(8, 20),
                "二组茶园承包费缓交",
                "二组茶园受灾，同意今年的承包费缓到 2027 年 6 月底。",
                决定=[{"事项": "茶园承包费", "结果": "缓交", "关联": link, "期限": "2027-06-30"}],
            )
            self.let(
                "二组茶园", "园地", 16, 450, tenant(), paid=(), due=_day(6, 30), remark=f"{cited}，同意缓交"
            )

    def build(self, work, price, month, builder, *, grant="", change=0, **more) -> None:
        """Decide, award, build and pay one work, which begins in ``month``."""
        rows, start = self.tables["projects/2026"], _day(month, 20)
        number, budget, total = f"2026-{len(rows) + 1:02}", price + 3000, price + change
        cited = self.meeting(start - timedelta(50), work, f"同意实施{work}，预算 {budget} 元。")
        opened, remark = more.get("opened", _day(month, 5) if price > 90000 else ""), more.get("remark", "")
        if opened:
            winner = more.get("winner", builder)
            others = self.random.sample([name for name in _BUILDERS if name not in (builder, winner)], 2)
            offers = [{"单位": winner, "报价": f"{price}.00", "是否合格": "合格", "结果": "中选"}] + [
                {"单位": name, "报价": f"{price + 1100 * at}.00", "是否合格": "合格", "结果": "未中选"}
                for at, name in enumerate(others, 1)
            ]
            for offer in offers[1:] if more.get("few") else ():
                offer.update(是否合格="不合格", 原因="没有水利施工资质")
            self.document(
                f"tenders/{opened}--t{len(rows)}",
                项目=work,
                **({"项目号": number} if self.has_keys else {}),
                主体="村集体",
                方式="公开比选",
                公告日=opened - timedelta(14),
                报名截止=opened - timedelta(3),
                开标日=opened,
                结果公示日=opened + timedelta(2),
                控制价=f"{budget}.00",
                报价家数="3",
                中选单位=winner,
                中选价=f"{price}.00",
                评选办法="合格的价低者得",
                到场监督="村务监督委员会 3 人",
                说明=remark or "公示期内没有异议。",
                报价=offers,
            )
        if change:
            approved = self.meeting(
                start + timedelta(20), f"{work}变更", f"同意{work}增加挡墙，追加 {change} 元。"
            )
            remark = f"增加挡墙，{approved}"
        done = start + timedelta(45)
        if grant:
            self.grants.append((grant, work, _day(month, 2), price // 2000 * 1000, done + timedelta(15)))
            self.receive(
                _day(month, 2), self.say(f"收{grant}", f"上级拨{work}补助"), "财政补助", self.grants[-1][3]
            )
        parts = (
            (start + timedelta(3), "首付款", price // 2),
            (done + timedelta(15), "尾款", total - price // 2),
        )
        for day, part, amount in () if more.get("is_direct") else parts:
            words = self.say(f"{work}{part}", f"付{builder}{work}工程款", f"{work}工程款") + self.key(
                "项目", number
            )
            self.spend(day, words, "工程建设", amount, cited if self.has_keys or self.clerk else "")
        source = (
            "镇财政直接付给施工单位" if more.get("is_direct") else f"{grant}和村集体" if grant else "村集体"
        )
        sums, days = map(Decimal, (price, total, total)), (start, done, done + timedelta(7))
        rows.append(
            [
                number,
                "村集体",
                work,
                Decimal(budget),
                source,
                cited,
                opened,
                builder,
                *sums,
                *days,
                "已验收",
                remark,
                Decimal(total) if more.get("is_direct") else "",
            ]
        )

    def works(self) -> None:
        draw = self.random
        builders = draw.sample(_BUILDERS, 5)
        change = 8600 if self.has("approved change") else 0
        self.build(
            "三组道路硬化",
            draw.randrange(110000, 190000, 500),
            4,
            builders[0],
            grant="一事一议奖补",
            change=change,
        )
        self.build("文化广场改造", draw.randrange(20000, 48000, 100), 9, builders[1])
        if self.has("two grants, two jobs", 0.3):
            self.build("二组人饮管网", 62000, 6, builders[2], grant="农村饮水安全补助")
            self.build("二组公厕新建", 56400, 6, builders[2], grant="厕所革命奖补")
        if self.has("few qualified builders", 0.2):
            remark = "全县有水利资质的只有一家，两次公告后报镇政府同意"
            self.build("一组山塘除险", 118000, 3, builders[3], few=True, remark=remark)
        if self.has("flood repair before the tender", 0.3):
            self.build(
                "四组水毁桥抢修", 104000, 7, builders[3], opened=_day(8, 3), remark="汛期抢险，先开工后补比选"
            )
        if self.has("winner renamed", 0.3):
            remark = "中选的金石施工队已更名为金石建设有限公司"
            self.build("五组渠道衬砌", 126000, 10, "金石建设有限公司", winner="金石施工队", remark=remark)
        if self.has("builder declared and voted", 0.2):
            name = self.officers[4]
            cited = self.meeting(
                _day(5, 6), "六组便道维修由村干部承建", f"同意六组便道维修由委员{name}承建，本人回避。"
            )
            self.build("六组便道维修", 8400, 5, name, remark=f"承建人是村委会委员，已申报，{cited}")
        if self.has("township paid the builder"):
            self.build(
                "村卫生室改造", 36000, 8, builders[4], is_direct=True, remark="钱由镇财政直接付，不进村账"
            )
            row = [
                "X09",
                "村集体",
                "卫生室改造补助",
                "镇财政",
                "村卫生室改造",
                *map(Decimal, (0, 36000, 36000, 0)),
            ]
            self.tables["special_funds/2026Q4"].append([*row, "镇财政直接付给施工单位", 36000])
        for at, (grant, work, came, amount, used) in enumerate(self.grants, 1):
            first, last = (came.month + 2) // 3, (used.month + 2) // 3
            for quarter in range(first, last + 1):
                sums = (quarter > first, quarter == first, quarter == last, quarter < last)
                row = [f"X{at:02}", "村集体", grant, "县财政", work, *(Decimal(amount * on) for on in sums)]
                self.tables[f"special_funds/2026Q{quarter}"].append(
                    [*row, work if quarter == last else "", ""]
                )

    def compensation(self) -> None:
        for day, work, remark, case in (
            (_day(5, 11), "县道拓宽占地", "", "compensation booked"),
            (date(2025, 9, 15), "高压线塔基占地", "2025 年 9 月已入账", "booked before the first month"),
            (_day(8, 17), "水库扩容占地", "由镇农经站专户代管", "held by the township"),
        ):
            if self.has(case, 0.4):
                cited = self.meeting(
                    day - timedelta(9), f"{work}补偿费分配", "集体留用 18000 元，其余由镇里直接发到户。"
                )
                sums = map(Decimal, (2, 30000, 60000, 18000, 42000, 0))
                row = ["D01", "村集体", work, "土地补偿费", *sums, 10, Decimal(4200), cited, "", "", remark]
                self.tables[f"land_compensation/{day}"].append([*row, 18000 if "代管" in remark else ""])
                if not remark:
                    self.receive(
                        day + timedelta(6), self.say(f"收{work}补偿费集体留用", "征地款"), "其他收入", 18000
                    )

    def loans(self) -> None:
        if self.has("loan repaid by quarters"):
            cited = self.meeting(_day(1, 9), "归还信用社借款", "光伏电站借款每季度归还信用社 10000 元。")
            for quarter in range(1, 5):
                sums = map(Decimal, (90000 - quarter * 10000, 0, 10000, 80000 - quarter * 10000))
                row = ["J01", "村集体", "借款", "镇信用社", "光伏电站借款", *sums, date(2027, 12, 31), ""]
                self.tables[f"debts/2026Q{quarter}"].append(row)
                words = self.say("归还信用社光伏电站借款", "还信用社贷款")
                self.spend(_day(quarter * 3, 16), words, "其他支出", 10000, self.say(cited, ""))

    def lists(self) -> None:
        draw = self.random
        farmers = [
            (draw.choice(_GROUPS), self.names.pop(), Decimal(draw.randint(150, 900)) / 100, "")
            for _ in range(40)
        ]
        if self.has("farms others' land"):
            farmers.append(("三组", self.names.pop(), Decimal(46), "种粮大户，流转 11 户的地"))
        if self.has("namesakes"):
            farmers.append(
                (next(g for g in _GROUPS if g != farmers[0][0]), farmers[0][1], Decimal("3.3"), "")
            )
        if self.has("two plots", 0.3):
            farmers.append((*farmers[1][:2], Decimal("1.2"), "河对岸的另一块地"))
        self.tables["subsidy/2026Q2--farmland"] = [
            [f"{at:03}", group, name, area, "亩", Decimal(110), area * 110, remark]
            for at, (group, name, area, remark) in enumerate(farmers, 1)
        ]
        poor = [self.names.pop() for _ in range(6)]
        if self.has("hardship declared", 0.2):
            poor.append(self.officers[1])
            self.meeting(
                _day(6, 22), "低保民主评议", "副主任一户符合低保条件，已向镇民政办备案，本人回避，同意纳入。"
            )
        self.tables["welfare_list/2026-07-06"] = [
            [
                f"{at:03}",
                draw.choice(_GROUPS),
                name,
                "低保",
                1,
                3,
                "月",
                Decimal(420),
                Decimal(1260),
                "2026-07",
            ]
            for at, name in enumerate(poor, 1)
        ]

    def write(self) -> None:
        balances = {"银行": Decimal(900_000), "现金": Decimal(self.random.randint(200, 1500))}
        for at, month in enumerate(months_between(date(2025, 12, 1), _day(12, 31))):
            rows, carried = self.tables[f"finance/{month.text}"], "上月结转" if at else "期初"
            for account, balance in balances.items():
                rows.append(
                    [
                        f"{len(rows) + 1:03}",
                        month.start,
                        "",
                        carried,
                        "村集体",
                        account,
                        carried,
                        "",
                        "",
                        balance,
                        "",
                        "",
                    ]
                )
            for entry in sorted(
                (e for e in self.entries if month.start <= e.day <= month.end), key=lambda e: e.day
            ):
                balances[entry.account] += entry.amount
                is_income = entry.amount > 0 and not entry.summary.startswith("冲销")
                sides = (entry.amount, "") if is_income else ("", -entry.amount)
                head = (
                    f"{len(rows) + 1:03}",
                    entry.day,
                    f"记-{len(rows) - 1:03}",
                    entry.summary,
                    "村集体",
                    entry.account,
                )
                rows.append(
                    [*head, entry.category, *sides, balances[entry.account], entry.remark, entry.receipt]
                )
        for name, rows in self.tables.items():
            item = name.partition("/")[0]
            lines = (",".join(f"{c:.2f}" if isinstance(c, Decimal) else str(c) for c in row) for row in rows)
            kept = self.private if item in ("subsidy", "welfare_list") else self.files
            kept[f"{name}.csv"] = "\n".join((_HEADS[item], *lines)) + "\n"


def honest_books(root: Path, seed: int) -> Books:
    """Return the books of the honest village with this seed, whose slug is ``v`` and the seed."""
    village = HonestVillage(seed)
    return books_of(root, village.files, private=village.private, slug=f"v{seed}")
