# 47-failover-test, seed 101: Reference repair, then the failover test is repeated once.
steps:
  - { name: repair, wait: 8m, do: { type: changeComputerObject, name: EVS1, action: restore } }
  - { name: online, wait: 1m, do: { type: onlineGroup, group: EVS1 } }
  - { name: cable, wait: 20s, do: { type: connectCable, cableKind: fc, from: NODE2/hba1, to: ARRAY1/a1 } }
  - { wait: 3m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
  - { wait: 3m, do: { type: closeIncident } }
