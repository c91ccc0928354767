# Common mistakes and their expected results.
blunders:
  # Restarts the mailbox server, which interrupts Outlook users and does not fix Outlook Web Access.
  - id: restarts-the-mail-server
    tempting: true
    insert:
      - after: start
        steps:
          - { wait: 3m, do: { type: restartComputer, node: NODE1 } }
          - { wait: 4m, do: { type: startClusterService, node: NODE1 } }
    expect: { outcome: won }

  # Restarts the healthy front-end server, which leaves no working host.
  - id: restarts-the-wrong-door
    for: web2-hangs
    insert:
      - after: start
        steps:
          - { wait: 4m, do: { type: restartComputer, node: WEB1 } }
          - { wait: 4m, do: { type: startClusterService, node: NODE1 } }
    expect: { outcome: won, medal: silver }

  - id: looks-again
    insert:
      - after: start
        steps: [{ wait: 12m, do: { type: startClusterService, node: NODE1 } }]
    expect: { outcome: won, medal: silver }
