# Common mistakes and their expected results.
blunders:
  # Configures only one host, which is a single point of failure.
  - id: one-host-only
    leaveOut: [second]
    expect: { outcome: lost, unmet: [again] }

  # Adds the second host only after the first has failed.
  - id: second-host-late
    leaveOut: [second]
    insert:
      - after: cluster
        steps:
          - do:
              type: configureConnection
              node: WEB2
              adapter: nic1
              name: Public
              address: 10.1.0.52
              mask: 255.255.0.0
              gateway: 10.1.0.1
              dns: [10.1.0.10]
              registerInDns: true
              netbios: true
          - wait: 45m
            do: { type: addNlbHost, node: WEB2, adapter: nic1, priority: 2, initialState: started }
    expect: { outcome: won }

  # Tries to add a host with a duplicate priority, which is rejected.
  - id: same-priority
    insert:
      - after: cluster
        steps:
          - { do: { type: addNlbHost, node: WEB2, adapter: nic1, priority: 1, initialState: started } }
    expect: { outcome: won, refused: nlb.priorityTaken }

  # Blocks the HTTPS port in the port rules and notices 16 minutes later.
  - id: port-forgotten
    insert:
      - after: cluster
        steps:
          - do:
              type: setNlbPortRules
              rules: [{ from: 443, to: 443, protocol: tcp, filtering: disabled, affinity: single }]
          - wait: 16m
            do:
              type: setNlbPortRules
              rules:
                - { from: 80, to: 80, protocol: tcp, filtering: multiple, affinity: single }
                - { from: 443, to: 443, protocol: tcp, filtering: multiple, affinity: single }
    expect: { outcome: won, medal: silver }
