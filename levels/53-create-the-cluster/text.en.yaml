title: Create the cluster
summary: >-
  Format the shared disks, create a two-node cluster, and then shut down the node that owns the quorum disk.
briefing:
  - >-
    Situation: Both nodes are running and can communicate. They share two blank disks in the storage array.
  - >-
    Concept: If two servers write to the same disk, they corrupt it. A cluster therefore gives each shared
    disk one owner at a time. One small disk, the quorum disk, stores the cluster configuration. If the nodes
    lose contact, only the node that holds this disk keeps the cluster running. Until the cluster exists,
    nothing protects the disks, so shut down NODE2 first.
  - >-
    Task: Build a two-node cluster as specified in “Names and addresses”. Prove that NODE2 runs the Cluster
    Group while NODE1 is shut down. Both nodes must be up at the end.
  - >-
    Advice: Format the disks in Disk Management on NODE1, and create the cluster in Cluster Administrator.
    Expect a warning that the private network is disconnected. Then start NODE2 and add it. If a colleague
    helps, check their work.
objectives:
  first-node:
    title: Create the cluster on NODE1
    steps:
      one-server: Shut down NODE2
      disks: Format the shared disks
      cluster: Run the New Server Cluster Wizard
    hints:
      - The cluster needs a formatted disk for its quorum.
      - >-
        Shut down NODE2 first. Prepare the disks in Disk Management, and then create the cluster in Cluster
        Administrator.
      - - Press the power button on NODE2 once, and wait for the server to shut down.
        - In Disk Management on NODE1, initialize both disks. Format disk 1 as drive Q and disk 2 as drive S.
        - >-
          In Cluster Administrator, select “Create new cluster” and enter the values listed under “Names and
          addresses”.
    colleague:
      offer: >-
        A cluster needs basic disks with NTFS and fixed drive letters. A colleague can format them for you.
      check: >-
        Open Disk Management on NODE1. Both disks need NTFS and the drive letters that are listed under “Names
        and addresses”.
      mistakes:
        fat32:
          clue: As it is formatted now, drive Q cannot be a quorum disk.
          summary: Your colleague formatted the quorum disk with FAT32. A cluster can use only NTFS volumes.
          fix:
            - In Disk Management on NODE1, right-click disk 1 and select “Format”.
            - Choose NTFS, and confirm.
        wrong-letter:
          clue: NODE1 has no drive S.
          summary: >-
            Your colleague gave the Exchange disk the letter E. On another node, a CD drive or a USB disk
            could already have that letter.
          fix:
            - In Disk Management on NODE1, right-click disk 2 and select “Change Drive Letter and Paths”.
            - Choose the letter S.
  second-node:
    title: Start NODE2 and add it to the cluster
    why: >-
      The cluster now protects the disks, but it has no node to fail over to. You add a node in Cluster
      Administrator, with the service account password Heart-8eat. Until NODE2 has joined, the pager reports
      that the private network is down.
    hints:
      - A server must be running before it can join the cluster.
      - Use the Add Nodes Wizard in Cluster Administrator on NODE1.
      - - Press the power button on NODE2, and wait for Windows to start.
        - In Cluster Administrator on NODE1, select “File” > “New” > “Node”.
        - Add NODE2 to the list, and enter the password Heart-8eat.
    colleague:
      offer: A colleague can start NODE2 and add it for you.
      check: >-
        Both nodes are up, but can the Cluster Group fail over? In Cluster Administrator, check the “Failover”
        tab of the group, and the possible owners of its resources.
      mistakes:
        one-owner:
          clue: One resource in the Cluster Group is not allowed to run on NODE2.
          summary: >-
            Your colleague removed NODE2 from the possible owners of Cluster Name. A group can move only to a
            node that all of its resources list.
          fix:
            - In the properties of Cluster Name, select “Modify” and add NODE2 to the possible owners.
        no-failover:
          clue: The Cluster Group is not allowed any failovers.
          summary: >-
            Your colleague set the failover threshold of the Cluster Group to 0, so the group stays where it
            is when one of its resources fails.
          fix:
            - In the properties of the Cluster Group, set the threshold on the “Failover” tab to 10.
  test:
    title: Shut down NODE1 to test failover
    why: >-
      NODE1 owns the Cluster Group, which contains the quorum disk and the cluster's name and address. If the
      cluster works, NODE2 takes over all three.
    hints:
      - The Cluster Group moves when its owner leaves the cluster.
      - A short press of the power button shuts down Windows cleanly. Holding the button is unsafe.
      - Press the power button on NODE1 once, and let the simulation run.
  restore:
    title: Return NODE1 to the cluster
    why: >-
      NODE2 now owns the quorum disk, so your cluster survived the loss of a node. It could not survive a
      second loss until NODE1 has rejoined.
    hints:
      - The cluster now depends on NODE2 alone.
      - A node rejoins the cluster automatically when Windows starts.
      - When NODE1 is off, press its power button and wait for Windows to start.
lessons:
  - >-
    Only one node at a time owns a shared disk. Before the cluster exists, you enforce this rule by running
    only one server.
  - The cluster keeps running as long as one node can own the quorum disk.
  - By default, a group stays on its new owner when the original node returns.
