title: Distribute groups on failover
summary: >-
  One node hosts three groups, and each of the other nodes should take over only one of them. Use preferred
  owners to keep the load balanced even after two failures.
briefing:
  - >-
    Situation: It is 9:00 AM on Monday. When NODE1 failed last spring, NODE2 took over all three of its
    groups. Five minutes later, NODE2 crashed under the load. NODE2, NODE3, and NODE4 can each run two groups,
    or three in an emergency, but the failover settings still do not reflect these limits. NODE1 hosts EVS1
    (300 users), STOCK, and ORDERS. NODE2 hosts EVS2, NODE3 hosts TILLS, and NODE4 hosts PAYROLL.
  - >-
    Task: By 10:00 AM, the three groups on NODE1 must be set to fail over to three different nodes. If NODE1
    fails, the cluster must run without it, with at most two of the six application groups per node. The node
    that takes over EVS1 might fail next. All six groups must then keep running, with at most three per node.
  - >-
    Advice: The Cluster Group and Disk Group 3 run no application and do not count. In this cluster, each node
    can run only one Exchange Virtual Server.
  - >-
    Tools: You need Cluster Administrator.
information:
  - label: NODE1
    value: EVS1 (300 users), STOCK, ORDERS
  - label: NODE2
    value: EVS2 (250 users)
  - label: NODE3
    value: TILLS
  - label: NODE4
    value: PAYROLL
objectives:
  targets:
    title: Give each group on NODE1 a different failover target
    hints:
      - >-
        When NODE1 fails, three groups fail over at the same time. Which setting determines the destination
        of each group?
      - >-
        Each group has its own list of preferred owners. EVS1 must not fail over to the node that hosts EVS2.
      - - >-
          In Cluster Administrator, open the properties of the EVS1 group. On the “General” tab, select
          “Modify” and add NODE1, NODE3, NODE4, and NODE2, in that order.
        - For STOCK, start the list with NODE1 and NODE4. For ORDERS, start it with NODE1 and NODE2.
  first:
    title: Survive the permanent failure of NODE1
    hints:
      - Before NODE1 fails, set each group's preferred owners. Plan for the second failure as well.
      - Check where each group would go if the node that takes over EVS1 failed next.
      - Select “Skip to the next alert” in the top bar.
  three-ways:
    title: Run the six application groups with at most two per node
    hints:
      - >-
        The second node in a preferred owners list is the first failover target. Each group on NODE1 needs a
        different target.
      - For example, configure EVS1 to fail over to NODE3, STOCK to NODE4, and ORDERS to NODE2.
      - - >-
          If two groups failed over to the same node, move one of them manually. Choose a group that has no
          mailboxes, and then correct its preferred owners list.
        - >-
          If a second node has already stopped responding, press and hold its power button until the server
          turns off. Then turn the server back on.
  second:
    title: Survive the failure of the node that takes over EVS1
    hints:
      - >-
        A group fails over to the node that follows its current owner in the preferred owners list. Which
        node is next in the list for EVS1?
      - NODE2 still hosts EVS2, so only one other node can take over EVS1.
      - - >-
          If EVS1 is on NODE3, order its preferred owners so that NODE3 is followed by NODE4 and then NODE2.
        - Leave the group online while you change the list.
  evenly:
    title: Run the six application groups with at most three per node
    hints:
      - >-
        The second node that failed was hosting EVS1 and one other group. Which node took over that group?
      - The two groups on that node must fail over to different nodes.
      - - >-
          If EVS1 fails over from NODE3 to NODE4, TILLS must fail over to NODE2. Set NODE3 and NODE2 as the
          first two preferred owners of TILLS.
        - If the failover has already occurred, manually move a group that has no mailboxes.
lessons:
  - To distribute a failed node's load, list a different node as the second preferred owner of each group.
  - >-
    This design requires spare capacity on every node. The total spare capacity is equivalent to one standby
    node.
  - >-
    During failover, the cluster selects the node that follows the current owner in the preferred owners list.
    After the last listed node, the cluster tries the unlisted nodes in the order in which they joined the
    cluster.
  - >-
    In a cluster with more than two nodes, each node is limited to one Exchange Virtual Server, even if the
    node has spare capacity.
