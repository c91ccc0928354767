title: Use the Cluster Application Wizard
summary: >-
  Use the Cluster Application Wizard to create a virtual server on a single-node cluster, and then add a
  second node.
briefing:
  - >-
    Situation: It is 1:00 PM on Thursday. NODE1 was set up as a single-node cluster with a local quorum to
    evaluate Exchange. The cluster is now going into production for 200 users. NODE2 is cabled and running but
    is not a cluster member.
  - >-
    Task: In Cluster Administrator, use the Cluster Application Wizard to create an Exchange Virtual Server in
    the group that contains Disk S. When users can access their mailboxes, add NODE2 and prepare it for
    failover.
  - >-
    Advice: Finish the work on NODE2 within two hours after the first user connects. The active node will fail
    soon after that.
  - >-
    Tools: You need Cluster Administrator and Exchange Setup.
plan:
  - { label: Cluster, value: "MAILCLUS, {plan:MAILCLUS.address}, node NODE1; service account password {plan:svc-cluster.password}" }
  - { label: Virtual server, value: "EVS1, {plan:EVS1.address}, mask 255.255.0.0, Public network" }
  - { label: Resource group, value: "Disk Group 2 (contains Disk S), to be renamed EVS1" }
  - { label: Exchange groups, value: "First Administrative Group, First Routing Group" }
  - { label: Data directory, value: "{plan:EVS1.folder}" }
  - { label: Other groups, value: "Cluster Group (Disk Q; MSDTC on Disk X), Disk Group 1 (empty, not used)" }
  - { label: Quorum resource, value: "Local Quorum (current), Disk Q: (planned)" }
  - { label: Second node, value: "NODE2, Exchange path {plan:programFiles.path}" }
objectives:
  mail:
    title: Create EVS1 and bring it online
    steps:
      name: Bring the IP address and network name online
      attendant: Bring the System Attendant online
      store: Bring the Information Store online
    hints:
      - >-
        The virtual server needs an IP address, a network name, a disk, and the System Attendant. Which of
        these resources can you create only after its dependencies are online?
      - >-
        Select “File” > “Configure Application” and create a virtual server in the existing group that
        contains Disk S. Select the option to create the application resource later. The wizard leaves the new
        resources offline.
      - - >-
          In the wizard, select Disk Group 2 and rename it EVS1. Enter the network name EVS1 and the IP
          address 10.1.0.31. Do not create an application resource yet.
        - Bring the EVS1 group online.
        - >-
          Run the wizard again for the existing virtual server EVS1, or select “New” > “Resource”. Create a
          Microsoft Exchange System Attendant resource.
        - >-
          Add the network name and Disk S as dependencies. Select First Administrative Group and First Routing
          Group. For the data directory, enter S:\Exchsrvr.
        - To start the new Exchange resources, bring the group online again.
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
    The Cluster Application Wizard creates the IP address and network name, but it leaves them offline. Bring
    the network name online before you create the System Attendant.
  - >-
    A single-node cluster can restart failed resources but cannot fail over. You cannot add a second node
    while the cluster uses a local quorum.
  - >-
    If all existing nodes are possible owners of a resource, a new node automatically becomes a possible owner
    too. You must still install the application on the new node.
