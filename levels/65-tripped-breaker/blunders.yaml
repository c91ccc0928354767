# Common mistakes and their expected results.
blunders:
  # The overload returns when the nodes start, and the breaker trips again.
  - id: resets-first
    tempting: true
    insert:
      - after: start
        steps:
          - { for: second-cords, wait: 1m, do: { type: resetBreaker, device: PDU-B } }
          - { for: one-sided, wait: 1m, do: { type: resetBreaker, device: PDU-A } }
          - { for: chained-pdu, wait: 1m, do: { type: resetBreaker, device: PDU-B } }
          - { for: new-array, wait: 1m, do: { type: resetBreaker, device: PDU-A } }
          - { wait: 30s, do: { type: pressPowerButton, device: NODE1 } }
          - { wait: 10s, do: { type: pressPowerButton, device: NODE2 } }
    expect: { outcome: won, medal: silver }

  # Users wait for the feed, although the other one could supply the mail system.
  - id: waits-for-the-feed
    tempting: true
    leaveOut: [technician]
    insert:
      - after: start
        steps:
          - { for: second-cords, wait: 10m, do: { type: callTechnician, fault: switch, target: { kind: device, device: FEED-A } } }
          - { for: one-sided, wait: 10m, do: { type: callTechnician, fault: switch, target: { kind: device, device: FEED-B } } }
          - { for: chained-pdu, wait: 10m, do: { type: callTechnician, fault: switch, target: { kind: device, device: FEED-A } } }
          - { for: new-array, wait: 10m, do: { type: callTechnician, fault: switch, target: { kind: device, device: FEED-B } } }
          - { wait: 20m, do: { type: postStatusUpdate, to: manager, status: identified } }
    expect: { outcome: won, loss: { kind: repair, userMinutes: 7000 } }

  - id: stays-on-one-feed
    leaveOut: [technician]
    expect: { outcome: lost, unmet: [redundancy, survive] }
