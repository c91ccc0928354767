# yaml-language-server: $schema=../../public/scenario.schema.json
# Node hardware and storage connectivity (L-45 to L-57, T-15 to T-18).
certification: [70-223.prepare-hardware]
cases:
  - id: T-15-a-parallel-bus-carries-two-nodes-and-no-third
    cites: [T-15, L-61]
    given: { nodes: [A, B], storage: scsi }
    steps:
      - expect: { disk: "Disk Q:", seenBy: [A, B] }
      - expect: { analysis: { node: C }, finds: quorum.notVisible }
      - refused: { step: { add: C }, code: analysis.failed }

  - id: T-15-two-controllers-with-one-id-see-nothing-as-soon-as-both-are-on
    cites: [T-15]
    given: { nodes: [A, B], storage: scsi }
    steps:
      - refused: { step: { scsi: { of: B, id: 7 } }, code: device.stillOn }
      - shutdown: B
      - wait: 3m
      - refused: { step: { scsi: { of: B, id: 16 } }, code: scsi.idInvalid }
      - scsi: { of: B, id: 7 }
      - always: { for: 1m, expect: { node: A, service: Running } }
      - powerOn: B
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - expect: { disk: "Disk Q:", seenBy: [] }
      - wait: 3m
      - expect: { analysis: { node: B }, finds: scsi.idConflict }
      - shutdown: B
      - wait: 3m
      - scsi: { of: B, id: 6 }
      - powerOn: B
      - within: { time: 10m, expect: { node: A, state: Up } }
      - within: { time: 10m, expect: { node: B, state: Up } }
      - expect: { disk: "Disk Q:", seenBy: [A, B] }

  - id: T-15-the-bus-ends-where-it-is-terminated-and-nowhere-between
    cites: [T-15]
    given: { nodes: [A, B], storage: scsi }
    steps:
      - shutdown: B
      - wait: 3m
      - scsi: { of: B, terminated: false }
      - expect: { disk: "Disk Q:", seenBy: [] }
      - expect: { analysis: { node: A }, finds: scsi.termination }
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - scsi: { of: B, terminated: true }
      - expect: { disk: "Disk Q:", seenBy: [A] }
      - within: { time: 10m, expect: { node: A, state: Up } }

  - id: T-16-a-loop-is-for-two-nodes
    cites: [T-16]
    given: { nodes: [A, B], storage: loop }
    steps:
      - expect: { disk: "Disk Q:", seenBy: [A, B] }
      - expect: { analysis: { node: B }, lacks: loop.tooManyNodes }

  - id: T-16-a-third-node-on-the-loop-works-and-is-warned-about
    cites: [T-16]
    given: { nodes: [A, B], storage: loop }
    steps:
      - expect: { analysis: { node: C }, finds: loop.tooManyNodes }
      - add: C
      - within: { time: 10m, expect: { node: C, state: Up } }

  - id: T-16-whoever-leaves-or-joins-the-loop-disturbs-all-on-it
    cites: [T-16]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
      storage: hub
      evs: [{ name: EVS1, owner: A, users: 600 }]
    steps:
      - expect: { disk: "Disk Q:", seenBy: [A, B] }
      - wait: 10m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }
      - fault: { kind: path, node: B }
      - wait: 1m
      # All users experience a three-second interruption, but no failover occurs.
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 30 }
      - expect: { group: EVS1, owner: A, state: Online }
      - heal: { kind: path, node: B }
      - wait: 1m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 60 }
      - shutdown: B
      - wait: 3m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 90 }
      - always: { for: 1m, expect: { group: EVS1, owner: A, state: Online } }

  - id: T-16-a-hub-is-one-loop-and-a-third-node-on-it-is-warned-about
    cites: [T-16]
    given: { nodes: [A, B], storage: hub }
    steps:
      - expect: { disk: "Disk Q:", seenBy: [A, B, C] }
      - expect: { analysis: { node: C }, finds: loop.tooManyNodes }

  - id: T-17-nobody-on-a-fabric-is-disturbed-by-the-others
    cites: [T-17]
    given:
      nodes: [A, B]
      evs: [{ name: EVS1, owner: A, users: 600 }]
    steps:
      - fault: { kind: path, node: B }
      - wait: 1m
      - heal: { kind: path, node: B }
      - wait: 1m
      - expect: { lostUserMinutes: { evs: EVS1 }, is: 0 }

  - id: T-17-a-fabric-carries-more-than-two-nodes
    cites: [T-17]
    given: { nodes: [A, B, C] }
    steps:
      - expect: { disk: "Disk Q:", seenBy: [A, B, C] }
      - expect: { analysis: { node: C }, lacks: loop.tooManyNodes }

  - id: T-17-zones-decide-who-reaches-the-array
    cites: [T-17, L-55]
    given: { nodes: [A, B, C] }
    steps:
      - zones: { first: [A, array], second: [B, array], third: [B, C] }
      - expect: { disk: "Disk Q:", seenBy: [A, B] }
      - expect: { analysis: { node: C }, finds: array.zonedOff }
      - expect: { analysis: { node: C }, finds: quorum.notVisible }
      - zones: {}
      - expect: { disk: "Disk Q:", seenBy: [A, B, C] }

  - id: T-17-the-array-shows-a-disk-to-those-whom-it-is-told
    cites: [T-17, L-55]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, type: Physical Disk }] }]
    steps:
      - mask: { disk: R1, nodes: [A] }
      - expect: { disk: R1, seenBy: [A] }
      - expect: { analysis: { node: B }, finds: disk.masked }
      - expect: { analysis: { node: B }, finds: disk.notVisible }
      - move: { group: G1, to: B }
      - within: { time: 5m, expect: { group: G1, owner: A, state: Online } }
      - mask: { disk: R1 }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }

  - id: T-17-a-disk-that-is-hidden-from-its-owner-fails
    cites: [T-17, L-55]
    given:
      nodes: [A, B]
      groups: [{ name: G1, owner: A, resources: [{ name: R1, type: Physical Disk }] }]
    steps:
      - mask: { disk: R1, nodes: [B] }
      - within: { time: 5m, expect: { group: G1, owner: B, state: Online } }

  - id: T-18-an-ordinary-lan-carries-the-disks-of-eight-nodes
    cites: [T-18]
    given: { nodes: [A, B, C, D, E, F, G, H], storage: iscsi }
    steps:
      - expect: { disk: "Disk Q:", seenBy: [A, B, C, D, E, F, G, H] }
      - expect: { node: H, state: Up }
      - expect: { analysis: { node: H }, lacks: loop.tooManyNodes }

  - id: T-18-nothing-is-seen-before-the-initiator-is-logged-on
    cites: [T-18, L-55]
    given:
      nodes: [A, B]
      storage: iscsi
      groups: [{ name: G1, owner: A, resources: [{ name: R1, type: Physical Disk }] }]
    steps:
      - iscsi: { node: B, do: logOff }
      - expect: { disk: R1, seenBy: [A] }
      - expect: { analysis: { node: B }, finds: iscsi.notLoggedOn }
      - expect: { analysis: { node: B }, finds: quorum.notVisible }
      - expect: { analysis: { node: B }, finds: disk.notVisible }
      - refused: { step: { iscsi: { node: B, do: logOff } }, code: iscsi.notLoggedOn }
      - refused:
          {
            step: { iscsi: { node: B, do: addPortal, portal: 192.168.130.77 } },
            code: iscsi.portalUnreachable,
          }
      - iscsi: { node: B, do: logOn }
      - refused: { step: { iscsi: { node: B, do: logOn } }, code: iscsi.loggedOn }
      - expect: { disk: R1, seenBy: [A, B] }
      - expect: { analysis: { node: B }, lacks: iscsi.notLoggedOn }

  - id: T-18-a-target-whose-disks-are-in-use-is-not-logged-off
    cites: [T-18]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A }, storage: iscsi }
    steps:
      - refused: { step: { iscsi: { node: A, do: logOff } }, code: iscsi.inUse }
      - expect: { disk: "Disk Q:", seenBy: [A, B] }

  - id: T-18-what-is-not-persistent-is-gone-after-a-restart
    cites: [T-18]
    given:
      nodes: [A, B]
      storage: iscsi
      groups: [{ name: G1, owner: A, resources: [{ name: R1, type: Physical Disk }] }]
    steps:
      - iscsi: { node: B, do: forget }
      - refused: { step: { iscsi: { node: B, do: forget } }, code: iscsi.notPersistent }
      - expect: { disk: R1, seenBy: [A, B] }
      - reboot: B
      - wait: 1m
      - within: { time: 10m, expect: { node: B, state: Up } }
      - expect: { disk: R1, seenBy: [A] }
      - move: { group: G1, to: B }
      - within: { time: 10m, expect: { group: G1, owner: A, state: Online } }
      - iscsi: { node: B, do: logOn, persistent: true }
      - reboot: B
      - wait: 1m
      - within: { time: 10m, expect: { node: B, state: Up } }
      - expect: { disk: R1, seenBy: [A, B] }
      - move: { group: G1, to: B }
      - within: { time: 1m, expect: { group: G1, owner: B, state: Online } }

  - id: T-18-a-lan-that-is-cut-takes-the-disks-with-it
    cites: [T-18, L-64]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: B }
      storage: iscsi
      groups: [{ name: G1, owner: A, resources: [{ name: R1, type: Physical Disk }] }]
    steps:
      - fault: { kind: path, node: A }
      - expect: { disk: R1, seenBy: [B] }
      - within: { time: 5m, expect: { group: G1, owner: B, state: Online } }
      - heal: { kind: path, node: A }
      - expect: { disk: R1, seenBy: [A, B] }

  - id: T-18-an-owner-that-loses-its-way-to-the-quorum-stops
    cites: [T-18]
    given: { nodes: [A, B], quorum: { kind: disk, owner: A }, storage: iscsi }
    steps:
      - fault: { kind: hba, node: A }
      - within: { time: 1m, expect: { node: A, service: Stopped } }
      - within: { time: 5m, expect: { quorum: {}, owner: B } }

  - id: T-18-an-array-on-the-lan-shows-a-disk-to-those-whom-it-is-told
    cites: [T-18, T-17, L-55]
    given:
      nodes: [A, B]
      storage: iscsi
      groups: [{ name: G1, owner: A, resources: [{ name: R1, type: Physical Disk }] }]
    steps:
      - mask: { disk: R1, nodes: [A] }
      - expect: { disk: R1, seenBy: [A] }
      - expect: { analysis: { node: B }, finds: disk.masked }

  - id: W-36-a-team-on-the-public-network-outlives-a-cable
    cites: [W-36]
    given: { nodes: [A, B], networks: { public: {}, spare: {}, private: {} } }
    steps:
      - team: { node: A, networks: [public, spare] }
      - refused: { step: { team: { node: A, networks: [spare, private] } }, code: team.alreadyTeamed }
      - fault: { kind: cable, node: A, network: spare }
      - always: { for: 1m, expect: { interface: { node: A, network: public }, state: Up } }
      - heal: { kind: cable, node: A, network: spare }
      - team: { node: A, networks: [public], dissolve: true }
      - refused: { step: { team: { node: A, networks: [public], dissolve: true } }, code: team.none }

  - id: W-36-the-heartbeat-is-not-to-go-through-a-team
    cites: [W-36]
    given: { nodes: [A, B], networks: { public: {}, spare: {}, private: {} } }
    steps:
      - expect: { analysis: { node: C }, lacks: private.teamed }
      - team: { node: C, networks: [private, spare] }
      - expect: { analysis: { node: C }, finds: private.teamed }
      - team: { node: C, networks: [private], dissolve: true }
      - team: { node: C, networks: [public, spare] }
      - expect: { analysis: { node: C }, lacks: private.teamed }

  - id: L-49-the-list-names-whole-solutions
    cites: [L-49]
    given:
      nodes: [A, { name: B, hardware: unlisted }, { name: C, hardware: listedAlone }]
    steps:
      - expect: { node: B, state: Up }
      - expect: { analysis: { node: B }, finds: hardware.notListed }
      - expect: { analysis: { node: C }, finds: hardware.listedAlone }
      - expect: { analysis: { node: A }, lacks: hardware.notListed }

  - id: L-53-nodes-should-be-alike
    cites: [L-53, L-60]
    given:
      nodes: [A, B, { name: C, hardware: different }]
    steps:
      - expect: { analysis: { node: C }, finds: hardware.differs }
      - expect: { node: C, state: Up }

  - id: L-52-without-a-way-to-the-array-there-is-no-shared-disk
    cites: [L-50, L-52, L-64]
    given: { nodes: [A, B] }
    steps:
      - fault: { kind: hba, node: B }
      - expect: { disk: "Disk Q:", seenBy: [A] }
      - expect: { analysis: { node: B }, finds: storage.noneFound }
      - heal: { kind: hba, node: B }
      - expect: { analysis: { node: B }, lacks: storage.noneFound }

  - id: L-51-cards-make-a-server-of-the-shelf-a-node
    cites: [L-50, L-51]
    given: { nodes: [A, B] }
    steps:
      - place: { model: server-2u-pci, name: NEW }
      - refused: { step: { place: { model: server-2u-pci, name: NEW } }, code: name.taken }
      - refused: { step: { place: { model: server-2u-pci, name: OTHER, unit: 1 } }, code: rack.occupied }
      - refused: { step: { place: { model: server-2u-pci, name: OTHER, unit: 42 } }, code: rack.outside }
      - refused: { step: { fit: { device: A, slot: 1, card: network } }, code: device.noSlots }
      - refused: { step: { fit: { device: NEW, slot: 4, card: network } }, code: slot.unknown }
      - fit: { device: NEW, slot: 1, card: network }
      - refused: { step: { fit: { device: NEW, slot: 1, card: hba } }, code: slot.occupied }
      - fit: { device: NEW, slot: 2, card: hba }
      - takeOut: { device: NEW, slot: 1 }
      - refused: { step: { takeOut: { device: NEW, slot: 1 } }, code: slot.empty }
      - takeOut: NEW
      - refused: { step: { takeOut: A }, code: device.notFromShelf }

  - id: V-55-a-node-loses-and-regains-its-scsi-controller
    cites: [V-55]
    given: { nodes: [A, B], storage: scsi, evs: [{ name: EVS1, owner: B, users: 100 }] }
    steps:
      - expect: { disk: "Disk Q:" }
      - fault: { kind: hba, node: B }
      - within: { time: 10m, expect: { group: EVS1, owner: A, state: Online } }
      - expect: { event: 11, on: B }
      - heal: { kind: hba, node: B }
      - within: { time: 1m, expect: { disk: "Disk Q:", seenBy: [A, B] } }

  - id: V-55-a-node-loses-and-regains-its-loop-connection
    cites: [V-55]
    given: { nodes: [A, B], storage: loop, evs: [{ name: EVS1, owner: B, users: 100 }] }
    steps:
      - expect: { disk: "Disk Q:" }
      - fault: { kind: hba, node: B }
      - within: { time: 10m, expect: { group: EVS1, owner: A, state: Online } }
      - expect: { event: 11, on: B }
      - heal: { kind: hba, node: B }
      - within: { time: 1m, expect: { disk: "Disk Q:", seenBy: [A, B] } }
