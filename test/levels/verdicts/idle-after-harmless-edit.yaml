# 27-not-arrived, seed 7311: A description is edited, and then nothing happens for 30 minutes.
steps:
  - { wait: 5s, do: { type: setGroupProperties, group: EVS1, description: looking } }
  - { name: read, wait: 30m, patience: 10m, do: { type: offlineGroup, group: EVS1 } }
  - { do: { type: synchronizeClock, node: NODE2, source: domain } }
  - { name: online, patience: 5m, do: { type: onlineGroup, group: EVS1 } }
  - { name: repair, do: { type: holdPowerButton, device: NODE1 } }
  - { name: repair, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
