# Enable heartbeats on Public. The cluster then handles both faults automatically.
steps:
  - { name: role, do: { type: setNetworkProperties, network: Public, role: all } }
  - { name: order, do: { type: setNetworkPriority, networks: [Private, Public] } }
