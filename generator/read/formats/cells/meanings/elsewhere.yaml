# Another place or time that a title speaks of without naming it.
en:
  words: [neighbouring village, neighboring village, neighbouring villages, neighboring villages, another village,
    other village, other villages, next village, all villages, every village, whole township, whole county,
    township-wide, county-wide, townshipwide, countywide, next year, next month, next quarter, will, want, wish,
    borrowed, for reference]
zh:
  words: [邻村, 别村, 外村, 他村, 兄弟村, 隔壁村, 各村, 全镇, 全乡, 全县, 明年, 来年, 下月, 下个月, 想, 参考, 借来]
  except: [各村民, 他村民, 思想, 理想, 梦想]
