title: Redundant power and storage paths
summary: >-
  A production cluster relies on a single power feed, and each node has only one storage path. Add redundancy
  without interrupting service for 40 users.
briefing:
  - >-
    Situation: It is 8:30 AM on Friday. The MAILCLUS cluster serves 40 branch office users and has never had
    an outage. However, both nodes and the storage array share one power strip, PDU-A. In addition, each node
    has only one storage path. An electrician has found scorch marks on the outlet that supplies PDU-A. The
    outlet could fail this morning.
  - >-
    Task: Eliminate these single points of failure by 9:30 AM, before PDU-A loses power. You need only cables
    and the unused ports and outlets in the rack.
  - >-
    Advice: Unplugging a cable, even briefly, can cause an outage.
information:
  - label: First power feed
    value: PDU-A (power strip)
  - label: Second power feed
    value: UPS-A, free outlets OUT3 to OUT6
  - label: Storage array
    value: ARRAY1, ports A0 and A1 (controller A), B0 and B1 (controller B)
objectives:
  redundancy:
    title: Eliminate the single points of failure
    hints:
      - >-
        The “At risk” indicator in the top bar shows where redundancy is missing. Check the rear of the rack
        for unused ports.
      - >-
        If a device has two power supplies, connect them to different feeds. Each node also needs a path to
        each array controller.
      - - Leave all devices running and all existing cables connected.
        - On NODE1, NODE2, and ARRAY1, connect PSU2 to UPS-A.
        - Connect HBA2 on NODE1 to port B0 on ARRAY1. Connect HBA2 on NODE2 to port B1.
  survive:
    title: Survive a power strip failure
    hints:
      - If you have met the first objective, no further action is required.
      - Skip to the next alert. After PDU-A fails, check the power supply LEDs.
      - - Select “Skip to the next alert”, and wait for PDU-A to fail.
        - Verify that the nodes and the array keep running on power from UPS-A.
lessons:
  - >-
    Connect redundant power supplies to separate feeds. A power strip that feeds both supplies is a single
    point of failure.
  - >-
    You can add a second power cable or storage path without downtime. Unplugging a device's only power or
    storage cable can cause an outage.
  - The storage array also needs redundant power, because Exchange cannot run without its shared disks.
