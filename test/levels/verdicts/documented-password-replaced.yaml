# 28-the-red-light, seed 64: The documented password is replaced everywhere.
steps:
  - { do: { type: resetPassword, name: svc-cluster, password: password, mustChangePassword: false } }
  - { do: { type: setServicePassword, node: NODE1, password: password } }
  - { do: { type: setServicePassword, node: NODE2, password: password } }
  - { wait: 5s, patience: 5m, do: { type: startClusterService, node: NODE2 } }
