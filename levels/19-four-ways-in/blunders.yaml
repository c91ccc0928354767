# Common mistakes and their expected results.
blunders:
  # Enables the POP3 service only on the active node.
  - id: enables-one-node
    leaveOut: [there]
    expect: { outcome: lost, unmet: [again] }

  # Leaves the passive node without an SSL certificate (E-75).
  - id: forgets-the-certificate
    leaveOut: [certificate]
    expect: { outcome: lost, unmet: [again] }

  # Overlooks inbound email until a user complains.
  - id: forgets-the-senders
    leaveOut: [smtp]
    insert:
      - after: pop3
        steps:
          - { name: late, wait: 45m, do: { type: onlineResource, resource: SMTP Virtual Server Instance - (EVS1) } }
    expect: { outcome: won, medal: silver }

  - id: forgets-the-senders-for-long
    leaveOut: [smtp]
    insert:
      - after: pop3
        steps:
          - { name: late, wait: 150m, do: { type: onlineResource, resource: SMTP Virtual Server Instance - (EVS1) } }
    expect: { outcome: won, medal: bronze }
