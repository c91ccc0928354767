# Installs Exchange Service Pack 1 on NODE1 and then on NODE2 (Y-9), and tests a move. Use it before
# first-evs, which then creates a virtual server with that version.
steps:
  - { patience: 1h, do: { type: installExchangeServicePack, node: NODE1, pack: 1 } }
  - { wait: 35m, patience: 1h, do: { type: installExchangeServicePack, node: NODE2, pack: 1 } }
  - { wait: 35m, patience: 10m, do: { type: moveGroup, group: Cluster Group, to: NODE2 } }
  - { wait: 2m, patience: 10m, do: { type: moveGroup, group: Cluster Group, to: NODE1 } }
