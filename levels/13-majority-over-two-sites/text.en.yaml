title: Majority node set across two sites
summary: >-
  Replace the quorum disk of a two-site cluster with a majority node set, and then recover from the loss of
  both nodes at the main site.
briefing:
  - >-
    Situation: It is 8:00 AM on Wednesday. NODE1 and NODE2 are in the main building. NODE3 and the storage
    array are in the annex. NODE3 currently serves 300 users. The public and private networks share a single
    link between the buildings. Storage traffic uses separate cables. The quorum disk is making unusual
    noises. If this disk fails, the Cluster service will stop on all three nodes.
  - >-
    Task: By 9:00 AM, the quorum must no longer depend on a shared disk, and the failing disk must be out of
    the cluster. Later, construction workers will unplug the link between the buildings, and you must return
    all three nodes to the cluster. In the early afternoon, both nodes in the main building will fail
    permanently, and the annex must provide email alone. Keep every outage as short as possible.
  - >-
    Advice: Change the quorum model before the quorum disk fails. You will have to reconnect the link
    yourself.
  - >-
    Tools: You need Cluster Administrator and a command prompt.
information:
  - label: Main building
    value: 'Rack A: NODE1, NODE2, and the domain controller'
  - label: Annex
    value: 'Rack B: ARRAY1 and NODE3, which owns EVS1 and the Cluster Group'
  - label: Link between sites
    value: LAN-SW1 port 16 to LAN-SW2 port 16
  - label: Required majority
    value: Two of the three nodes
objectives:
  disk:
    title: Survive the failure of the quorum disk
    steps:
      quorum: Switch the quorum to a majority node set
    hints:
      - If the quorum resource fails, the cluster stops even when all its nodes are healthy.
      - >-
        You can change the quorum resource while the cluster is running. Create the new resource and bring it
        online. Then designate it as the quorum resource.
      - - >-
          In Cluster Administrator, select “File” > “New” > “Resource”. Create a Majority Node Set resource in
          the Cluster Group and bring it online.
        - Open the cluster properties. On the “Quorum” tab, select the new resource.
        - Select “Skip to the next alert” in the top bar.
  calm:
    title: Keep the Cluster Group online without Disk Q
    hints:
      - >-
        The former quorum disk is still a resource in the Cluster Group. How does its failure affect the
        group?
      - >-
        No other resource depends on Disk Q. To prevent the group from failing over repeatedly, delete the
        disk resource.
      - - If Disk Q is still online, take it offline. Then delete the resource.
        - If the Cluster Group has failed, bring it online.
  cut:
    title: Survive the loss of the link between sites
    hints:
      - When the link fails, NODE3 is isolated from the other two nodes. Which partition has a majority?
      - >-
        Check the System log on NODE3. The Cluster service on NODE3 stops even though the server is healthy.
        EVS1 then fails over to the partition that has a majority.
      - - Select “Skip to the next alert” in the top bar.
        - If the cluster uses a majority node set, no action is required.
        - If the cluster still uses the quorum disk, restore the link immediately.
  whole:
    title: Return NODE3 to the cluster
    hints:
      - Check whether NODE3 can communicate with the other nodes.
      - >-
        The cable between the two switches is disconnected. After losing quorum, the Cluster service tries
        once a minute to rejoin the cluster.
      - - Connect a network cable from port 16 on LAN-SW1 to port 16 on LAN-SW2.
        - Wait for NODE3 to rejoin the cluster.
        - Leave EVS1 on its current node. Moving the group would cause more downtime.
  site:
    title: Recover from the loss of two nodes
    hints:
      - >-
        After the first node fails, two of the three nodes remain. Can the cluster maintain quorum if another
        node fails?
      - >-
        NODE3 cannot form a majority alone, and the other nodes will not recover. The Cluster service has a
        start parameter that lets it run without a majority.
      - - Wait until the Cluster service stops on NODE3.
        - >-
          At a command prompt on NODE3, run `net start clussvc /forcequorum NODE3`. Alternatively, in
          Services, start the Cluster service with the `/forcequorum NODE3` parameter.
        - Wait for the groups to come online.
lessons:
  - >-
    A cluster with a quorum disk can run on one remaining node, but the disk is a single point of failure. A
    majority node set needs no quorum disk but requires more than half of the nodes to be running.
  - >-
    With `/forcequorum`, a minority can run the cluster. First confirm that the other nodes are down and will
    stay down, because a node that is unreachable might still be running.
  - >-
    In a minority partition, the Cluster service stops even on healthy nodes. This behavior prevents a
    split-brain condition, in which two partitions write to the same disk.
  - >-
    A majority node set with three or four nodes tolerates one node failure. A five-node set tolerates two
    node failures. A two-node set stops if either node fails. If the nodes are split evenly between two sites,
    neither site has a majority on its own.
