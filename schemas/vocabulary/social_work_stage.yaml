# Words by which cunwu recognises the files and questions of ../social_work_stage.yaml. See ../README.md.
fields:
  统一社会信用代码:  # Unified social credit code
    aliases: [信用代码]
disclosure:
  answers:
    summary:
      asked: [社工项目花了多少钱, 社工项目付了多少]
