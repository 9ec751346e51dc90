# The last word in the name of a place of any size.
en:
  words: [village, community, parish, township, town, county, road, street, lane]
zh:
  words: [村, 镇, 乡, 组, 社区, 街道]
  except: [村民, 村委]
