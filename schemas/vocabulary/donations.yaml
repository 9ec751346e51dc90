# Words by which cunwu recognises the files and questions of ../donations.yaml. See ../README.md.
fields:
  收到日:  # Date received
    aliases: [日期, 捐赠日期, 接收日期, 收到日期]
  捐赠方:  # Donor
    aliases: [捐赠人, 捐赠者, 捐赠单位, 捐赠单位(个人), 捐款人, 捐款者, 捐款单位]
  款物:  # Money or goods
    aliases: [品名, 捐赠内容, 捐赠物品, 款物名称]
  上期结存:  # Stock from last period
    aliases: [期初结存]
  收到:  # Amount received
    aliases: [本期收到, 金额, 捐款金额, 捐赠金额]
  使用:  # Used
    aliases: [本期使用]
  结存:  # Stock left
    aliases: [期末结存]
  折价:  # Value
    aliases: [估值]
  用在哪里:  # What it was used for
    aliases: [用途, 使用去向, 使用情况]
disclosure:
  # Other titles that clerks give this record.
  called: [捐赠, 捐款, 捐物]
  answers:
    summary:
      asked: [收到多少捐款, 别人捐了什么, 捐的钱用到哪里了]
