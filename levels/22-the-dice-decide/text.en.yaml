title: Configure random failover
summary: >-
  The cluster has grown from two nodes to four, but some owner lists were never updated. Allow every group to
  fail over to a randomly selected node.
briefing:
  - >-
    Situation: It is 10:00 AM on Wednesday. NODE1 hosts six groups: EVS1, which has 240 users, and five small
    services. NODE3 and NODE4 joined the cluster last month and are still idle. The failover settings have not
    been updated since the two nodes were added.
  - >-
    Task: By 11:00 AM, each of the six groups must be able to run on all four nodes and fail over to a random
    target, because separate owner lists would be impractical. Assume that the aging NODE1 and NODE2 will both
    fail after that and will not be repaired. All six groups must keep running, on at least two nodes after
    the first failure.
  - >-
    Tools: You need Cluster Administrator.
information:
  - label: Groups on NODE1
    value: EVS1 (240 users), STOCK, ORDERS, PAYROLL, TILLS, ROTA
objectives:
  policy:
    title: Let every group fail over to any node at random
    hints:
      - Compare the properties of the six groups. Which node would each group fail over to?
      - >-
        The cluster selects a node at random only for a group that has no preferred owners. It considers only
        the nodes that are possible owners of every resource in the group, so check both lists.
      - - >-
          In Cluster Administrator, open the properties of EVS1 and TILLS. On the “General” tab, select
          “Modify” and remove all preferred owners.
        - >-
          Open the properties of Disk S in the EVS1 group and of PAYROLL Service. Add NODE3 and NODE4 as
          possible owners of both resources.
  first:
    title: Survive the failure of NODE1
    hints:
      - Before NODE1 fails, check which node each group would fail over to.
      - The target depends on the group's preferred owners and on each resource's possible owners.
      - Select “Skip to the next alert” in the top bar.
  scattered:
    title: Run the six groups across at least two nodes
    hints:
      - Groups that have the same preferred owners list fail over to the same node.
      - >-
        If the lists are empty, the cluster selects a node for each group independently. The chance that all
        six groups fail over to the same node is 1 in 243.
      - - If all the groups are on NODE2, they probably still have preferred owners. Clear the lists.
        - Manually move some of the groups that have no mailboxes to NODE3 and NODE4.
  second:
    title: Survive the failure of NODE2
    hints:
      - >-
        A group without preferred owners can fail over to any node that is allowed to host it. Which nodes
        are allowed to host EVS1?
      - >-
        Possible owners are set for each resource. A node can host a group only if it is a possible owner of
        every resource in that group.
      - - In the EVS1 group, open the properties of Disk S. Its only possible owners are NODE1 and NODE2.
        - On the “General” tab, under “Possible owners”, select “Modify” and add NODE3 and NODE4.
        - Check the other groups. One other resource has the same restriction.
  anywhere:
    title: Run all six groups on the remaining nodes
    hints:
      - Check whether any group is still offline after the failover.
      - One resource in that group lists only the two original nodes as possible owners.
      - - >-
          Open the properties of PAYROLL Service. On the “General” tab, under “Possible owners”, select
          “Modify” and add NODE3 and NODE4.
        - Move the PAYROLL group to one of those nodes and bring it online.
lessons:
  - >-
    When a node fails, each of its groups without preferred owners fails over to a randomly selected node.
    Random failover spreads many small groups without any lists to maintain, but it does not guarantee an even
    load.
  - If every group has the same preferred owners list, the entire load fails over to a single node.
  - >-
    Random failover considers only possible owners. An incomplete possible owners list on one resource can
    therefore prevent the entire group from failing over. After you add nodes, review the possible owners of
    every resource.
