# Creates a two-node cluster. The private network is internal-only and has the highest priority (W-1, W-38).
steps:
  # Create the cluster.
  - patience: 30m
    do:
      type: createCluster
      node: NODE1
      cluster: MAILCLUS
      domain: corp.example
      address: 10.1.0.30
      account: svc-cluster
      password: Heart-8eat
      quorumDisk: Q
  - { patience: 30m, do: { type: addNode, node: NODE2, password: Heart-8eat } }

  - { patience: 30m, do: { type: setNetworkProperties, network: Private, role: internal } }
  - { do: { type: setNetworkPriority, networks: [Private, Public] } }
