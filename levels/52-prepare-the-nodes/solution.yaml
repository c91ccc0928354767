# Configure the IP addresses (W-28 to W-39) and the service account, and then test the private network.
steps:
  - patience: 5m
    do:
      type: configureConnection
      node: NODE1
      adapter: nic1
      name: Public
      address: 10.1.0.21
      mask: 255.255.0.0
      gateway: 10.1.0.1
      dns: [10.1.0.10]
      registerInDns: true
      netbios: true
  - name: first-private
    do:
      type: configureConnection
      node: NODE1
      adapter: nic2
      name: Private
      address: 192.168.10.1
      mask: 255.255.255.0
      gateway: ""
      dns: []
      registerInDns: false
      netbios: false
  - name: account
    untilObjective: first-node
    patience: 5m
    do:
      type: createUser
      name: svc-cluster
      displayName: Cluster Service
      password: Heart-8eat
      passwordNeverExpires: true
      mustChangePassword: false

  - { untilObjective: account, do: { type: pressPowerButton, device: NODE2 } }
  - patience: 5m
    do:
      type: configureConnection
      node: NODE2
      adapter: nic1
      name: Public
      address: 10.1.0.22
      mask: 255.255.0.0
      gateway: 10.1.0.1
      dns: [10.1.0.10]
      registerInDns: true
      netbios: true
  - name: second-private
    do:
      type: configureConnection
      node: NODE2
      adapter: nic2
      name: Private
      address: 192.168.10.2
      mask: 255.255.255.0
      gateway: ""
      dns: []
      registerInDns: false
      netbios: false

  - { name: test, untilObjective: second-node, do: { type: disconnectCable, port: NODE1/nic1 } }
  - { untilObjective: test, do: { type: connectCable, cableKind: lan, from: NODE1/nic1, to: LAN-SW1/2 } }
