# A text or a table that is not the final version.
en:
  words: [draft, drafts, proposed, proposal, unapproved, unconfirmed, not final, not yet final,
    not yet approved, not yet adopted, for discussion, for consultation, for comment, for comments, for approval,
    subject to approval, awaiting approval, pending approval, under review, work in progress]
  except: [bank draft, bank drafts, draft animal, draft animals, draft was adopted, draft was approved,
    proposed by, open for comment, posted for comment, open for comments, posted for comments]
zh:
  words: [草案, 草稿, 初稿, 意见稿, 征求意见稿, 征求意见, 讨论稿, 送审稿, 审议稿, 建议稿, 未定稿, 拟定稿, 待审, 待批, 待定,
    待表决, 尚未表决, 未经审核, 未经批准, 尚未经, 仅供讨论]
  except: [草案经, 草案已, 草案于, 征求意见后]
