# Common mistakes and their expected results.
blunders:
  # The private addresses are in different subnets, so the nodes have only one network in common.
  - id: different-subnets
    leaveOut: [second-private]
    insert:
      - after: second-private
        steps:
          - do:
              type: configureConnection
              node: NODE2
              adapter: nic2
              name: Private
              address: 192.168.20.2
              mask: 255.255.255.0
              gateway: ""
              dns: []
              registerInDns: false
              netbios: false
    expect: { outcome: lost, unmet: [second-node] }

  # The account keeps the default password options, with which a service cannot log on.
  - id: default-password-options
    leaveOut: [account]
    insert:
      - after: account
        steps:
          - do:
              type: createUser
              name: svc-cluster
              displayName: Cluster Service
              password: Heart-8eat
              passwordNeverExpires: false
              mustChangePassword: true
    expect: { outcome: lost, unmet: [account] }

  # A running server is forced off instead of being shut down.
  - id: forces-power-off
    insert:
      - after: first-private
        steps:
          - { do: { type: holdPowerButton, device: NODE1 } }
          - { wait: 10s, do: { type: pressPowerButton, device: NODE1 } }
    expect: { outcome: won, medal: silver }
