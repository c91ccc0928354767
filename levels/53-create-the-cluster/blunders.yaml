# Common mistakes and their expected results.
blunders:
  # The disks are formatted while both servers can write to them.
  - id: both-servers-running
    leaveOut: [one-server]
    expect: { outcome: won, medal: silver }

  # The test forces the server off instead of shutting it down.
  - id: forces-power-off
    leaveOut: [test]
    insert:
      - after: test
        steps:
          - { untilObjective: second-node, do: { type: holdPowerButton, device: NODE1 } }
    expect: { outcome: won, medal: silver }

  # NODE1 stays off after the test.
  - id: leaves-node-off
    leaveOut: [restore]
    expect: { outcome: lost, unmet: [restore] }
