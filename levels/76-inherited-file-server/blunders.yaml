# Common mistakes and their expected results.
blunders:
  - id: skips-the-rack
    leaveOut: [rack]
    expect: { outcome: lost, unmet: [redundancy, test] }

  - id: skips-the-quorum
    leaveOut: [quorum]
    expect: { outcome: lost, unmet: [quorum, test] }

  - id: skips-the-standby-node
    leaveOut: [standby]
    expect: { outcome: lost, unmet: [redundancy, test] }

  - id: tests-before-looking
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 2m, do: { type: holdPowerButton, device: NODE1 } }
          - { wait: 5m, do: { type: pressPowerButton, device: NODE1 } }
          - { wait: 8m, do: { type: onlineGroup, group: FS1 } }
    expect: { outcome: won, medal: bronze }
