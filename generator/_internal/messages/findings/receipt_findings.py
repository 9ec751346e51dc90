"""Messages of findings about receipts, in records and while attaching them."""

from __future__ import annotations

from generator._internal.messages.translate import N_, Wording

RECEIPTS: dict[str, Wording] = {
    "receipt-form": Wording(
        N_("票据这一格不是规定的写法"),
        N_(
            "请用 cunwu attach 附票据，不要手写；规定的写法是：电费发票 sha256:（64 位小写字母和数字），几张之间用「；」隔开，不重复"
        ),
        at_desk=N_("票据请在「附票据」里附，不要手写；写乱了的按「还原」"),
        in_sheet=N_("票据不写在表里，请删去这一格"),
        example="finance/2026-02.csv 第 4 行「票据」",
    ),
    "receipt-refused": Wording(
        N_("这一期不能附票据：{why}"),
        N_("请删去登记簿这一行的票据"),
        example="publications.csv 第 2 行「票据」 | why=这一项列着个人的姓名，图上的遮不住",
    ),
    "receipt-missing": Wording(
        N_("找不到票据的图像，网页上写「票据图像暂缺」"),
        N_(
            "请在附票据的电脑和这里各运行一次 cunwu sync；找不到的，用 cunwu attach 重新附上，并用 --detach {digest} 去掉旧的"
        ),
        "warning",
        at_desk=N_("请在「附票据」里拿掉这一张，重新附上"),
        example="finance/2026-02.csv 第 4 行「票据」 | digest=1f1f1f1f",
    ),
    "receipt-changed": Wording(
        N_("票据的图像附上以后被改过或已损坏，没有展示"),
        N_("请用备份恢复这张图像（校验值以 {digest} 开头），或把原来的票据重新附一次；查明是谁改的"),
        "warning",
        example="finance/2026-02.csv 第 5 行「票据」 | digest=edeb1255",
        at_desk=N_("这一处不用改表，请告诉县里"),
    ),
}

ATTACHING: dict[str, Wording] = {
    "attach-empty": Wording(N_("这个文件是空的"), N_("请检查是否选错了文件，或重新拍照"), example="a.jpg"),
    "attach-too-large": Wording(
        N_("这个文件超过 {limit} MB，没有收"),
        N_("请用手机相机的普通清晰度拍照，或把 PDF 导出为小一些的文件"),
        example="a.jpg | limit=32",
    ),
    "attach-pixels": Wording(
        N_("这张图超过 8900 万像素，没有收"),
        N_("请用普通清晰度重新拍照"),
        example="a.png",
    ),
    "attach-damaged": Wording(
        N_("这个文件损坏了，打不开"),
        N_("请在电脑或手机上打开看看；打不开的，请重新拍照或扫描"),
        example="a.jpg",
    ),
    "attach-encrypted": Wording(N_("这个 PDF 设了密码"), N_("请去掉密码后另存，再附上"), example="a.pdf"),
    "attach-pages": Wording(
        N_("这个 PDF 有 {count} 页，超过 {limit} 页"),
        N_("请只留下票据那几页"),
        example="a.pdf | count=21 | limit=20",
    ),
    "attach-mark": Wording(
        N_("这个 PDF 第 {page} 页上后加的文字或图章画不出来，它盖住的内容会露出来，没有收"),
        N_("请打开它，打印成新的 PDF 或者截图，再附上"),
        example="a.pdf | page=1",
    ),
    "attach-font": Wording(
        N_("这个 PDF 有印章或遮盖，要转成图片才能公开，可是这台电脑缺少第 {page} 页用的字体"),
        N_("请截图再附上，或者请管理员装上中文字体（fonts-noto-cjk）"),
        example="a.pdf | page=1",
        at_desk=N_("请截图再附上"),
    ),
    "attach-heic": Wording(
        N_("这是 HEIC 照片，很多手机和电脑看不了"),
        N_(
            "苹果手机：设置 → 相机 → 格式，选「兼容性最佳」再拍；已经拍好的，用微信发给自己再存下来，就是 JPEG"
        ),
        example="IMG_1.HEIC",
    ),
    "attach-svg": Wording(
        N_("这是 SVG 图，里面可以藏程序，不收"), N_("请截图，存成 PNG 或 JPEG"), example="a.svg"
    ),
    "attach-type": Wording(
        N_("认不出这是什么文件"),
        N_("只收照片（JPEG、PNG、WebP、GIF）和 PDF；Word、Excel 的请另存为 PDF"),
        example="a.xlsx",
    ),
    "attach-suffix": Wording(
        N_("文件名以 {suffix} 结尾，内容其实是 {really}，按内容收"),
        N_("请核对是否选对了文件"),
        "warning",
        example="a.jpg | really=PNG | suffix=.jpg",
    ),
    "attach-caption": Wording(
        N_("说明写得不对"),
        N_("请用一句话说明是什么票据，例如 电费发票：最多 {limit} 个字，不写「；」，不以 = + @ 开头"),
        example="finance/2026-02.csv 第 5 行「票据」 | limit=40",
    ),
    "attach-unlooked": Wording(
        N_("图上的字，程序看不出来"),
        N_(
            "请把每张图放大看一遍，没有身份证号、银行卡号、手机号的，加上 --looked-at（勾选「我已看过」）再附"
        ),
        at_desk=N_("请把每张图放大看一遍，没有这些号码的，在「我已看过」前打勾再附"),
        example="finance/2026-02.csv 第 5 行「票据」",
    ),
    "attach-row": Wording(
        N_("这张表里没有{column}是「{key}」的一行"),
        N_("请照表里的写法写，例如 {example}"),
        at_desk=N_("请回到「附票据」，从列出的行里选；同一个编号有两行的，先在「整理」里改好"),
        example="finance/2026-02.csv | column=序号 | example=001 | key=4",
    ),
    "attach-no-column": Wording(
        N_("「{item}」不能把票据附在某一行"),
        N_("请不写 --row，附在整期上；要附在行上的，请县里在表格规定里加一列票据"),
        at_desk=N_("请附在整期上；要附在某一行的，请告诉县里"),
        example="notice/2026-02-20.csv | item=通知公告",
    ),
    "attach-no-table": Wording(
        N_("还没有这张表"), N_("请先导入或填好这一期的表，再附票据"), example="finance/2026-03.csv"
    ),
    "attach-broken-table": Wording(
        N_("这张表读不出来"),
        N_("请先运行 cunwu check，照提示改好，再附票据"),
        at_desk=N_("请先在「整理」里把标红的改好，再附票据"),
        example="finance/2026-02.csv",
    ),
    "attach-unregistered": Wording(
        N_("公开登记簿里还没有这一期"),
        N_("请先在公开登记簿登记这一期（谁编制、谁审核），再附整期的票据"),
        example="publications.csv",
    ),
    "attach-refused": Wording(
        N_("这里不能附票据：{why}"),
        N_("请把票据留在纸质档案里，需要时当面查阅"),
        example="publications.csv | why=这一项列着个人的姓名，图上的遮不住",
    ),
    "attach-erased": Wording(
        N_("这一张是县里销毁过的，不能再附。销毁的原因：{reason}"),
        N_("请把不该公开的地方遮住再附，或者留在纸质档案里"),
        example="收据.jpg | reason=拍到了身份证",
    ),
    "attach-too-many": Wording(
        N_("这里一共要附 {count} 张票据，一格写不下；一处最多四十到六十张，说明越短越多"),
        N_("请把票据分别附在各自的那一行上，或者把几张合成一个 PDF"),
        example="publications.csv 第 2 行「票据」 | count=70",
    ),
    "invoice-xml-large": Wording(
        N_("这个 {form} 的内容超过 {limit} MB，不会是一张发票，没有读"),
        N_("请重新下载这张发票"),
        example="a.xml | form=XML | limit=2",
    ),
    "invoice-xml-dtd": Wording(
        N_("这个 XML 带着发票不会有的声明（DTD），没有读"), N_("请重新下载这张发票"), example="a.xml"
    ),
    "invoice-xml-broken": Wording(
        N_("这个 {form} 不完整或损坏了"), N_("请重新下载这张发票"), example="a.ofd | form=OFD"
    ),
    "invoice-xml-foreign": Wording(
        N_("这个 {form} 里没有读到发票"), N_("请改用发票的 PDF 或照片"), example="a.xml | form=XML"
    ),
    "invoice-packed": Wording(N_("压缩包不收"), N_("请先解开，再选里面的发票"), example="a.zip"),
    "invoice-download-code": Wording(
        N_("上面的二维码是下载发票用的，谁扫都能看到整张发票"),
        N_("请扫码下载这张发票的 PDF、OFD 或 XML，再附下载的文件"),
        example="a.jpg",
    ),
    "invoice-of-person": Wording(
        N_("这张发票的销售方或购买方是个人，不能原样公开"),
        N_("只公开号码、日期和金额的摘录，请加 --yes 再运行"),
        at_desk=N_("请单独放这一张，看过摘录再附"),
        example="a.pdf",
    ),
    "invoice-excerpt": Wording(
        N_("公开的是这张发票的摘录：号码、日期和金额"),
        N_("原件上的账号、电话、姓名不公开，原件请自己存好"),
        "warning",
        example="a.pdf",
    ),
    "invoice-red": Wording(
        N_("这是红字发票，是冲销用的，不能证明一笔支出"),
        N_("请附重开的发票；退了款的，把它附在退款或冲销的那一笔上"),
        example="a.pdf",
    ),
    "invoice-other-code": Wording(
        N_("上面的二维码不是发票的"), N_("是别的票据的，请选好是哪一笔再附"), example="a.jpg"
    ),
    "invoice-unread": Wording(
        N_("没有读到发票的二维码或文字"),
        N_("请把二维码拍清楚；是别的票据的，请选好是哪一笔再附"),
        example="a.jpg",
    ),
    "invoice-no-reader": Wording(
        N_("没有读到发票的文字，这台电脑又不会读二维码"),
        N_("请改用发票的 PDF 或 XML，或者选好是哪一笔再附"),
        example="a.jpg",
    ),
    "invoice-in-doubt": Wording(
        N_("这张发票的二维码、文字或 XML 里，{fields}不一样"),
        N_("请在税务机关的发票查验平台上查一查哪个对"),
        "warning",
        example="a.pdf | fields=价税合计",
    ),
    "attach-detached": Wording(
        N_("这里没有要拿掉的那张票据"),
        N_("没有校验值以 {digest} 开头的；运行 cunwu attach --list 看看有哪些"),
        at_desk=N_("可能已经拿掉了，请刷新这一页看看"),
        example="finance/2026-02.csv 第 5 行「票据」 | digest=00000000",
    ),
}
