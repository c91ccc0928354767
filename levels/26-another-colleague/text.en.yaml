title: Audit an undocumented cluster
summary: >-
  This cluster has five of twelve possible configuration errors. Find the errors before a component fails. The
  errors and the failing component vary from run to run.
briefing:
  - >-
    Situation: It is 8:30 AM on Monday. You have inherited an undocumented cluster that hosts 400 mailboxes. A
    former administrator built it under time pressure.
  - >-
    Task: Find and fix five errors in the cabling and configuration. None of the errors affects users yet, but
    each could turn a component failure into an outage. Finish by 11:30 AM, because a component will fail
    after that.
  - >-
    Advice: The errors and the failing component vary from run to run.
objectives:
  redundancy:
    title: Fix all five errors
    hints:
      - The top bar shows where redundancy is missing. Each entry can indicate one or more errors.
      - >-
        In the rack room, verify that the nodes and the array are each connected to two separate power feeds.
        Each node must also have two storage paths. In Cluster Administrator, check the node states, the
        network states and roles, and the possible owners of every EVS1 resource. Finally, verify that each
        node has the software that EVS1 requires.
      - - "{fixes}"
  survive:
    title: Survive the next failure
    hints:
      - If you have fixed all five errors, no further action is required. Wait for the failure.
      - Event Viewer shows which component failed and how the cluster responded.
      - >-
        If EVS1 does not come online, identify the failed resource. Then check whether the current node meets
        that resource's requirements.
twists:
  no-exchange: Exchange was not installed on NODE2, so that node could not host EVS1.
  array-feed: ARRAY1 was connected to only one power feed.
  node1-feed: NODE1 was connected to only one power feed.
  same-feed: Both power supplies in NODE2 were connected to the same power strip.
  node2-path: NODE2 had only one storage path.
  node1-path: NODE1 had only one storage path.
  heartbeat-cable: The heartbeat cable between the NIC2 ports on the two nodes was unplugged.
  disk-owners: NODE1 was the only possible owner of Disk S.
  name-owners: NODE1 was the only possible owner of the EVS1 Network Name resource.
  public-role: >-
    The Public network was configured for client access only, so it did not carry heartbeats.
  paused: NODE2 was paused, so no EVS could fail over to it.
  stopped: The Cluster service was stopped on NODE2.
  power: "{hit:failure|The active node} lost power because both power cables were unplugged."
  hang: Windows stopped responding on {hit:failure|the active node}.
  system-disk: The system disk in {hit:failure|the active node} failed.
  power-strip: Power strip PDU-A failed.
  adapter: The public network adapter in NODE1 failed.
causes:
  heartbeat-cable:
    fix:
      - Connect the NIC2 ports on NODE1 and NODE2 with a crossover cable.
    takeaway: >-
      Heartbeats need two independent networks. With only one, a single network fault forces a node out of the
      cluster.
    question: Over which networks can the nodes exchange heartbeats right now?
  public-role:
    fix:
      - >-
        In Cluster Administrator, open the properties of the Public network and select “All communications
        (mixed network)”.
    takeaway: >-
      Heartbeats need two independent networks. With only one, a single network fault forces a node out of the
      cluster.
    question: Over which networks can the nodes exchange heartbeats right now?
  no-exchange:
    fix:
      - Install Exchange on NODE2 in C:\Program Files\Exchsrvr, and wait for Setup to finish.
    takeaway: >-
      Only the data moves during a failover. The Exchange program files must be installed on every node that
      can host the virtual server.
    question: Does each node have everything that it needs to run EVS1?
  array-feed:
    fix:
      - Connect PSU2 on ARRAY1 to a free outlet on UPS-A.
    takeaway: A second power supply protects a device only if it is connected to a separate power feed.
    question: Which devices would lose power if one of the two power feeds failed?
  node1-feed:
    fix:
      - Connect PSU1 on NODE1 to a free outlet on PDU-A.
    takeaway: A second power supply protects a device only if it is connected to a separate power feed.
    question: Which devices would lose power if one of the two power feeds failed?
  same-feed:
    fix:
      - On NODE2, move the PSU2 cable from PDU-A to a free outlet on UPS-A. Leave PSU1 connected.
    takeaway: A second power supply protects a device only if it is connected to a separate power feed.
    question: Which devices would lose power if one of the two power feeds failed?
  node2-path:
    fix:
      - Connect HBA2 on NODE2 to port B1 on ARRAY1.
    takeaway: >-
      Multipathing hides the loss of one storage path from users. Check both paths regularly, because a node
      that loses its last path also loses its disks.
    question: How many working paths does each node have to the shared disks?
  node1-path:
    fix:
      - Connect HBA2 on NODE1 to port B0 on ARRAY1.
    takeaway: >-
      Multipathing hides the loss of one storage path from users. Check both paths regularly, because a node
      that loses its last path also loses its disks.
    question: How many working paths does each node have to the shared disks?
  disk-owners:
    fix:
      - >-
        In Cluster Administrator, open the properties of the Disk S resource and add NODE2 to the possible
        owners.
    takeaway: >-
      A node can host a group only if it is a possible owner of every resource in that group. One
      misconfigured resource is enough to prevent failover.
    question: If the active node failed now, would the other node be able and allowed to take over?
  name-owners:
    fix:
      - >-
        In Cluster Administrator, open the properties of the EVS1 Network Name resource and add NODE2 to the
        possible owners.
    takeaway: >-
      A node can host a group only if it is a possible owner of every resource in that group. One
      misconfigured resource is enough to prevent failover.
    question: If the active node failed now, would the other node be able and allowed to take over?
  paused:
    fix:
      - In Cluster Administrator, right-click NODE2 and select “Resume Node”.
    takeaway: >-
      A paused node remains a cluster member but cannot take over an EVS, even after a restart. Resume the
      node as soon as maintenance is complete.
    question: If the active node failed now, would the other node be able and allowed to take over?
  stopped:
    fix:
      - Start the Cluster service on NODE2. For example, run `net start clussvc` on that node.
    takeaway: >-
      A running server is not necessarily a running cluster node. Windows does not restart a Cluster service
      that an administrator has stopped.
    question: If the active node failed now, would the other node be able and allowed to take over?
tickets:
  power:
    from: Petra Lang, Accounting
    says: I was in the middle of sending an attachment, and now Outlook says it's trying to connect.
  hang:
    from: Petra Lang, Accounting
    says: Outlook is frozen, and I'm not getting an error message.
  system-disk:
    from: Reception
    says: Three people have asked me whether email is down. Is there an outage?
  adapter:
    from: Jan Peters, Sales
    says: I can't email a quote to my customer. Everything else on the network is working.
tempting:
  tests-before-looking: >-
    Turning off NODE1 to test failover can cause an outage if the cluster still has errors. Inspect the
    cluster first, and then test it by moving the group.
lessons:
  - >-
    When you inherit a cluster, audit it against a standard checklist. Missing redundancy often goes unnoticed
    until a component fails.
  - >-
    A redundant cluster needs two power feeds, two storage paths, two heartbeat networks, and two nodes that
    can each host every resource.
