# Words by which cunwu recognises the files and questions of ../subsidy.yaml. See ../README.md.
fields:
  组:  # Group
    aliases: [
      组别, 村民小组, 社, 小组, 所在组, 所属组, 组名, 村组, 队, 生产队, 组(社), 村小组, group, village group,
      villager group, team, 社别, 队别, 屯, 屯别, 小队, 自然村, 自然屯, hamlet, 社名, 经济社]
    fillers: [所在, 所属, 村民, 居民, 牧民, 农业, 牧业, 渔业, 嘎查, 名称]
  户主:  # Head of household
    aliases: [
      户主姓名, 姓名, 农户姓名, 农户, 领取人, 补贴对象, 享受人, 受益人, 领款人姓名, 户名, 农户名称,
      承包方代表, 老人姓名, 发放对象, 对象姓名, 购机者姓名, 购机者, name, full name, household,
      household head, head of household, householder, recipient, recipient name, beneficiary, farmer,
      farmer name, 养殖户, 种植户]
    fillers: [姓名, 名称, name, of]
  数量:  # Quantity
    aliases: [
      补贴面积, 面积(亩), 面积, 确权面积, 种植面积, 承包面积, 实际补贴面积, 核定面积, 申报面积, 实种面积,
      播种面积, 耕地面积, 面积亩数, 亩数, 月数, 人数, 发放月数, 补贴数量, 补贴人数, 计补面积, 购买数量,
      quantity, qty, 头数, 只数, 台数, 株数, 补助月数, 补贴月数]
  单位:  # Unit
    aliases: [unit]
    spellings:
      亩: [mu]
      人: [person, persons]
      户: [household, households]
      月: [month, months]
      台: [machine, machines]
      头: [head]
  标准:  # Standard
    aliases: [
      每亩标准, 月标准, 单价, 标准金额, 每亩补贴, 人均标准, 单台补贴额, rate, standard, 元/亩, 月发放标准,
      月补助标准, 月补贴标准]
    fillers: [补贴, 补助, 奖补, 津贴, 发放, subsidy, unit, 补偿, 补奖, 奖励, 元/亩]
  金额:  # Amount
    aliases: [
      金额(元), 补贴金额, 发放金额, 实发金额, 补助金额, 应发金额, 实发, 合计金额, 补贴资金, 补贴额, 发放数,
      发放额, 申请金额, 本期补贴, 本年补贴, 金额合计, 总补贴额, amount, total, total amount, amount paid,
      subsidy amount, payment, 补助资金, 奖补资金]
    fillers: [
      补贴, 补助, 奖补, 津贴, 发放, 兑付, 实际, 实发, 打卡, 合计, 总, 本期, total, subsidy, grant, paid,
      received, 补偿, 补奖, 奖励, 兑现, /元]
  备注:  # Remarks
    aliases: [note, notes, remark, remarks, comment, comments]
# A cell that consists of one of these English words is read as the Chinese word.
glossary:
  序号: ["no", "#", id, number, serial, serial no, serial number, seq, index]
  元: [yuan, cny, rmb, ¥]
  万元: [10k yuan, 10000 yuan, "10,000 yuan"]
  合计: [total, totals, grand total, sum]
  小计: [subtotal]
  电话: [phone, phone number, telephone, mobile]
  身份证号: [id card, id number, id card number, national id]
  银行账号: [account number, card number, bank card, bank account, bank account number]
  月数: [months]
  人数: [persons, people, household size]
  月标准: [monthly rate, monthly amount, rate per month]
  元/月: [yuan/month, cny/month, yuan per month]
  发放日期: [date, date paid, paid on, payment date]
  性别: [sex, gender]
  年龄: [age]
  住址: [address]
  原因: [reason]
  面积: [area, land area, planted area, farmland area]
  亩: [mu]
  公顷: [ha, hectare, hectares]
  每亩标准: [rate per mu, yuan per mu, rate yuan per mu]
  元/亩: [yuan/mu, cny/mu, rmb/mu, yuan per mu]
disclosure:
  # Other titles that clerks give this record.
  called: [
    奖补发放, 奖补名单, 补贴花名册, 补助名单, 补助公示, 补贴公示, 补贴名单, 补贴明细, 补贴表, 补贴资金,
    补贴清册, 种粮补贴, 粮食直补, 地力补贴, 农资补贴, 农机补贴, 购置补贴, 岗位补贴, 良种补贴, 生态补偿,
    公益林补偿, 退耕还林, 高龄补贴, 老年补贴, 发放花名册, 发放名单, 发放清册]
  open_schemes:
    # Other headings of the column that names the subsidy.
    headings: [
      项目, 项目名称, 补贴类别, 补助类别, 发放项目, 津贴项目, scheme, subsidy, subsidy name, subsidy type,
      program, programme, 奖补项目, 补偿项目, 津贴名称, scheme name, program name, programme name, grant name]
    # Words that do not identify a subsidy on their own.
    general: [
      补贴, 津贴, 补助, 补偿, 奖补, 直补, 奖励, 资金, 金, 款, 惠农, 惠民, 涉农, 财政, 一卡通, 各项, 各类,
      到户, 分户, 农户, 农民, 村民, 居民, 农村, 城乡, 人员, 对象, 家庭, 户, 关于, 领取, 享受, 情况, 花名册,
      名册, 清册, 清单, subsidy, subsidies, allowance, payment, grant, compensation]
    # These words protect names. An unlisted subsidy shows its recipients only if its title consists of these
    # words and the general ones. Add no word that could reveal illness, disability or poverty.
    harmless: [
      耕地, 地力, 保护, 农业, 支持, 农资, 综合, 良种, 种粮, 粮食, 粮油, 实际, 一次性, 种植, 生产, 生产者,
      大户, 适度, 规模, 经营, 目标价格, 单产, 提升, 产业, 发展, 稻谷, 水稻, 早稻, 中稻, 晚稻, 双季稻, 再生稻,
      小麦, 冬小麦, 玉米, 大豆, 油菜, 花生, 棉花, 马铃薯, 青稞, 甘蔗, 油茶, 茶叶, 烟叶, 蔬菜, 果树, 中药材,
      大棚, 带状, 复合, 扩种, 轮作, 休耕, 复耕, 撂荒地, 深松, 整地, 保护性耕作, 秸秆, 还田, 利用, 地膜,
      有机肥, 化肥, 种子, 育秧, 一喷三防, 土地流转, 农业保险, 保费, 农机, 农机具, 购置, 应用, 报废, 更新,
      作业, 养殖, 畜牧, 生猪, 能繁, 母猪, 母牛, 肉牛, 肉羊, 渔业, 休渔, 禁渔, 公益林, 天然林, 森林, 生态,
      效益, 停伐, 管护, 造林, 退耕, 还林, 还草, 草原, 禁牧, 草畜平衡, 湿地, 高龄, 老人, 老年, 老年人, 周岁,
      岁, 以上, 基础, 养老, 厕所, 改厕, 改造, 清洁取暖, 水库移民, 后期扶持, 中央, 省级, 市级, 县级, 第一批,
      第二批, 第三批, 春季, 秋季, 和, 与, 及, 稻, 麦, 粮, 豆, 薯, 棉, 油, 糖, 蔗, 茶, 烟, 菜, 果, 瓜, 菇, 菌,
      椒, 桑, 蚕, 茧, 竹, 花, 草, 树, 林, 木, 苗, 秧, 种, 籽, 桃, 梨, 枣, 杏, 柿, 橙, 柚, 橘, 莓, 梅, 葱, 姜,
      蒜, 藕, 莲, 笋, 芋, 作物, 杂粮, 谷子, 谷物, 高粱, 荞麦, 燕麦, 莜麦, 藜麦, 大麦, 春小麦, 红薯, 甘薯,
      土豆, 洋芋, 魔芋, 山药, 芝麻, 胡麻, 苎麻, 葵花, 向日葵, 油料, 糖料, 甜菜, 烤烟, 橡胶, 咖啡, 槟榔, 椰子,
      胡椒, 辣椒, 八角, 肉桂, 大蒜, 生姜, 大葱, 番茄, 白菜, 萝卜, 榨菜, 黄花, 芦笋, 茭白, 西瓜, 甜瓜, 食用菌,
      香菇, 蘑菇, 木耳, 羊肚菌, 菌棒, 菌包, 苹果, 柑橘, 柑桔, 沃柑, 脐橙, 蜜柚, 蜜橘, 砂糖橘, 柠檬, 葡萄,
      猕猴桃, 樱桃, 黄桃, 蓝莓, 杨梅, 枇杷, 荔枝, 龙眼, 芒果, 香蕉, 菠萝, 火龙果, 百香果, 石榴, 山楂, 刺梨,
      李子, 红枣, 核桃, 板栗, 榛子, 坚果, 香榧, 橄榄, 枸杞, 沙棘, 药材, 中草药, 道, 人参, 党参, 当归, 黄芪,
      黄精, 三七, 天麻, 连翘, 石斛, 金银花, 菊花, 玫瑰, 花卉, 白茶, 毛竹, 楠竹, 杉木, 桉树, 松材线虫, 苜蓿,
      绿肥, 紫云英, 牛, 羊, 猪, 鸡, 鸭, 鹅, 兔, 马, 驴, 鹿, 鸽, 蜂, 鱼, 虾, 蟹, 贝, 畜, 禽, 蛋, 奶, 肉, 犊,
      羔, 仔, 牦牛, 黄牛, 骆驼, 绵羊, 绒山羊, 细毛羊, 湖羊, 滩羊, 藏羊, 母羊, 母畜, 公羊, 公牛, 公猪, 牲畜,
      家禽, 动物, 中蜂, 蜜蜂, 蜂箱, 小龙虾, 对虾, 牡蛎, 海带, 紫菜, 海参, 水产, 存栏, 出栏, 补栏, 育肥, 繁育,
      繁殖, 扩繁, 扩群, 增量, 见犊补母, 冻精, 配种, 引种, 引进, 饲, 饲料, 青贮, 黄贮, 微贮, 储备, 防疫,
      强制免疫, 先打后补, 扑杀, 病死猪, 病死畜禽, 无害化, 处理, 粪污, 圈, 舍, 栏, 棚, 养蜂, 养牛, 养羊, 养猪,
      养鸡, 养鱼, 养蚕, 种养, 饲养, 禁养, 退养, 休牧, 轮牧, 农, 牧, 渔, 船, 渔民, 牧民, 农牧民, 边民, 移民,
      渔民生活, 渔民过渡期生活, 休渔生活, 禁渔生活, 渔期生活, 高龄生活, 高龄老人生活, 捕捞, 禁捕, 退捕, 减船,
      转产, 网箱, 渔具, 增殖, 放流, 资源, 养护, 海洋, 近海, 内陆, 长江, 黄河, 流域, 护林, 护渔员, 保洁,
      保洁员, 防火, 抚育, 间伐, 封山, 育林, 植树, 绿化, 商品, 商业性, 天然, 人工, 林下, 林业, 牧业, 业, 经济,
      庭院, 合作社, 集体, 主体, 加工, 销售, 收购, 交售, 订单, 仓储, 冷库, 冷藏, 保鲜, 烘干, 烤房, 电商, 民宿,
      农家乐, 旅游, 托管, 社会化, 服务, 田, 地, 园, 场, 山, 水, 塘, 池, 渠, 沟, 井, 河, 湖, 坡, 旱, 土地,
      土壤, 黑土, 盐碱, 梯田, 滩涂, 水域, 水源, 水利, 库区, 冬闲, 撂荒, 抛荒, 荒山, 复垦, 开垦, 复种, 套种,
      间作, 间套作, 轮种, 耕, 播, 栽, 插, 机, 免耕, 少耕, 深翻, 深耕, 旋耕, 机收, 收割, 收获, 机械, 机具,
      拖拉机, 无人机, 移栽, 育苗, 育插秧, 制种, 直播, 嫁接, 高接, 换种, 品种, 脱毒, 健康种苗, 新植, 改植,
      补植, 修剪, 套袋, 防雹网, 温室, 日光, 暖棚, 拱棚, 钢架, 设施, 设备, 灌溉, 滴灌, 喷灌, 节水, 地下水,
      压采, 超采, 肥, 施肥, 配方, 测土, 农药, 减量, 替代, 病虫害, 统防统治, 农膜, 残膜, 覆膜, 全膜, 覆盖,
      加厚, 高强度, 废旧, 回收, 离田, 打捆, 禁烧, 收储, 抗旱, 防汛, 治沙, 防沙, 水土保持, 还湿, 还湖, 流转,
      承包, 租金, 征地, 征收, 占地, 青苗, 附着物, 分红, 入股, 野生动物, 致害, 损失, 种植保险, 养殖保险, 理赔,
      农房, 房屋, 住房抗震, 抗震, 加固, 节能, 保温, 屋顶, 屋面, 外墙, 立面, 门窗, 风貌, 修缮, 维修, 民居,
      传统村落, 宅基地, 退出, 拆旧, 复绿, 厕, 卫生厕所, 卫生户厕, 革命, 化粪池, 厨, 灶, 炕, 炉, 炉具, 污水,
      垃圾, 分类, 饮水, 自来水, 水窖, 道路, 入户路, 硬化, 人居, 环境, 整治, 治理, 美丽, 乡村, 煤, 电, 气,
      散煤, 洁净, 型煤, 燃煤, 燃气, 沼气, 双代, 清洁, 能源, 取暖, 采暖, 供暖, 运行, 光伏, 分布式, 户用, 发电,
      太阳能, 空气能, 空气源, 热泵, 热水器, 生物质, 柴油, 燃油, 成品油, 油价, 家电, 以旧换新, 代煤, 改, 化,
      新, 费, 期, 季, 年, 年度, 季度, 月, 批, 第, 一, 二, 三, 四, 轮, 上半年, 下半年, 伏季, 夏季, 冬季, 春耕,
      春播, 夏收, 夏粮, 夏播, 秋收, 秋粮, 秋播, 秋冬, 冬种, 冬油菜, 越冬, 季节性, 低产, 低效, 高产, 高效,
      高标准, 标准, 优质, 特色, 绿色, 有机, 示范, 试点, 推广, 技术, 提质, 增效, 增产, 稳产, 改良, 培育, 建设,
      新建, 改建, 扩建, 新增, 新型, 老旧, 老茶园, 老果园, 修复, 恢复, 集中, 连片, 基地, 工程, 项目, 专项,
      政策, 政策性, 价格, 差价, 产品, 质量, 面积, 结构, 调整, 延长, 完善, 巩固, 成果, 国家, 国家级, 地方,
      重点, 大中型, 小型, 后扶, 扶持, 补奖, 以奖代补, 兑现, 兑付, 发放, 长寿, 百岁, 尊老, 敬老, tea, garden,
      orchard, fruit, apple, citrus, vegetable, potato, peanut, sugarcane, tobacco, oilseed, canola, barley,
      paddy, mushroom, bamboo, rubber, tree, seedling, greenhouse, livestock, cattle, cow, beef, dairy, yak,
      sheep, goat, pig, sow, hog, poultry, beekeeping, breeding, grazing, pasture, fodder, fishing, fishery,
      fisheries, aquaculture, boat, ban, moratorium, closed, season, forestry, woodland, afforestation,
      reforestation, public, benefit, conservation, tillage, fallow, straw, return, returning, field,
      irrigation, water, fertilizer, fertiliser, organic, input, machine, equipment, renewal, renovation,
      improvement, improved, upgrade, toilet, roof, solar, energy, clean, heating, fuel, coal, gas, spring,
      summer, autumn, winter, annual, one-off, one-time, farmer, farmers, growers, crops, production, rural,
      incentive, reward, scheme, program, programme, for, and, to, of, 第五年, 第五批, 集雨, 浅海, 浮球, 升级,
      更换, 平改坡, 贴息, 农业贷款, 前一轮, 抚育管护, 规范, 智能, 数字, 自动, 简易, 高山, 高原, 山区, 丘陵,
      牧区, 林区, 产区, 主产区, 粮改饲, 鲜食, 鲜叶, 春茶, 夏秋茶, 古茶, 早熟, 晚熟, 杂交, 粳稻, 籼稻, 糯,
      富硒, 露地, 越夏, 反季节, 经果林, 防护林, 用材林, 储备林, 红树林, 还竹, 竹笋, 板蓝根, 艾草, 百合, 贝母,
      砂仁, 草果, 茉莉, 杜仲, 烘烤, 晾晒, 晒场, 粮仓, 储粮, 运输, 运费, 调运, 贮草, 牧草, 围栏, 牛舍, 棚圈,
      暖圈, 冷配, 授精, 耳标, 生鲜乳, 羊毛, 羊绒, 土鸡, 黑猪, 黑山羊, 藏香猪, 生蚝, 鲍鱼, 泥鳅, 黄鳝, 罗非鱼,
      尾水, 清淤, 渔港, 北斗, 机耕道, 水毁, 危桥, 院墙, 围墙, 瓦, 换瓦, 防水, 改水, 电网, 电价, 水价, 精准,
      节地, 占用, 租赁, 收益, 认证, 品牌, cropland, productivity, quality, yield, sowing, harvest, harvesting,
      drip, pond, fish, shrimp, walnut, herb, terrace, insulation, stove, biogas, farmland, cultivated,
      arable, land, soil, fertility, protection, grain, rice, wheat, corn, maize, soybean, rapeseed, cotton,
      seed, crop, rotation, planting, growing, grower, producer, farm, farming, agricultural, machinery,
      purchase, forest, grassland, ecological, direct, elderly, senior, old, age]
  answers:
    total:
      asked: [
        "{title}一共发了多少钱", "{title}有多少人领", "{title}发了没有", "{title}名单在哪看", "谁领了{title}",
        "{title}有没有我家"]
