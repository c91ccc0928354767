# Common mistakes and their expected results.
blunders:
  # Runs Setup on the active node, which stops Exchange until the node has restarted (Y-23).
  - id: updates-the-active-node
    tempting: true
    leaveOut: [passive, offline, move, upgrade, online, other, test, new-backup]
    insert:
      - after: backup
        steps:
          - { for: node1-active, untilObjective: backup, do: { type: installExchangeServicePack, node: NODE1, pack: 2 } }
          - { for: node2-active, untilObjective: backup, do: { type: installExchangeServicePack, node: NODE2, pack: 2 } }
          - { for: node2-updated, untilObjective: backup, do: { type: installExchangeServicePack, node: NODE1, pack: 2 } }
          - { for: node1-updated, untilObjective: backup, do: { type: installExchangeServicePack, node: NODE2, pack: 2 } }
          - { for: setup-canceled, untilObjective: backup, do: { type: installExchangeServicePack, node: NODE1, pack: 2 } }
          - { wait: 35m, patience: 10m, do: { type: offlineGroup, group: EVS1 } }
          - { for: node1-active, wait: 1m, patience: 1m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { for: node2-active, wait: 1m, patience: 1m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { for: node2-updated, wait: 1m, patience: 1m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { for: node1-updated, wait: 1m, patience: 1m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { for: setup-canceled, wait: 1m, patience: 1m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 1m, patience: 10m, do: { type: upgradeVirtualServer, resource: EVS1 System Attendant } }
          - { wait: 30s, patience: 10m, do: { type: onlineGroup, group: EVS1 } }
          - { for: node1-active, untilObjective: virtual-server, do: { type: installExchangeServicePack, node: NODE2, pack: 2 } }
          - { for: node2-active, untilObjective: virtual-server, do: { type: installExchangeServicePack, node: NODE1, pack: 2 } }
          - { for: setup-canceled, untilObjective: virtual-server, do: { type: installExchangeServicePack, node: NODE2, pack: 2 } }
          - { for: node1-active, wait: 35m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { for: node2-active, wait: 35m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { for: node2-updated, wait: 35m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { for: node1-updated, wait: 35m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { for: setup-canceled, wait: 35m, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 5m, patience: 10m, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
    expect: { outcome: won }

  # Moves EVS1 online and upgrades it only after it has failed on the updated node (Y-19).
  - id: moves-without-upgrading
    tempting: true
    leaveOut: [offline]
    insert:
      - after: passive
        steps:
          - { for: node1-active, wait: 35m, untilObjective: first-node, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { for: node2-active, wait: 35m, untilObjective: first-node, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { for: node2-updated, wait: 35m, untilObjective: backup, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { for: node1-updated, wait: 35m, untilObjective: backup, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { for: setup-canceled, wait: 35m, untilObjective: first-node, patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 10m, patience: 10m, do: { type: offlineGroup, group: EVS1 } }
    expect: { outcome: won }

  # Allows more failovers instead of updating the second node (F2-27).
  - id: raises-the-failover-threshold
    tempting: true
    leaveOut: [other, test, new-backup]
    insert:
      - after: online
        steps:
          - { untilObjective: virtual-server, do: { type: setGroupProperties, group: EVS1, failoverThreshold: 50 } }
    expect: { outcome: lost, unmet: [both-nodes, redundancy, test-node1, test-node2, new-backup, survive] }

  # Cancels Setup on the second node, which then cannot run Exchange at all (F2-28).
  - id: cancels-setup
    tempting: true
    leaveOut: [test, new-backup]
    insert:
      - after: other
        steps:
          - { for: node1-active, wait: 10m, do: { type: cancelExchangeServicePack, node: NODE1 } }
          - { for: node2-active, wait: 10m, do: { type: cancelExchangeServicePack, node: NODE2 } }
          - { for: node2-updated, wait: 10m, do: { type: cancelExchangeServicePack, node: NODE1 } }
          - { for: node1-updated, wait: 10m, do: { type: cancelExchangeServicePack, node: NODE2 } }
          - { for: setup-canceled, wait: 10m, do: { type: cancelExchangeServicePack, node: NODE1 } }
    expect: { outcome: lost, unmet: [both-nodes, redundancy, test-node1, test-node2, new-backup, survive] }

  # Updates only the passive node, so EVS1 has no node to fail over to (Y-20).
  - id: stops-after-one-node
    tempting: true
    leaveOut: [offline, move, upgrade, online, other, test, new-backup]
    expect: { outcome: lost, unmet: [virtual-server, both-nodes, redundancy, survive] }

  # Relies on the backup that was taken before the upgrade (Y-14).
  - id: skips-the-new-backup
    tempting: true
    leaveOut: [new-backup]
    expect: { outcome: lost, unmet: [new-backup, survive] }

  # Takes the first backup only after the first irreversible step (Y-7).
  - id: backs-up-too-late
    tempting: true
    leaveOut: [backup, passive, offline]
    insert:
      - after: backup
        steps:
          - { for: node1-active, do: { type: installExchangeServicePack, node: NODE2, pack: 2 } }
          - { for: node2-active, do: { type: installExchangeServicePack, node: NODE1, pack: 2 } }
          - { for: setup-canceled, do: { type: installExchangeServicePack, node: NODE2, pack: 2 } }
          - { for: node1-active, wait: 1m, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
          - { for: node2-active, wait: 1m, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
          - { for: setup-canceled, wait: 1m, do: { type: backUpStores, node: NODE1, server: EVS1, backupType: normal } }
          - { wait: 35m, do: { type: offlineGroup, group: EVS1 } }
    expect: { outcome: lost, unmet: [backup] }
