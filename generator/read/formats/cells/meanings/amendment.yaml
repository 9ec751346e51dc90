# In a title: the text changes other rules, and is not the whole of them.
en:
  words: [amendment, amendments, amending, amend, addendum, addenda, supplement, supplementary, supplemental,
    change to, changes to, addition to, additions to, revision to, revisions to, repeal of, repealing]
  except: [with amendments, with amendment, with the amendments, with all amendments, including amendments,
    including the amendments, incorporating amendments, incorporating the amendments, after amendment]
  fillers: [the, to, of, a, an, "no", number, first, second, third, fourth, fifth, st, nd, rd, th, decision,
    resolution, article, articles, rule, and, provisions]
zh:
  words: [修正案, 修订案, 修改案, 修改决定, 修订决定, 修正决定, 关于修改, 关于修订, 关于修正, 关于废止, 关于增加, 修改的决定,
    修订的决定, 修改条款, 修订条款, 补充规定, 补充条款, 补充决定, 增补条款, 部分条款]
  except: [含修正案, 根据修正案]
  fillers: [关于, 的, 决定, 决议, 通知, 公告, 第, 条, 号, 次, 一, 二, 三, 四, 五, 六, 七, 八, 九, 十]
