# 46-roll-out-service-pack, seed 101: One test and move back before Setup, then the reference run.
steps:
  - { wait: 1m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
  - { wait: 3m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
  - { do: { type: connectCable, cableKind: power, from: UPS-A/out3, to: NODE1/psu2 } }
  - { name: backup, wait: 3m, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
  - { name: passive, untilObjective: backup, do: { type: installExchangeServicePack, node: NODE1, pack: 2 } }
  - { name: offline, wait: 35m, untilObjective: first-node, do: { type: offlineGroup, group: EVS1 } }
  - { name: move, wait: 1m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
  - {
      name: upgrade,
      wait: 1m,
      patience: 10m,
      do: { type: upgradeVirtualServer, resource: EVS1 System Attendant },
    }
  - { name: online, wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
  - {
      name: other,
      untilObjective: virtual-server,
      do: { type: installExchangeServicePack, node: NODE2, pack: 2 },
    }
  - {
      name: test,
      wait: 35m,
      untilObjective: redundancy,
      patience: 10m,
      do: { type: moveGroup, group: EVS1, to: NODE2 },
    }
  - {
      name: new-backup,
      wait: 5m,
      untilObjective: test-node2,
      do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal },
    }
