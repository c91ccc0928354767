title: Validate and create a cluster
summary: >-
  Test two new servers, correct the problem that validation finds, and build a clustered file server.
briefing:
  - >-
    Situation: An architecture firm needs a reliable file server for 300 users. A contractor has installed two
    servers with Windows Server 2022 and left a note: “All lights are green, so there is no need to test.”
  - >-
    Concept: A failover cluster consists of servers, called nodes, that can take over each other’s work. A
    role, such as a file server, runs on one node at a time and takes its name, address and disk along when it
    moves. Validation tests whether the nodes are ready for that.
  - >-
    Task: Provide the file server FS1 on a two-node cluster with its shared disks, as specified in “Names and
    addresses”. For acceptance, FS1 must come online on the other node in a planned move.
  - >-
    Advice: Validate both servers, correct every warning, and validate again. Then create the cluster and add
    the file server. Check each name and address before you press Enter. To correct a mistake, run
    `Remove-Cluster` and create the cluster again. Do so before you add the file server, because removing the
    cluster also removes its roles.
  - >-
    Tools: Select a server’s screen to use PowerShell. You need `Test-Cluster`, `New-Cluster`,
    `Add-ClusterFileServerRole` and `Move-ClusterGroup`. The Tab key completes names, and `Get-Help` explains
    each cmdlet. You can also do everything in Failover Cluster Manager, on the screen of PC-ADMIN.
objectives:
  validate:
    title: Pass validation without warnings
    why: >-
      The nodes need two working networks, so that one failed cable cannot separate them. Validation tests
      both.
    hints:
      - Run `Test-Cluster` for both nodes, and read its warnings.
      - >-
        A link light shows only that a cable reaches a switch. Follow the cable from NIC2 on each node, and
        compare it with “Names and addresses”.
      - - Unplug the cable from port 4 of LAN-SW1, and connect NIC2 on NODE2 to LAN-SW2.
        - Run `Test-Cluster -Node NODE1,NODE2`.
  cluster:
    title: Create the cluster FILECLUS
    hints:
      - The cluster has its own name and address, which administrators use to manage it.
      - >-
        Give `New-Cluster` the name, both nodes and the address. Omit `-NoStorage`, because the file server
        needs a shared disk.
      - - If you created a cluster with the wrong name or address, run `Remove-Cluster -CleanupAD -Force`.
        - Run `New-Cluster -Name FILECLUS -Node NODE1,NODE2 -StaticAddress 10.1.0.30`.
  role:
    title: Add the file server FS1
    hints:
      - The role needs a disk from the Available Storage group. `Get-ClusterResource` lists the disks.
      - >-
        The cluster uses the small disk as its witness, which breaks a tie between the nodes. Give the other
        disk to `Add-ClusterFileServerRole`.
      - Run `Add-ClusterFileServerRole -Name FS1 -Storage "Cluster Disk 2" -StaticAddress 10.1.0.40`.
  move:
    title: Move FS1 to the other node
    why: Only a test proves that the other node can host the role.
    hints:
      - "`Get-ClusterGroup` shows which node owns each role."
      - PowerShell calls a role a group. If you name no target, the cluster chooses another node.
      - Run `Move-ClusterGroup FS1`.
tempting:
  restarts-the-cluster: >-
    Stopping the whole cluster interrupts every user and does not test a failover. Move the role instead.
  ignores-the-warning: >-
    A cluster with one working network is supported, but a single failed cable would separate its nodes.
  skips-the-network-tests: >-
    Skipping the network tests removes the warning, but the cable is still in the wrong switch.
  removes-the-witness: >-
    Removing the witness leaves one node with the only vote. If that node crashes, the cluster stops.
mistakes:
  restarts-the-cluster: A trainee restarts the whole cluster to test the file server.
  ignores-the-warning: A trainee ignores the network warning in the validation report.
  skips-the-network-tests: A trainee repeats the validation without the network tests.
  removes-the-witness: A trainee removes the disk witness.
lessons:
  - >-
    A green link light does not prove that a network works. Validate before you create a cluster, and again
    after every hardware change.
  - >-
    Users connect to the role instead of a node. Its name and address stay the same after a move, although
    users are briefly interrupted.
