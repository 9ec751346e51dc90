# Names and votes that come before an election, and elect nobody.
en:
  words: [candidate list, list of candidates, nominees, nominated, voting intentions, nomination, nominations, shortlist, straw poll,
    straw vote, opinion poll, exit poll, survey, primary, preselection, pre-selection]
  except: [candidate list and, candidate list with, list of candidates and, list of candidates with,
    primary school]
zh:
  words: [候选人名单, 候选人预备人选, 候选人建议人选, 预选, 提名结果, 提名得票, 提名投票, 提名情况, 推荐结果,
    民主推荐, 民意测验, 民意调查, 摸底]
  except: [候选人名单及, 候选人名单和, 候选人名单与]
