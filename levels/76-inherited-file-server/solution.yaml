# Fixes the three weaknesses without an outage, and then tests a failover.
steps:
  - { for: same-feed, name: rack, do: { type: disconnectCable, port: NODE2/psu2 } }
  - { for: same-feed, name: rack, do: { type: connectCable, cableKind: power, from: NODE2/psu2, to: UPS-A/out4 } }
  - { for: one-path, name: rack, do: { type: connectCable, cableKind: fc, from: NODE2/hba2, to: ARRAY1/b1 } }
  - { for: private-cable, name: rack, do: { type: connectCable, cableKind: lan, from: NODE2/nic2, to: LAN-SW2/2 } }

  - { for: no-witness, name: quorum, do: { type: setWitness, witness: { kind: disk, resource: Cluster Disk 1 } } }
  - { for: witness-offline, name: quorum, do: { type: onlineResource, resource: Cluster Disk 1 } }
  - { for: no-vote, name: quorum, do: { type: setNodeWeight, node: NODE2, weight: 1 } }

  - { for: paused, name: standby, do: { type: resumeClusterNode, node: NODE2 } }
  - { for: disk-owners, name: standby, do: { type: setResourceProperties, resource: Cluster Disk 2, possibleOwners: [NODE1, NODE2] } }
  - { for: name-owners, name: standby, do: { type: setResourceProperties, resource: FS1, possibleOwners: [NODE1, NODE2] } }

  - { name: test, untilObjective: redundancy, wait: 1m, do: { type: moveGroup, group: FS1, to: NODE2 } }
