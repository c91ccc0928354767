# Start NODE1 alone and rebuild the quorum log (Q-43). Then start NODE2.
steps:
  - { name: on, do: { type: pressPowerButton, device: NODE1 } }
  - { name: reset, wait: 4m, patience: 5m, do: { type: startClusterService, node: NODE1, switches: /resetquorumlog } }
  - { name: second, wait: 1m, patience: 5m, do: { type: pressPowerButton, device: NODE2 } }
