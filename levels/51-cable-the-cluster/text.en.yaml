title: Cable the cluster
summary: Give two servers redundant power, network, and storage connections, and then pull a power cord.
briefing:
  - >-
    Situation: Two new servers, NODE1 and NODE2, will become a mail cluster. They are mounted in the rack but
    have no cables.
  - >-
    Concept: A single point of failure is a component whose failure stops the whole service. To avoid one,
    connect each server twice to power, to the other server, and to the shared disks. The two
    cables must lead to different places. Two cords in the same power strip fail together.
  - >-
    Task: Give each node two power feeds, a public and a private network, and a path to each array controller.
    When both nodes are cabled, prove that NODE1 keeps running with one power cord unplugged. Leave NODE1
    running and fully cabled.
  - >-
    Advice: Cable NODE1 with the coach. Then cable NODE2 yourself, or ask a colleague and check the result.
information:
  - label: Power (suggestion)
    value: PSU1 to PDU-A, PSU2 to UPS-A
  - label: Public network (suggestion)
    value: NIC1 to LAN-SW1
  - label: Private network (suggestion)
    value: NIC2 to NIC2 on the other node
  - label: Storage (suggestion)
    value: HBA1 to controller A, HBA2 to controller B of ARRAY1
objectives:
  first-node:
    title: Cable NODE1
    steps:
      power: Connect both power feeds
      networks: Connect both networks
      storage: Connect both array controllers
    hints:
      - NODE1 has two ports each for power, networks, and storage. All six need a cable.
      - The two cables in each pair must not share a power feed, a switch, or an array controller.
      - - Connect PSU1 to PDU-A and PSU2 to UPS-A.
        - Connect NIC1 to LAN-SW1. Connect NIC2 to NIC2 on NODE2 with a crossover cable.
        - Connect HBA1 to port A0 and HBA2 to port B0 on ARRAY1.
  second-node:
    title: Cable NODE2 like NODE1
    why: >-
      NODE2 can replace NODE1 only if it has the same connections: both power feeds, both networks, and both
      array controllers.
    steps:
      power: Connect both power feeds
      networks: Connect both networks
      storage: Connect both array controllers
    hints:
      - Follow each cable of NODE1, and give NODE2 the same connection.
      - The private network is already connected, so NODE2 needs five more cables.
      - - Connect PSU1 to PDU-A and PSU2 to UPS-A.
        - Connect NIC1 to LAN-SW1.
        - Connect HBA1 to port A1 and HBA2 to port B1 on ARRAY1.
    colleague:
      offer: A colleague can cable NODE2 for you.
      check: Follow each cable of NODE2 to its other end, and compare it with the same cable of NODE1.
      mistakes:
        one-feed:
          clue: NODE2 would turn off if one device in this rack failed.
          summary: >-
            Your colleague plugged both power cords of NODE2 into PDU-A. Two cords on one feed fail together.
          fix:
            - Unplug PSU2 on NODE2.
            - Connect PSU2 to a free outlet on UPS-A.
        wrong-device:
          clue: Every port of NODE2 has a cable, but users could not reach the server.
          summary: >-
            Your colleague connected NIC1 on NODE2 to the domain controller. Users reach a server only through
            the switch.
          fix:
            - Unplug NIC1 on NODE2.
            - Connect NIC1 to a free port on LAN-SW1.
        one-path:
          clue: NODE2 would lose the shared disks if one array controller failed.
          summary: >-
            Your colleague did not connect HBA2 on NODE2. A server with one storage path works normally until
            that path fails.
          fix:
            - Connect HBA2 on NODE2 to the free port of controller B on ARRAY1.
  start:
    title: Start NODE1
    why: Only a running server can show whether it survives the loss of a power feed.
    hints:
      - The power button is on the front of the server.
      - Windows starts only while the simulation is running.
      - - Select “Front” below the rack, and then press the power button on NODE1.
        - Wait until Windows has started.
  test:
    title: Unplug one power cord from NODE1
    why: >-
      This test simulates the failure of a power feed. If the cabling is redundant, NODE1 keeps running on the
      other feed.
    hints:
      - Each power supply can run the server alone.
      - Unplug only one cord. Cutting all power to a running server is unsafe.
      - In the wiring list, select “Unplug” for PSU1 on NODE1.
  restore:
    title: Reconnect the power cord
    why: >-
      NODE1 kept running, so the test passed. Until you reconnect the cord, the remaining feed is a single
      point of failure.
    hints:
      - NODE1 now depends on one power feed.
      - Use the feed that the other power supply does not use.
      - Connect PSU1 on NODE1 to a free outlet on PDU-A.
lessons:
  - A second cable gives full redundancy only if it leads to a different power feed, network, or array controller.
  - Test redundancy before users depend on the server, and restore it after every test.
