# yaml-language-server: $schema=../../public/scenario.schema.json
# cluster.exe creates a resource before configuring it. An incomplete resource fails to come online.
certification: [70-223.cluster-service]
cases:
  - id: C-4-a-network-name-is-made-in-four-lines
    cites: [C-4, R-55, V-18]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - within: { time: 1m, expect: { group: G1, state: Online } }
      - run: 'cluster res NN1 /create /group:G1 /type:"Network Name"'
      - expect: { resource: NN1, state: Offline, owner: A }
      - run: cluster res NN1 /prop RestartAction=0
      - online: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Failed } }
      - expect: { event: 1051, source: ClusSvc, on: A, about: NN1 }
      - expect: { event: 1069, source: ClusSvc, on: A, about: NN1 }
      - run: cluster res NN1 /adddep:IP1
      - online: { resource: NN1 }
      - within: { time: 10s, expect: { resource: NN1, state: Failed } }
      - run: cluster res NN1 /priv Name=MAIL1
      - online: { resource: NN1 }
      - within: { time: 30s, expect: { resource: NN1, state: Online } }
      - run: cluster res NN1 /offline
      - within: { time: 30s, expect: { resource: NN1, state: Offline } }
      - refused: { step: { run: "cluster res NN1 /removedep:IP1" }, code: resource.dependencyMissing }

  - id: C-4-an-address-without-address-mask-or-network
    cites: [C-4, V-15]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A }]
    steps:
      - run: 'cluster res IP1 /create /group:G1 /type:"IP Address"'
      - run: cluster res IP1 /prop RestartAction=0
      - online: { resource: IP1 }
      - within: { time: 10s, expect: { resource: IP1, state: Failed } }
      - expect: { event: 1047, source: ClusSvc, on: A, about: IP1 }
      - run: cluster res IP1 /priv Address=10.1.0.201
      - online: { resource: IP1 }
      - within: { time: 10s, expect: { resource: IP1, state: Failed } }
      - expect: { event: 1046, source: ClusSvc, on: A, about: IP1 }
      - run: cluster res IP1 /priv SubnetMask=255.255.0.0
      - online: { resource: IP1 }
      - within: { time: 10s, expect: { resource: IP1, state: Failed } }
      - expect: { event: 1048, source: ClusSvc, on: A, about: IP1 }
      - run: cluster res IP1 /priv Network=Public
      - online: { resource: IP1 }
      - within: { time: 30s, expect: { resource: IP1, state: Online } }

  - id: C-4-a-resource-left-in-parts-takes-its-group-with-it
    cites: [C-4, R-39, R-40, P-1]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: App }] }]
    steps:
      - within: { time: 1m, expect: { group: G1, owner: A, state: Online } }
      - run: 'cluster res Disk /create /group:G1 /type:"Physical Disk"'
      - online: { resource: Disk }
      - within: { time: 1m, expect: { group: G1, owner: B } }

  - id: U-24-the-wizard-makes-no-resource-in-parts
    cites: [U-24, R-55]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A }]
    steps:
      - refused:
          step: { create: { resource: { name: NN1, type: Network Name }, group: G1 } }
          code: resource.dependencyMissing
