"""Chinese surnames, of one character and of two."""

from __future__ import annotations

SURNAMES = (
    "王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗郑梁谢宋唐许韩冯邓曹彭曾肖田董袁潘于蒋蔡余杜叶程苏魏吕丁"
    "任沈姚卢姜崔钟谭陆汪范金石廖贾夏韦付方白邹孟熊秦邱江尹薛闫段雷侯龙史陶黎贺顾毛郝龚邵万钱严覃武戴"
    "莫孔向汤冉牟简游柏殷滕傅鲁郎詹屈祝柳翁蒲穆柯阮卓邢池盛焦巫甘敖左庞华康温骆阳欧倪葛岳齐颜庄梅童舒"
    "樊凌霍章关裴申翟纪辛管祁鲍宁娄俞褚卫尤施窦奚昌苗凤廉岑乐皮卞伍元卜萧湛米贝臧伏谈茅蓝闵席季麻强危"
    "虞昝缪解宗宣贲郁单杭洪诸吉钮嵇滑荣荀羊於惠甄曲封芮羿储靳汲邴糜松乌巴弓牧隗宓蓬仰秋仲伊宫仇栾暴戎"
    "景束幸司韶郜蓟薄印宿怀鄂索咸籍赖蔺屠蒙乔阴胥苍闻莘贡劳逄姬扶堵宰郦雍璩桑桂濮牛寿扈燕冀郏浦尚晏柴"
    "瞿阎慕连茹习宦艾鱼古易慎戈暨衡耿匡寇阙殴殳沃蔚越夔隆巩厍聂晁勾融冷訾阚毋沙乜鞠丰巢蒯荆竺逯盖益桓"
    "佟占苟楚闾佘符仝仉迟沐"
)

_DISTINCTIVE = (
    "欧阳 端木 上官 司马 东方 独孤 南宫 万俟 闻人 夏侯 诸葛 尉迟 赫连 澹台 皇甫 公冶 申屠 公孙 "
    "慕容 仲孙 钟离 长孙 宇文 司徒 鲜于 司空 闾丘 亓官 司寇 巫马 颛孙 壤驷 宰父 拓跋 夹谷 轩辕 "
    "令狐 百里 呼延 东郭 梁丘 左丘 西门 达奚 完颜 纳兰 叶赫 耶律 哥舒 "
)
# In village records these are usually places or parts of other words, as in 第五批, 微生物 and 一段干渠.
_WORDLIKE = (
    "太史 公羊 宗政 濮阳 太叔 公西 漆雕 乐正 谷梁 段干 南门 羊舌 微生 第五 南荣 东里 即墨 褚师 那拉 爱新 "
)
# The surnames of two characters that suggest a name in any text.
DISTINCTIVE_COMPOUND_SURNAMES = frozenset(_DISTINCTIVE.split())
# All surnames of two characters, for a text that is known to be a name.
COMPOUND_SURNAMES = DISTINCTIVE_COMPOUND_SURNAMES | frozenset(_WORDLIKE.split())
# The heavenly stems and earthly branches, which number anonymous persons: 张某甲.
STEMS = "甲乙丙丁戊己庚辛壬癸子丑寅卯辰巳午未申酉戌亥"
