# 28-the-red-light, seed 103: Only NODE2 gets the new password. NODE1 cannot start its Cluster service again.
steps:
  - { name: password, do: { type: setServicePassword, node: NODE2, password: Heart-8eat } }
  - { name: start-service, wait: 5s, patience: 5m, do: { type: startClusterService, node: NODE2 } }
