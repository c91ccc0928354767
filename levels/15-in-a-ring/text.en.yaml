title: Configure a failover ring
summary: >-
  Set the preferred owners in a four-node cluster so that each group fails over to the next node in a ring.
briefing:
  - >-
    Situation: It is 9:00 AM on Tuesday. All four nodes are active: NODE1 runs Exchange, NODE2 runs STOCK,
    NODE3 runs ORDERS, and NODE4 runs PAYROLL. Any node can take over any group, because only one of the groups
    is an Exchange Virtual Server. To make capacity planning easier, a colleague began to set a failover order,
    but did not finish or test it.
  - >-
    Task: Configure the groups to fail over in a ring: from NODE1 to NODE2, from NODE2 to NODE3, from NODE3 to
    NODE4, and from NODE4 to NODE1. If the next node is down, the group must continue around the ring. Three
    nodes will fail today, the first as early as 10:00 AM and the others about two hours apart. Each failover
    must be automatic. Repair each failed node before the next one fails.
  - >-
    Tools: You need Cluster Administrator.
objectives:
  ring:
    title: Configure all four groups to fail over in a ring
    hints:
      - >-
        Check the failover order of each group. Where would the group go if the next node were also down?
      - >-
        A group's preferred owners list defines its failover order. Unlisted nodes have a lower priority than
        listed nodes.
      - - >-
          In the properties of EVS1 and PAYROLL, select “Modify” on the “General” tab. List all four nodes in
          ring order, starting with the group’s own node.
        - In the properties of ORDERS Service, add NODE4 as a possible owner.
  stock:
    title: Survive the failure of {hit:node-of-stock|the node that hosts STOCK}
    hints:
      - Before the first node fails, check that each group lists all four nodes in ring order.
      - The order is set in each group's preferred owners list. After the failure, check where STOCK runs.
      - Select “Skip to the next alert” in the top bar.
  stock-next:
    title: Make sure that STOCK runs on NODE3
    hints:
      - The cluster selects the node that follows the failed node in the group's preferred owners list.
      - Check the STOCK group's current owner and preferred owners.
      - - >-
          If STOCK had no preferred owners at the time of the failure, it failed over to a random node. Move
          the group to NODE3 manually.
        - Set the preferred owners for the other groups before the next failure.
  again-four:
    title: Repair the first failed node
    hints:
      - In the rack, look for the node whose LEDs are off.
      - Both power cables on the failed node are unplugged. Reconnect the cables, and then turn on the server.
      - - >-
          On {hit:node-of-stock|the failed node}, connect PSU1 to PDU-A and PSU2 to UPS-A, using the outlets
          that match the node number. Then press the power button.
        - Wait for Windows to start. The node rejoins the cluster automatically.
        - You can leave STOCK on NODE3.
  mail:
    title: Survive the failure of {hit:node-of-mail|the node that hosts EVS1}
    hints:
      - NODE2 is now idle. Verify that it follows NODE1 in the preferred owners list for EVS1.
      - Note which node takes over EVS1 and how long the outage lasts.
      - - Select “Skip to the next alert” in the top bar.
        - >-
          Wait for EVS1 to come online. EVS1 can run on any node. The group's preferred owners list determines
          the failover target.
  mail-next:
    title: Make sure that EVS1 runs on NODE2
    hints:
      - EVS1 fails over to the node that follows NODE1 in its preferred owners list.
      - Check the EVS1 group's current owner and preferred owners.
      - >-
        If EVS1 is on a different node, move it to NODE2. The move causes a second outage for 300 users. To
        avoid such moves, set the preferred owners before a failure occurs.
  again-whole:
    title: Repair the second failed node
    hints:
      - In a ring, every node is the failover target for another node.
      - NODE1 is the failover target for NODE4. Repair NODE1 before NODE4 fails.
      - - >-
          On {hit:node-of-mail|the failed node}, connect PSU1 to PDU-A and PSU2 to UPS-A, using the outlets
          that match the node number. Then press the power button.
        - Leave EVS1 on NODE2.
  payroll:
    title: Survive the failure of {hit:node-of-payroll|the node that hosts PAYROLL}
    hints:
      - Which node follows NODE4 in the ring?
      - The preferred owners list for PAYROLL should start with NODE4, followed by NODE1.
      - Select “Skip to the next alert” in the top bar.
  closed:
    title: Make sure that PAYROLL runs on NODE1
    hints:
      - The ring is complete only if NODE1 follows NODE4 in the preferred owners list for PAYROLL.
      - Check the PAYROLL group's current owner and preferred owners.
      - If PAYROLL is on a different node, move it to NODE1 manually.
lessons:
  - >-
    List a group's preferred owners in failover order, starting with the node that normally hosts the group.
    After a failure, the cluster selects the next node in the list instead of starting again at the top.
  - >-
    A group can fail over to a node that is not a preferred owner. To exclude a node, remove it from the
    possible owners list.
  - >-
    A failover ring makes it easy to plan capacity for a single failure. If a second node fails before the
    first is repaired, one node might have to host three groups.
