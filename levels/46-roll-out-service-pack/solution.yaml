# Update the passive node, the virtual server, and then the other node (Y-7 to Y-14). The waits allow time
# for the nodes to restart and for work in the consoles.
steps:
  - { for: node1-feed, do: { type: connectCable, cableKind: power, from: UPS-A/out3, to: NODE1/psu2 } }
  - { for: node2-feed, do: { type: connectCable, cableKind: power, from: UPS-A/out4, to: NODE2/psu2 } }
  - { for: array-feed, do: { type: connectCable, cableKind: power, from: UPS-A/out5, to: ARRAY1/psu2 } }
  - { for: array-strip, do: { type: connectCable, cableKind: power, from: PDU-A/out3, to: ARRAY1/psu1 } }
  - { for: heartbeat-cable, do: { type: connectCable, cableKind: crossover, from: NODE1/nic2, to: NODE2/nic2 } }

  - { name: backup, wait: 3m, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
  - { for: node1-active, name: passive, untilObjective: backup, do: { type: installExchangeServicePack, node: NODE2, pack: 2 } }
  - { for: node2-active, name: passive, untilObjective: backup, do: { type: installExchangeServicePack, node: NODE1, pack: 2 } }
  - { for: setup-canceled, name: passive, untilObjective: backup, do: { type: installExchangeServicePack, node: NODE2, pack: 2 } }

  # EVS1 is offline only for the move and its own upgrade (Y-10, Y-11).
  - { for: node1-active, name: offline, wait: 35m, untilObjective: first-node, do: { type: offlineGroup, group: EVS1 } }
  - { for: node2-active, name: offline, wait: 35m, untilObjective: first-node, do: { type: offlineGroup, group: EVS1 } }
  - { for: node2-updated, name: offline, wait: 35m, untilObjective: backup, do: { type: offlineGroup, group: EVS1 } }
  - { for: node1-updated, name: offline, wait: 35m, untilObjective: backup, do: { type: offlineGroup, group: EVS1 } }
  - { for: setup-canceled, name: offline, wait: 35m, untilObjective: first-node, do: { type: offlineGroup, group: EVS1 } }
  - { for: node1-active, name: move, wait: 1m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { for: node2-active, name: move, wait: 1m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
  - { for: node2-updated, name: move, wait: 1m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { for: node1-updated, name: move, wait: 1m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
  - { for: setup-canceled, name: move, wait: 1m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { name: upgrade, wait: 1m, patience: 10m, do: { type: upgradeVirtualServer, resource: EVS1 System Attendant } }
  - { name: online, wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }

  - { for: node1-active, name: other, untilObjective: virtual-server, do: { type: installExchangeServicePack, node: NODE1, pack: 2 } }
  - { for: node2-active, name: other, untilObjective: virtual-server, do: { type: installExchangeServicePack, node: NODE2, pack: 2 } }
  - { for: node2-updated, name: other, untilObjective: virtual-server, do: { type: installExchangeServicePack, node: NODE1, pack: 2 } }
  - { for: node1-updated, name: other, untilObjective: virtual-server, do: { type: installExchangeServicePack, node: NODE2, pack: 2 } }
  - { for: setup-canceled, name: other, untilObjective: virtual-server, do: { type: installExchangeServicePack, node: NODE1, pack: 2 } }
  - { for: node1-active, name: test, wait: 35m, untilObjective: redundancy, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
  - { for: node2-active, name: test, wait: 35m, untilObjective: redundancy, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { for: node2-updated, name: test, wait: 35m, untilObjective: redundancy, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
  - { for: node1-updated, name: test, wait: 35m, untilObjective: redundancy, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { for: setup-canceled, name: test, wait: 35m, untilObjective: redundancy, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
  - { for: node1-active, name: new-backup, wait: 5m, untilObjective: test-node1, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
  - { for: node2-active, name: new-backup, wait: 5m, untilObjective: test-node2, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
  - { for: node2-updated, name: new-backup, wait: 5m, untilObjective: test-node1, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
  - { for: node1-updated, name: new-backup, wait: 5m, untilObjective: test-node2, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
  - { for: setup-canceled, name: new-backup, wait: 5m, untilObjective: test-node1, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
