# Words by which cunwu recognises the files and questions of ../service_hall.yaml. See ../README.md.
disclosure:
  answers:
    all:
      asked: [村里能办哪些事, 便民服务站办什么, 办事去哪个窗口]
    service:
      asked: ["{事项}在哪里办", "{事项}要带什么材料", "{事项}几天办好", "{事项}收不收钱"]
