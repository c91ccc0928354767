# Sets up IP addresses (W-28 to W-39) and the service account for two running nodes. The disks stay blank.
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
  - do:
      type: createUser
      name: svc-cluster
      displayName: Cluster Service
      password: Heart-8eat
      passwordNeverExpires: true
      mustChangePassword: false
