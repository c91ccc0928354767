# Common mistakes and their expected results.
blunders:
  # NODE1 is not repaired, so no passive node is available for the second failure (E-62).
  - id: leaves-the-node-dead
    leaveOut: [restore]
    expect: { outcome: lost, unmet: [redundancy, second] }

  # Without anti-affinity, the cluster can try a node that already hosts an EVS (E-60).
  - id: lets-them-meet
    leaveOut: [apart]
    insert:
      - after: restore
        steps:
          - untilFault: second-node
            wait: 30m
            do: { type: setGroupProperties, group: EVS1, antiAffinityClasses: [Microsoft Exchange Virtual Server] }
          - do: { type: setGroupProperties, group: EVS2, antiAffinityClasses: [Microsoft Exchange Virtual Server] }
          - do: { type: setGroupProperties, group: EVS3, antiAffinityClasses: [Microsoft Exchange Virtual Server] }
    expect: { outcome: won, loss: { kind: failover, userMinutes: 800 } }
