# Words directly before a scale that make it a unit. The value says how much they prove:
# - label: any scale is a unit, as in "Unit: 10,000 yuan".
# - preposition: a figure may also be a sum, as in "brought in 10,000 yuan".
# - words_only: a figure is a sum, as in 按1000元发放.
en:
  words: {
    unit: label, units: label, unit of: label, units of: label, unit is: label, units are: label,
    unit of measure: label, unit of measurement: label, unit of account: label, unit of money: label,
    unit represents: label, unit stands for: label, unit equals: label, scale: label, multiplied by: label,
    multiply by: label, figures by: label, amounts by: label, values by: label, in multiples of: label,
    in: preposition, x: preposition, ×: preposition}
  except: [per unit]
zh:
  words: {单位: label, 单位为: label, 单位是: label, 单位均为: label, 乘以: label, 以: words_only, 按: words_only,
    均为: words_only}
  except: [每单位]
