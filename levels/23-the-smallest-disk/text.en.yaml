title: Choose the quorum disk
summary: >-
  The New Server Cluster Wizard selects a quorum disk automatically. Review the selection before you create
  the cluster.
briefing:
  - >-
    Situation: It is 8:00 AM on Tuesday. NODE1 and NODE2 are cabled. The IP addresses, volumes, and Cluster
    service account are already configured. NODE2 is turned off to prevent it from accessing the shared disks
    before you create the cluster. Two storage arrays are connected. ARRAY1 is new. ARRAY2 is a former test
    system that has failed twice and is no longer maintained.
  - >-
    Task: By 5:00 PM, EVS1 must be online for 150 users in a two-node cluster whose quorum is on reliable
    shared storage. ARRAY2 will fail after EVS1 comes online, and the active node will fail later. Neither
    failure may interrupt service for longer than a failover takes.
  - >-
    Tools: You need Cluster Administrator and Exchange Setup.
information:
  - label: ARRAY1
    value: Disk S (100 GB, for Exchange), disk Q (2 GB)
  - label: ARRAY2
    value: Disk T (1 GB, for testing)
  - label: Exchange groups
    value: First Administrative Group, First Routing Group
  - label: Domain
    value: corp.example
objectives:
  two:
    title: Create a two-node cluster
    hints:
      - >-
        For the quorum, the wizard selects the smallest NTFS disk that is larger than 50 MB. Which array
        contains that disk?
      - >-
        On the “Proposed Cluster Configuration” page, select “Quorum” to choose a shared disk, a local quorum,
        or a majority node set. Which option lets a two-node cluster survive the failure of either node?
      - - >-
          On NODE1, open Cluster Administrator and select “Create new cluster”. Enter the values listed
          under “Names and addresses”.
        - >-
          On the “Proposed Cluster Configuration” page, select “Quorum”. Select disk Q, and then select “OK”.
          Complete the wizard.
        - Press the power button on the front of NODE2, and wait for Windows to start.
        - >-
          Select “File” > “Open Connection” > “Add nodes to cluster”. Add NODE2 and enter the Cluster
          service account password.
  mail:
    title: Bring the Exchange Virtual Server online
    steps:
      msdtc: Bring MSDTC online in the Cluster Group
      setup: Run Exchange Setup on the first node
      name: Bring the EVS1 IP address and name online
      attendant: Bring the System Attendant online
      store: Bring the Information Store online
    hints:
      - >-
        Exchange Setup requires a cluster resource that does not exist yet. Create that resource, and then run
        Setup on one node at a time.
      - >-
        In the Cluster Group, create an MSDTC resource that depends on Cluster Name and the quorum disk. Run
        Setup on each node, and then use “Configure Application” to create the IP Address and Network Name
        resources.
      - - >-
          Select “New” > “Resource” and create a Distributed Transaction Coordinator resource named MSDTC in
          the Cluster Group. Add Cluster Name and Disk Q as dependencies, and then bring the resource
          online.
        - Run Exchange Setup on NODE1 and then on NODE2.
        - >-
          Select “File” > “Configure Application” and create a virtual server in the existing group that
          contains Disk S. Enter EVS1 as both the group name and the network name. Enter 10.1.0.31 as the IP
          address. Do not create an application resource yet.
        - >-
          Bring EVS1 online. Create the EVS1 System Attendant resource with dependencies on EVS1 Network Name
          and Disk S. Then bring the group online again.
  array:
    title: Survive the failure of the old storage array
    hints:
      - Does the cluster depend on a disk in ARRAY2? Check the “Quorum” tab in the cluster properties.
      - >-
        You can change the quorum resource while the cluster is running. If the quorum disk has already
        failed, you must first start one node without a quorum. A disk with dependent resources cannot become
        the quorum disk.
      - - >-
          If the cluster is still running with Disk T as its quorum disk, open the “Quorum” tab and select
          Disk Q. If MSDTC depends on Disk Q, take MSDTC offline and delete it first, and re-create it
          afterward. You can then skip the remaining steps.
        - >-
          If the cluster is down, stop the Cluster service on both nodes. At a command prompt on NODE1, run
          `net start clussvc /fixquorum`.
        - >-
          Bring Disk Q online and select it as the quorum resource. If MSDTC depends on Disk Q, delete MSDTC
          first and re-create it afterward.
        - >-
          On NODE1, stop the Cluster service and start it again without `/fixquorum`. Then start the service
          on NODE2.
        - Bring EVS1 online.
  quorum:
    title: Keep the quorum off the old storage array
    hints:
      - A repair does not make ARRAY2 reliable. Check which disk holds the quorum now.
      - Unless you select a disk, the wizard uses the smallest one for the quorum, whichever array it is in.
      - - If MSDTC depends on Disk Q, take MSDTC offline and delete it.
        - In the cluster properties, open the “Quorum” tab and select Disk Q.
        - If you deleted MSDTC, re-create it and bring it online.
  node:
    title: Survive the failure of {hit:node-lost|the active node}
    hints:
      - Can the surviving node maintain quorum on its own?
      - >-
        With a quorum disk, the cluster keeps running as long as one node can access the disk. A two-node
        majority node set requires both nodes.
      - - >-
          If the cluster uses a majority node set, change the quorum resource to Disk Q while both nodes are
          up.
        - If Exchange is installed on only one node, run Exchange Setup on the other node.
        - Select “Skip to the next alert” in the top bar.
lessons:
  - >-
    The wizard proposes the smallest suitable NTFS disk for the quorum, even if its storage array is
    unreliable. To choose a different disk, select “Quorum” before you create the cluster.
  - >-
    The quorum disk stores very little data, but it is a single point of failure. If this disk fails, the
    entire cluster stops, even if all nodes and data disks are healthy.
  - >-
    A local quorum is intended for a single node, and a majority node set is intended for three or more
    nodes. For two nodes with shared storage, use a quorum disk on your most reliable array.
  - >-
    You can move the quorum to a different disk while the cluster is running. After the quorum disk fails, you
    must first start the Cluster service on one node with the `/fixquorum` switch.
