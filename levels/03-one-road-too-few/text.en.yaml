title: Redundant heartbeat networks
summary: >-
  Cluster heartbeats depend on a single cable. Find out why the cluster is not using its other network, and
  fix the problem before the cable fails.
briefing:
  - >-
    Situation: It is 10:00 AM on Tuesday. MAILCLUS serves 300 users. Power and storage are redundant, but the
    top bar shows “At risk”. Heartbeats use only internal and mixed networks. The floor behind the rack, where
    the heartbeat cable hangs, will be cleaned today. Electrical work follows.
  - >-
    Task: By 11:00 AM, heartbeats must have a second network path, so that the cluster can handle today's
    failures automatically. The private network must be reserved for the nodes and be their first choice.
  - >-
    Tools: You need Cluster Administrator, the program that manages the cluster. To open it, select “NODE1” in
    the bar above the racks, and then double-click “Cluster Administrator” on the server's desktop. The
    networks are under “Cluster Configuration”.
objectives:
  redundancy:
    title: Enable heartbeats on both networks
    hints:
      - In Cluster Administrator, check which networks are enabled for internal cluster communication.
      - >-
        A network's role determines which traffic it carries. A client-only network does not carry heartbeats,
        but a mixed network does.
      - - In Cluster Administrator, expand “Cluster Configuration” > “Networks”.
        - Right-click Public, select “Properties”, and then select “All communications (mixed network)”.
  roles:
    title: Reserve and prefer the private network
    hints:
      - >-
        No user can reach the private network. Check which traffic it is set to carry, and which network the
        nodes try first.
      - A network’s role is one of its own properties. The network priority is a property of the cluster.
      - - >-
          Right-click Private, select “Properties”, and then select “Internal cluster communications only
          (private network)”.
        - Open the cluster properties. On the “Network Priority” tab, move Private to the top.
  cable:
    title: Survive a heartbeat cable failure
    hints:
      - If both networks carry heartbeats, no action is required. Wait for the cable to fail.
      - >-
        After the failure, look for events 1123 and 1130 in the System log on NODE2. Verify that no node
        failure is logged.
      - - Select “Skip to the next alert” in the top bar.
        - >-
          Verify that both nodes remain in the cluster. The nodes now exchange heartbeats only over the Public
          network.
        - If the Cluster service has stopped on a node, reconnect the cable and start the service.
  node:
    title: Survive the failure of {hit:node-lost|the active node}
    hints:
      - If the passive node is still a cluster member, it has the current configuration and can take over.
      - In Cluster Administrator on {taker:node-lost|the surviving node}, watch EVS1 fail over.
      - - If both nodes were up before the failure, no action is required.
        - If the Cluster service is stopped on the surviving node, start the service and bring EVS1 online.
lessons:
  - >-
    A second heartbeat network lets the cluster distinguish a cable failure from a node failure. Without it,
    one loose cable would force a healthy node out of the cluster.
  - >-
    Enabling all communications on the public network provides a second heartbeat path at no extra cost.
    The private network should stay internal only, because no user can reach it.
