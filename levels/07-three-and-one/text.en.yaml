title: N+1 failover with anti-affinity
summary: >-
  Configure a four-node cluster to keep three Exchange Virtual Servers on separate nodes, even after two
  consecutive failures.
briefing:
  - >-
    Situation: It is 9:30 AM on Monday. A four-node active/passive cluster hosts three Exchange Virtual
    Servers for 800 users. NODE4 is the passive node. Two nodes will fail today, several hours apart.
  - >-
    Task: By 10:30 AM, each virtual server must be set to fail over directly to the passive node. After the
    first failure, restore full redundancy by 2:30 PM, so that the same is true for the new passive node.
  - >-
    Advice: In a four-node cluster, each node can host only one Exchange Virtual Server. The Cluster service
    does not consider this limit when it selects a failover target. A group that exceeds its failover
    threshold remains in the Failed state.
  - >-
    Tools: No dialog box offers anti-affinity, so you need `cluster.exe` at a command prompt.
information:
  - label: EVS1
    value: 300 users, on NODE1, disk S
  - label: EVS2
    value: 250 users, on NODE2, disk T
  - label: EVS3
    value: 250 users, on NODE3, disk U
  - label: Anti-affinity class (set with cluster.exe, suggestion)
    value: Microsoft Exchange Virtual Server (for groups that must not share a node)
objectives:
  first:
    title: Survive the first node failure
    steps:
      passive: Make each virtual server fail over to the passive node
    hints:
      - >-
        Which node would take over EVS1 if NODE1 failed now? Consider how the cluster selects a node when a
        group has no preferred owners.
      - >-
        The cluster places groups with the same anti-affinity class on different nodes whenever possible. This
        property is not available in Cluster Administrator, so you must set it at a command prompt.
      - - >-
          At a command prompt on any node, run the following command: `cluster group EVS1 /prop
          AntiAffinityClassNames="Microsoft Exchange Virtual Server"`
        - Repeat the command for EVS2 and EVS3.
        - If EVS1 remains in the Failed state, move it to NODE4 and bring it online.
  redundancy:
    title: Restore redundancy
    hints:
      - Every running node now hosts a virtual server, so no node is available for another failover.
      - >-
        Both power cables on NODE1 are unplugged. After you restore power, NODE1 can serve as the passive
        node.
      - - >-
          On NODE1, connect PSU1 to PDU-A (OUT6) and PSU2 to UPS-A (OUT1). Then press the power button on the
          front of the server.
        - Wait for Windows to start. The node rejoins the cluster automatically.
        - Leave EVS1 on its current node. Moving the group would cause more downtime.
  new-passive:
    title: Make each virtual server fail over to the new passive node
    hints:
      - A different node is passive now. Which node would take over each virtual server?
      - >-
        A preferred owners list names fixed nodes, so you must update it after every failover. Anti-affinity
        always selects the node that is free, but you can set it only at a command prompt.
      - - >-
          At a command prompt on any node, run the following command: `cluster group EVS1 /prop
          AntiAffinityClassNames="Microsoft Exchange Virtual Server"`
        - Repeat the command for each of the other virtual servers.
  second:
    title: Survive the second node failure
    hints:
      - If anti-affinity is configured and a passive node is available, no action is required.
      - Verify that EVS2 fails over to the passive node.
      - - Select “Skip to the next alert” in the top bar.
        - >-
          If EVS2 remains in the Failed state, take the group offline. Then move it to the passive node and
          bring it online.
lessons:
  - >-
    In a cluster with three or more nodes, each node can host only one Exchange Virtual Server. At least one
    node must be passive.
  - >-
    The cluster selects a failover target without checking whether Exchange can start there. To keep Exchange
    Virtual Servers on separate nodes, configure anti-affinity.
  - After one node fails, an N+1 cluster has no spare capacity. Repair the node before another failure occurs.
