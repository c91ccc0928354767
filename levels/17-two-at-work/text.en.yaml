title: Active/active capacity limits
summary: >-
  An active/active cluster has more storage groups than one node can mount. Add failover capacity before a
  node fails.
briefing:
  - >-
    Situation: It is 8:00 AM on Friday. Management chose an active/active design to avoid idle hardware. EVS1
    runs on NODE1 with three storage groups, and EVS2 runs on NODE2 with two. A node can mount only four
    storage groups. After a failover, about 100 users would have no mailbox access, even though both virtual
    servers would be online.
  - >-
    Task: Provide enough capacity for either virtual server to fail over, and make sure that each one fails
    over directly to a passive node. NODE3 is racked and cabled, but it has not joined the cluster and does
    not have Exchange installed. One node will fail after 10:30 AM and another after 12:30 PM. Before each
    failure, the cluster must be fully redundant, with a passive node for both virtual servers.
  - >-
    Tools: You need Cluster Administrator, Exchange Setup, and a command prompt.
information:
  - label: EVS1
    value: 300 users, three storage groups, on NODE1
  - label: EVS2
    value: 250 users, two storage groups, on NODE2
  - label: Anti-affinity class (set with cluster.exe, suggestion)
    value: Microsoft Exchange Virtual Server (for groups that must not share a node)
objectives:
  room:
    title: Add failover capacity
    hints:
      - >-
        The top bar reports a risk even though both nodes are running. Could one node mount all the storage
        groups?
      - >-
        The two virtual servers have five storage groups in total, one more than a node can mount. A passive
        third node with Exchange installed can take over either virtual server.
      - - In Cluster Administrator, select “File” > “Open Connection” > “Add nodes to cluster” and add NODE3.
        - After NODE3 joins the cluster, run Exchange Setup on that node.
        - >-
          At a command prompt on any node, run the following command: `cluster group EVS1 /prop
          AntiAffinityClassNames="Microsoft Exchange Virtual Server"`
        - Repeat the command for EVS2 so that the cluster keeps the two groups on separate nodes.
  first:
    title: Survive the failure of NODE1
    hints:
      - >-
        In a three-node cluster, each node can host only one Exchange Virtual Server. Does any setting keep
        EVS1 from trying NODE2 first?
      - >-
        Give both groups the same anti-affinity class before NODE1 fails. Otherwise, the cluster might try
        NODE2 first, which prolongs the outage.
      - - Select “Skip to the next alert” in the top bar.
        - >-
          If EVS1 fails to start on NODE2, the cluster moves the group to NODE3 automatically after a few
          attempts.
  idle-again:
    title: Restore redundancy
    hints:
      - Each remaining node hosts a virtual server, so the cluster has no spare capacity.
      - >-
        Both power cables on NODE1 are unplugged. After you restore power, NODE1 can serve as the passive
        node.
      - - On NODE1, connect PSU1 to PDU-A (OUT1) and PSU2 to UPS-A (OUT1). Then press the power button.
        - Leave EVS1 on NODE3.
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
    title: Survive the failure of the node that hosts EVS2
    hints:
      - A different node is now passive, but failover works the same way.
      - Verify that EVS2 fails over to the passive node.
      - - If no passive node is available, repair NODE1.
        - Select “Skip to the next alert” in the top bar.
lessons:
  - >-
    In an active/active cluster, each node must be able to run the combined workload. Start by checking the
    total number of storage groups.
  - >-
    With three nodes and two virtual servers, any node can be the passive node. Give both groups the same
    anti-affinity class so that each fails over directly to the node that is free.
  - >-
    If a node exceeds the storage group limit, a virtual server can be online while some of its mailboxes are
    unavailable. Check the stores and the event log in addition to the group state.
