# yaml-language-server: $schema=../../public/scenario.schema.json
# Changing IP addresses and subnet masks on nodes (I-1 to I-9).
certification: [70-284.directory]
cases:
  - id: I-1-the-cluster-learns-a-subnet-at-once
    cites: [I-1]
    given: { nodes: [A, B] }
    steps:
      - connection: { node: A, network: private, address: 10.20.0.1, mask: 255.255.255.0 }
      - expect: { network: private, state: Up }
      - expect: { network: private (1), state: Up }
      - connection: { node: B, network: private, address: 10.20.0.2, mask: 255.255.255.0 }
      - expect: { network: private (1), state: Up }
      - expect: { interface: { node: B, network: private (1) }, state: Up }
      # The old network was deleted when its last adapter left, so its name is no longer valid.
      - refused: { step: { run: cluster network private /prop Role=1 }, code: network.unknown }
      - run: cluster network "private (1)" /prop Role=1

  - id: I-3-a-new-mask-on-both-nodes-takes-every-address-down
    cites: [I-3, I-4]
    given:
      nodes: [A, B]
      groups:
        - name: G1
          owner: A
          resources: [{ name: IP1, type: IP Address }, { name: N1, type: Network Name, dependsOn: [IP1] }]
    steps:
      - connection: { node: B, network: public, mask: 255.255.128.0 }
      - connection: { node: A, network: public, mask: 255.255.128.0 }
      - within: { time: 10s, expect: { event: 1048, source: ClusSvc, about: IP1 } }
      - wait: 10m
      - expect: { resource: IP1, state: Failed }
      - expect: { resource: N1, state: Offline }
      - expect: { resource: Cluster IP Address, state: Failed }
      - expect: { node: A, state: Up }
      - expect: { node: B, state: Up }
      # The fix is to correct the resource's subnet mask.
      - offline: { group: G1 }
      - wait: 10s
      - run: cluster res IP1 /priv SubnetMask=255.255.128.0
      - online: { group: G1 }
      - within: { time: 30s, expect: { group: G1, state: Online } }

  - id: I-4-the-old-mask-on-the-nodes-is-the-other-cure
    cites: [I-4, I-9]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - connection: { node: A, network: public, mask: 255.255.128.0 }
      - connection: { node: B, network: public, mask: 255.255.128.0 }
      - wait: 10m
      - expect: { resource: IP1, state: Failed }
      - connection: { node: A, network: public, mask: 255.255.0.0 }
      - connection: { node: B, network: public, mask: 255.255.0.0 }
      - online: { group: G1 }
      - within: { time: 30s, expect: { group: G1, state: Online } }

  - id: I-4-a-cluster-with-a-new-mask-forms-and-can-be-cured
    cites: [I-3, I-4]
    given: { nodes: [A, { name: B, state: "off" }] }
    steps:
      - connection: { node: A, network: public, mask: 255.255.128.0 }
      - reboot: A
      - wait: 15m
      - expect: { node: A, state: Up }
      - expect: { resource: Cluster IP Address, state: Failed }
      - run: cluster res "Cluster IP Address" /priv SubnetMask=255.255.128.0
      - online: { group: Cluster Group }
      - within: { time: 30s, expect: { group: Cluster Group, state: Online } }

  - id: I-5-one-node-changed-has-a-network-of-its-own
    cites: [I-5, I-8]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - connection: { node: A, network: public, mask: 255.255.128.0 }
      - expect: { network: public, state: Up }
      - expect: { network: public (1), state: Up }
      # The IP Address resource automatically fails over to the node that is connected to its network.
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }
      - move: { group: G1, to: A }
      - within: { time: 10s, expect: { event: 1048, about: IP1, on: A } }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }

  - id: I-6-new-addresses-in-the-same-subnet-cost-a-move-at-most
    cites: [I-6]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - connection: { node: B, network: public, address: 10.1.0.122 }
      - always: { for: 1m, expect: { group: G1, owner: A, state: Online } }
      - move: { group: G1, to: B }
      - within: { time: 30s, expect: { group: G1, owner: B, state: Online } }
      - connection: { node: A, network: public, address: 10.1.0.121 }
      - always: { for: 1m, expect: { group: G1, owner: B, state: Online } }
      - expect: { network: public, state: Up }

  - id: I-7-a-new-subnet-one-node-after-the-other
    cites: [I-7]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: B, resources: [{ name: IP1, type: IP Address }] }]
    steps:
      - connection: { node: A, network: public, mask: 255.255.128.0 }
      - offline: { group: G1 }
      - wait: 10s
      - run: cluster res IP1 /priv SubnetMask=255.255.128.0 Network="public (1)"
      - move: { group: G1, to: A }
      - wait: 10s
      - online: { group: G1 }
      - within: { time: 30s, expect: { group: G1, owner: A, state: Online } }
      - connection: { node: B, network: public, mask: 255.255.128.0 }
      - move: { group: G1, to: B }
      - within: { time: 30s, expect: { group: G1, owner: B, state: Online } }
