# Sets up IP addresses (W-28 to W-39), four shared disks, and the service account for four running nodes.
steps:
  - patience: 20m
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
  - do:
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
  - patience: 20m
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
  - do:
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
  - patience: 20m
    do:
      type: configureConnection
      node: NODE3
      adapter: nic1
      name: Public
      address: 10.1.0.23
      mask: 255.255.0.0
      gateway: 10.1.0.1
      dns: [10.1.0.10]
      registerInDns: true
      netbios: true
  - do:
      type: configureConnection
      node: NODE3
      adapter: nic2
      name: Private
      address: 192.168.10.3
      mask: 255.255.255.0
      gateway: ""
      dns: []
      registerInDns: false
      netbios: false
  - patience: 20m
    do:
      type: configureConnection
      node: NODE4
      adapter: nic1
      name: Public
      address: 10.1.0.24
      mask: 255.255.0.0
      gateway: 10.1.0.1
      dns: [10.1.0.10]
      registerInDns: true
      netbios: true
  - do:
      type: configureConnection
      node: NODE4
      adapter: nic2
      name: Private
      address: 192.168.10.4
      mask: 255.255.255.0
      gateway: ""
      dns: []
      registerInDns: false
      netbios: false
  - { do: { type: initialiseDisk, node: NODE1, disk: 1 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 1, fileSystem: NTFS, label: Quorum, letter: Q } }
  - { do: { type: initialiseDisk, node: NODE1, disk: 2 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 2, fileSystem: NTFS, label: Data1, letter: S } }
  - { do: { type: initialiseDisk, node: NODE1, disk: 3 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 3, fileSystem: NTFS, label: Data2, letter: T } }
  - { do: { type: initialiseDisk, node: NODE1, disk: 4 } }
  - { patience: 20m, do: { type: formatVolume, node: NODE1, disk: 4, fileSystem: NTFS, label: Data3, letter: U } }
  - patience: 20m
    do:
      type: createUser
      name: svc-cluster
      displayName: Cluster Service
      password: Heart-8eat
      passwordNeverExpires: true
      mustChangePassword: false
