# Words by which cunwu recognises the files and questions of ../committees.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [村里有哪些委员会, 治安卫生找哪个委员会]
