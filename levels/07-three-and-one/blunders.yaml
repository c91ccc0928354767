# Common mistakes and their expected results.
blunders:
  # NODE1 is not repaired, so no passive node is available for the second failure (E-62).
  - id: leaves-the-node-dead
    leaveOut: [restore]
    expect: { outcome: lost, unmet: [redundancy, second] }

  # Without anti-affinity, the cluster can try a node that already hosts an EVS (E-60).
  - id: lets-them-meet
    leaveOut: [apart]
    expect: { outcome: won, loss: { kind: failover, userMinutes: 800 } }
