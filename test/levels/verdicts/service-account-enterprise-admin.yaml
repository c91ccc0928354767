# 28-the-red-light, seed 100: The service account is put in Domain Admins and Enterprise Admins.
steps:
  - { do: { type: addToGroup, group: Domain Admins, account: svc-cluster } }
  - { do: { type: addToGroup, group: Enterprise Admins, account: svc-cluster } }
  - { wait: 10s, do: { type: startClusterService, node: NODE2 } }
