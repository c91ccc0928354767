# 28-the-red-light, seed 90210: A restart causes most of the downtime.
steps:
  - do: { type: restartComputer, node: NODE1 }
  - { wait: 15m, do: { type: synchronizeClock, node: NODE2, source: domain } }
  - { wait: 10s, patience: 5m, do: { type: onlineGroup, group: EVS1 } }
