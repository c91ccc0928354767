# Common mistakes and their expected results.
blunders:
  # Both power supplies use the same feed.
  - id: one-feed
    leaveOut: [second-feed]
    insert:
      - after: second-feed
        steps:
          - { do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: PDU-A/out4 } }
    expect: { outcome: lost, unmet: [first-node] }

  # Both host bus adapters use controller A.
  - id: one-controller
    leaveOut: [second-path]
    insert:
      - after: second-path
        steps:
          - { do: { type: connectCable, cableKind: fc, from: NODE1/hba2, to: ARRAY1/a1 } }
    expect: { outcome: lost, unmet: [first-node] }

  # Both network adapters use the public switch, so there is no private network.
  - id: one-network
    leaveOut: [heartbeat]
    insert:
      - after: heartbeat
        steps:
          - { do: { type: connectCable, cableKind: lan, from: NODE1/nic2, to: LAN-SW1/4 } }
    expect: { outcome: lost, unmet: [first-node] }

  # The test removes both power cords from the running server.
  - id: unplugs-both-cords
    insert:
      - after: test
        steps:
          - { do: { type: disconnectCable, port: NODE1/psu2 } }
          - { wait: 10s, do: { type: connectCable, cableKind: power, from: NODE1/psu2, to: UPS-A/out3 } }
          - { wait: 10s, do: { type: pressPowerButton, device: NODE1 } }
    expect: { outcome: won, medal: silver }
