# Money that is expected or intended, and has not moved yet.
en:
  words: [budget, budgets, budgeted, plan, plans, planned, proposal, proposals, proposed, forecast, forecasts,
    forecasted, projected, projection, projections, estimate, estimates, estimated, expected, anticipated,
    intended, predicted, tentative, indicative, pro forma, outlook, scenario, what if, wish list, upcoming,
    forthcoming, future payments, future spending, scheduled payments, to be paid, to be made, to be spent,
    to be received, to be approved, quotation, quotations, funding request, spending request, targets,
    nothing has been paid, nothing has been spent, no payments have been made, not yet been made,
    not yet made, hope to, intend to, illustrative, hypothetical]
  except: [pension plan, savings plan, insurance plan, health plan, action plan, development plan, plan grant,
    plan subsidy, plan allowance, plan fund, plan payments, budget account, budget code]
zh:
  words: [预算, 概算, 估算, 测算, 计划, 预计, 预测, 预估, 预期, 拟定, 拟订, 暂定, 收支方案, 使用方案, 分配方案,
    发放方案, 支出方案, 资金安排, 支出安排, 收支安排, 用款安排, 用款申请, 资金需求, 拟支, 拟收, 拟开支, 拟安排, 拟使用,
    拟发, 拟发放, 拟付, 拟领, 拟补, 拟批, 拟奖, 拟资助, 拟救助, 拟享受, 拟纳入, 拟认定, 拟兑付, 拟拨付, 拟打卡, 尚未发生,
    报价]
  except: [预算内, 预算外, 预算单位, 预算科目, 计划内, 计划外, 计划生育, 计划免疫, 雨露计划, 春蕾计划, 行动计划,
    振兴计划, 计划资金, 计划项目, 计划经费, 计划补助, 计划补贴]
