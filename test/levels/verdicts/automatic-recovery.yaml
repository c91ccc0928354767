# 28-the-red-light, seed 100: The cluster recovers from an adapter failure without help.
steps:
  - { do: { type: addToGroup, group: Administrators, account: svc-cluster, node: NODE2 } }
  - { name: start-service, wait: 5s, patience: 5m, do: { type: startClusterService, node: NODE2 } }
