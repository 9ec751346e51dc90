# Words by which cunwu recognises the files and questions of ../central_projects.yaml. See ../README.md.
disclosure:
  answers:
    summary:
      asked: [中央财政项目有哪些, 中央拨了多少钱]
