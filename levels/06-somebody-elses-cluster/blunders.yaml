# Common mistakes and their expected results.
blunders:
  # NODE1 remains the only possible owner of Disk S, so EVS1 cannot fail over.
  - id: overlooks-the-owners
    leaveOut: [owners]
    expect: { outcome: lost, unmet: [redundancy, survive] }

  # Exchange is never installed on NODE2.
  - id: overlooks-exchange
    leaveOut: [exchange]
    expect: { outcome: lost, unmet: [redundancy, survive] }

  # NODE2 remains paused and cannot take over groups (N-7).
  - id: overlooks-the-pause
    leaveOut: [resume]
    expect: { outcome: lost, unmet: [redundancy, survive] }

  # Moving EVS1 before the errors are fixed is rejected because NODE2 is paused.
  - id: moves-first
    insert:
      - after: start
        steps:
          - { wait: 1m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: gold, refused: node.notUp }

  # A single failover test is good practice and does not affect the medal.
  - id: tries-it
    insert:
      - after: exchange
        steps:
          - { wait: 30m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: gold, loss: { kind: ownAction, userMinutes: 100 } }

  # The group is moved three times. Only the first round trip counts as a failover test.
  - id: tries-it-thrice
    insert:
      - after: exchange
        steps:
          - { wait: 30m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
          - { wait: 10m, do: { type: moveGroup, group: EVS1, to: NODE1 } }
          - { wait: 10m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
    expect: { outcome: won, medal: silver, loss: { kind: ownAction, userMinutes: 1200 } }

  # The group is left offline for several minutes during business hours.
  - id: takes-it-offline
    insert:
      - after: exchange
        steps:
          - { wait: 30m, do: { type: offlineGroup, group: EVS1 } }
          - { wait: 8m, do: { type: onlineGroup, group: EVS1 } }
    expect: { outcome: won, medal: bronze, loss: { kind: ownAction, userMinutes: 2000 } }
