# Words by which cunwu recognises the files and questions of ../seal_log.yaml. See ../README.md.
fields:
  用印日:  # Date of use
    aliases: [用印时间, 日期]
  批准人:  # Approving person
    aliases: [签批人]
disclosure:
  answers:
    summary:
      asked: [公章盖了几次, 公章用在哪里]
