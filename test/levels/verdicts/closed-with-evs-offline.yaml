# 47-failover-test, seed 101: EVS1 is offline for 500 users when the incident is closed.
steps:
  - { name: repair, wait: 8m, do: { type: changeComputerObject, name: EVS1, action: restore } }
  - { name: online, wait: 1m, do: { type: onlineGroup, group: EVS1 } }
  - { name: cable, wait: 20s, do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
  - { wait: 3m, do: { type: offlineGroup, group: EVS1 } }
  - { wait: 20s, do: { type: closeIncident } }
