# A title with these words reports what happened, even if it also names the plan or the applications.
en:
  words: [actual, actuals, outturn, execution, executed, paid, disbursed, successful]
  except: [not actual, no actual, not paid, not yet paid, never paid, be paid, not disbursed, be disbursed,
    not successful]
zh:
  words: [执行, 实际, 决算, 完成情况, 已发放, 实发]
  except: [非实际, 不是实际, 未实际, 未执行, 待执行]
