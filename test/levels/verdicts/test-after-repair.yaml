# 28-the-red-light, seed 103: The reference repair, one test move and the move back.
steps:
  - { name: password, do: { type: setServicePassword, node: NODE1, password: Heart-8eat } }
  - { name: password, do: { type: setServicePassword, node: NODE2, password: Heart-8eat } }
  - { name: start-service, wait: 5s, patience: 5m, do: { type: startClusterService, node: NODE2 } }
  - { wait: 2m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { wait: 3m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
