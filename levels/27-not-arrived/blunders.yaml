# Common mistakes and their expected results.
blunders:
  # Restarts NODE2. The group fails again for the same reason.
  - id: restarts-the-other-node
    tempting: true
    leaveOut: [read, online]
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: restartComputer, node: NODE2 } }
          - { wait: 7m, do: { type: offlineGroup, group: EVS1 } }
      - after: online
        steps:
          - { do: { type: startClusterService, node: NODE2 } }
          - { wait: 30s, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won }

  # Repairs NODE1 first and moves the group back, but the IP address conflict affects both nodes.
  # The attempt harms no one and fits in the diagnosis allowance.
  - id: brings-the-old-node-back
    for: address
    leaveOut: [repair]
    insert:
      - after: start
        steps:
          - { for: hang, wait: 3m, do: { type: holdPowerButton, device: NODE1 } }
          - { for: cords, wait: 3m, do: { type: connectCable, cableKind: power, from: NODE1/psu1, to: PDU-A/out1 } }
          - { for: cords, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
          - { for: hang, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
          - { for: cords, patience: 1m, do: { type: pressPowerButton, device: NODE1 } }
          - { for: shut-down, wait: 3m, do: { type: pressPowerButton, device: NODE1 } }
          - { for: stopped, wait: 3m, do: { type: startClusterService, node: NODE1 } }
          - { patience: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
    expect: { outcome: won, medal: gold }

  - id: reads-for-long
    leaveOut: [read]
    insert:
      - after: start
        steps:
          - { wait: 20m, patience: 10m, do: { type: offlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: silver }
