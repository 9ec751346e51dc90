# An entry, a sheet or a file that was cancelled, and no longer counts.
en:
  words: [void, voided, cancelled, canceled, annulled, entered in error, do not count]
  except: [void fill, void space]
  fillers: [this, the, entry, row, line, payment, cheque, is, was, has been]
zh:
  words: [作废, 无效, 不算]
  except: [票作废, 据作废, 证作废]
  fillers: [此, 本, 该, 这, 一, 笔, 行, 条, 项, 单, 张, 已]
