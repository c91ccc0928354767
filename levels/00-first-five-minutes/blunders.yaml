# Common mistakes and their expected results.
blunders:
  # NODE2 runs without a public network connection, so it cannot take over.
  - id: forgets-the-cable
    leaveOut: [cable]
    expect: { outcome: lost, unmet: [ready, survive] }

  # NODE2 has a link, but users cannot reach it through the domain controller's spare port.
  - id: cables-the-wrong-device
    leaveOut: [cable]
    insert:
      - after: cable
        steps:
          - { do: { type: connectCable, cableKind: crossover, from: NODE2/nic1, to: DC1/nic2 } }
    expect: { outcome: lost, unmet: [ready, survive] }

  # The active node's network cable is unplugged for 20 seconds.
  - id: pulls-the-wrong-cable
    insert:
      - after: start
        steps:
          - { wait: 1m, do: { type: disconnectCable, port: NODE1/nic1 } }
          - { wait: 20s, do: { type: connectCable, cableKind: lan, from: NODE1/nic1, to: LAN-SW1/2 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 20 } }

  # The active node is turned off while no other node can take over.
  - id: switches-off-the-wrong-server
    insert:
      - after: start
        steps:
          - { wait: 1m, do: { type: holdPowerButton, device: NODE1 } }
          - { wait: 30s, do: { type: pressPowerButton, device: NODE1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 100 } }
