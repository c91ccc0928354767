title: Audit an inherited cluster
summary: >-
  You have inherited an undocumented cluster. Find and fix six cabling and configuration errors before a node
  fails.
briefing:
  - >-
    Situation: It is 1:00 PM on Thursday. You are taking over the MAILCLUS cluster from a former colleague who
    left no documentation and no monitoring. The cluster serves 400 users and has never had a failure.
    However, the installation contains six cabling and configuration errors. These errors do not affect normal
    operation, but any one of them could cause a long outage if a component fails.
  - >-
    Task: Find and fix all six errors by 4:00 PM. After that, one node will fail, and the other must take over
    automatically.
  - >-
    Advice: A group can move only to a node that all of its resources list as a possible owner.
information:
  - label: Free outlets
    value: OUT5 and OUT6 on UPS-A
  - label: Errors
    value: Two cabling errors and four configuration errors
objectives:
  redundancy:
    title: Fix all six errors
    hints:
      - >-
        No monitoring is set up, so nothing points to the errors. Check power, storage, the heartbeat networks
        and the standby node in turn.
      - >-
        Follow everything that a failover depends on, from the cables in the rack to the settings in Cluster
        Administrator. Compare NODE2 with NODE1, and ask what would happen if each component failed.
      - - "{fixes}"
  survive:
    title: Survive the failure of {hit:node-lost|the active node}
    hints:
      - If you have fixed all six errors, no further action is required. Wait for the node to fail.
      - >-
        In Event Viewer on {taker:node-lost|the surviving node}, review the failover events, starting with
        event 1135.
      - >-
        If EVS1 fails on NODE2, identify the failed resource. Then determine which prerequisite is missing on
        that node.
causes:
  no-exchange:
    summary: Exchange was not installed on NODE2, so that node could not host EVS1.
    fix:
      - Install Exchange on NODE2 in C:\Program Files\Exchsrvr, and wait for Setup to finish.
    takeaway: >-
      Only the data moves during a failover. The Exchange program files must be installed on every node that
      can host the virtual server.
    question: Does each node have everything that it needs to run EVS1?
  paused:
    summary: NODE2 was paused, so no EVS could fail over to it.
    fix:
      - In Cluster Administrator, right-click NODE2 and select “Resume Node”.
    takeaway: >-
      A paused node remains a cluster member but cannot take over an EVS, even after a restart. Resume the
      node as soon as maintenance is complete.
    question: If the active node failed now, would the other node be able and allowed to take over?
  disk-owners:
    summary: NODE1 was the only possible owner of Disk S.
    fix:
      - >-
        In Cluster Administrator, open the properties of the Disk S resource and add NODE2 to the possible
        owners.
    takeaway: >-
      A node can host a group only if it is a possible owner of every resource in that group. One
      misconfigured resource is enough to prevent failover.
    question: If the active node failed now, would the other node be able and allowed to take over?
  public-role:
    summary: The Public network was configured for client access only, so it did not carry heartbeats.
    fix:
      - >-
        In Cluster Administrator, open the properties of the Public network and select “All communications
        (mixed network)”.
    takeaway: >-
      Heartbeats need two independent networks. With only one, a single network fault forces a node out of the
      cluster.
    question: Over which networks can the nodes exchange heartbeats right now?
  array-feed:
    summary: ARRAY1 was connected to only one power feed.
    fix:
      - Connect PSU2 on ARRAY1 to a free outlet on UPS-A.
    takeaway: A second power supply protects a device only if it is connected to a separate power feed.
    question: Which devices would lose power if one of the two power feeds failed?
  node2-path:
    summary: NODE2 had only one storage path.
    fix:
      - Connect HBA2 on NODE2 to port B1 on ARRAY1.
    takeaway: >-
      Multipathing hides the loss of one storage path from users. Check both paths regularly, because a node
      that loses its last path also loses its disks.
    question: How many working paths does each node have to the shared disks?
  node-lost:
    summary: "{hit:node-lost|The active node} lost power because both power cables were unplugged."
lessons:
  - >-
    Problems with standby components can go unnoticed during normal operation. To detect these problems,
    perform a test failover.
