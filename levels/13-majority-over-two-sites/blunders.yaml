# Common mistakes and their expected results.
blunders:
  # The cluster still uses the quorum disk and stops when that disk fails (Q-46).
  - id: keeps-the-disk
    leaveOut: [majority, tidy, line, force]
    expect: { outcome: lost, unmet: [disk, site], loss: { kind: diagnosis, userMinutes: 10000 } }

  # The Majority Node Set resource is online but is never made the quorum resource (Q-5).
  - id: makes-it-only
    leaveOut: [quorum, tidy, line, force]
    expect: { outcome: lost, unmet: [disk] }

  # The failed disk remains in the Cluster Group, which fails over until it exceeds its threshold (P-12).
  - id: leaves-the-disk-behind
    leaveOut: [tidy]
    expect: { outcome: lost, unmet: [calm, cut] }

  # The link is not repaired, so NODE3 never rejoins and the next node failure causes a loss of quorum.
  - id: leaves-the-line
    leaveOut: [line, force]
    expect: { outcome: lost, unmet: [whole, site] }

  # Without forced quorum, NODE3 waits indefinitely for a majority (Q-36).
  - id: waits-for-the-others
    leaveOut: [force]
    expect: { outcome: lost, unmet: [site] }

  # Quorum is forced after a 15-minute delay.
  - id: reads-first
    leaveOut: [force]
    insert:
      - after: line
        steps:
          - { untilObjective: whole, patience: 8h, do: { type: startClusterService, node: NODE3 } }
          - { wait: 15m, patience: 1m, do: { type: startClusterService, node: NODE3, switches: /forcequorum NODE3 } }
    expect: { outcome: won, medal: silver }

  # Quorum is forced only after 30 minutes of failed automatic restarts.
  - id: watches-it-try
    leaveOut: [force]
    insert:
      - after: line
        steps:
          - { untilObjective: whole, patience: 8h, do: { type: startClusterService, node: NODE3 } }
          - { wait: 30m, patience: 1m, do: { type: startClusterService, node: NODE3, switches: /forcequorum NODE3 } }
    expect: { outcome: won, medal: bronze, loss: { kind: diagnosis, userMinutes: 3000 } }
