title: Add a node to a single-node cluster
summary: >-
  A single-node cluster with a local quorum has gone into production. Add a second node, and prepare it for
  failover.
briefing:
  - >-
    Situation: It is 1:00 PM on Thursday. NODE1 was set up as a single-node cluster with a local quorum to
    evaluate Exchange. EVS1 now serves 200 users in production. NODE2 is cabled and running but is not a
    cluster member.
  - >-
    Task: By 3:00 PM, NODE2 must be a cluster member that can take over EVS1 automatically. The active node
    will fail soon after that.
  - >-
    Tools: You need Cluster Administrator and Exchange Setup.
objectives:
  two:
    title: Add NODE2 to the cluster
    hints:
      - >-
        The Add Nodes Wizard reports why it cannot add NODE2. Check where the quorum is stored and whether a
        second node could access it.
      - >-
        A local quorum supports only one node. The cluster already has an online disk that can serve as the
        quorum resource, because no other resource depends on it.
      - - Open the cluster properties. On the “Quorum” tab, select Disk Q.
        - >-
          Select “File” > “Open Connection” > “Add nodes to cluster”. Add NODE2, using the password listed
          under “Names and addresses”.
  grown:
    title: Prepare NODE2 for failover
    hints:
      - NODE2 is now a cluster member. What else does the node need to run the System Attendant?
      - >-
        The top bar still shows the “At risk” indicator. You must install the same software on every possible
        owner of the virtual server.
      - Install Exchange on NODE2, using the same path as on NODE1. Wait for Setup to finish.
  survive:
    title: Survive the failure of {hit:node-lost|the active node}
    hints:
      - If the top bar reports no risks, no action is required. Wait for the node to fail.
      - In Cluster Administrator on the surviving node, watch EVS1 fail over.
      - - Select “Skip to the next alert” in the top bar.
        - >-
          If EVS1 fails on NODE2, verify that Setup has finished on that node. Also verify that both nodes are
          possible owners of every EVS1 resource.
lessons:
  - >-
    A single-node cluster can restart failed resources but cannot fail over. You cannot add a second node
    while the cluster uses a local quorum.
  - >-
    If all existing nodes are possible owners of a resource, a new node automatically becomes a possible owner
    too. You must still install the application on the new node.
