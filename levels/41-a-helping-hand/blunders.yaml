# Common mistakes and their expected results.
blunders:
  - id: fails-over
    tempting: true
    insert:
      - after: start
        steps:
          - { untilFault: cause, wait: 2m, do: { type: moveGroup, group: EVS1, to: NODE2 } }
      - after: directory
        steps: [{ wait: 2m30s, do: { type: moveGroup, group: EVS1, to: NODE1 } }, { patience: 1m, do: { type: onlineGroup, group: EVS1 } }]
    expect: { outcome: won }

  # Reads the colleague's message but does not check what was changed.
  - id: thanks-the-colleague
    leaveOut: [undo]
    expect: { outcome: lost, unmet: [survive] }
