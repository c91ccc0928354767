title: Design for an airline
summary: >-
  An airline with 6,000 users has no maintenance window. Its cluster must survive a failure while a node is
  being serviced.
briefing:
  - >-
    Customer: Meridian Air has 6,000 Outlook users around the world. Its policy allows no more than 2,000
    mailboxes on one Exchange Virtual Server. Every update must be certified on an offline node, so one node
    is out of service for a third of the year. The nodes take turns. Email must survive a failure during that
    time, too.
  - >-
    Site: The data center has two racks, one domain controller and one building power feed. The power fails
    about four times a year, for half an hour each time. The only PDU on offer is rated for 2,400 W.
  - >-
    Task: Design a system that stays within the budget and meets the downtime target. Buy and cable the parts,
    fill in the design sheet, and then select “Build and test”. You can test as often as you like before you
    submit a design.
objectives:
  design:
    title: Submit a design that meets the brief
    hints:
      - >-
        The failure test runs in normal operation and during the maintenance of each node. Compare the results
        for the same failure.
      - >-
        Each node can host only one virtual server. How many nodes remain after one is shut down and another
        fails? Also count the array's ports.
      - - >-
          Buy five servers with expansion slots, and install two network cards and an HBA in each. Cable one
          node, and then copy its cabling to the others.
        - >-
          Connect each node to two linked uplink switches, a heartbeat hub and a 16-port Fibre Channel switch
          that leads to the array. Give each uplink switch its own domain controller.
        - >-
          Power every device that has two power supplies from two large UPSs, because one cannot carry the
          whole load for half an hour. Put one uplink switch and its domain controller on each UPS.
        - >-
          On the design sheet, select a majority node set. Add three virtual servers, each with both passive
          nodes as standby nodes.
designs:
  solution: Two LAN switches and a majority node set
  two-fabrics: Two fabrics and a quorum disk
lessons:
  - >-
    Maintenance uses up the passive node of an N+1 cluster. To survive a failure during that time, you need
    N+2.
  - >-
    A node that is down for maintenance does not vote. A majority node set with four nodes then stops at the
    next failure, whereas one with five nodes keeps running.
  - >-
    Each side of a redundant power design must be able to carry the whole load. Otherwise, the failure of one
    side trips the breaker on the other.
