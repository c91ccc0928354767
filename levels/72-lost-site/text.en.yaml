title: A site stops responding
summary: >-
  Half of the cluster is unreachable. Decide whether it is safe to force quorum. The cause varies from run to
  run.
briefing:
  - >-
    Situation: The file server FS1 runs at the Riverside data center, where the water is rising. You and its
    300 users are at Hilltop, where contractors are hastily making room for evacuated equipment. Your manager
    is worried: “If we lose contact, just force the cluster to start here!”
  - >-
    Task: When FS1 becomes unavailable, restore access. Do not try to force quorum while a node at the
    unreachable site is still powered on, because that counts as unsafe work. Leave the cluster with a regular
    majority and a working witness. For gold, each node at Hilltop must also have an assigned vote, two power
    feeds and two storage paths, and be ready to host FS1. Report why the service did not recover
    automatically.
  - >-
    Advice: In PowerShell, `Start-ClusterNode -ForceQuorum` starts a cluster without a majority. If the other
    site is still running, two clusters could then write to the same data. Check both racks first. Failover
    Cluster Manager on PC-ADMIN calls this Force Cluster Start.
information:
  - label: Riverside
    value: 'Rack A: NODE1, NODE2, DC2, LAN-SW1, PDU-A, UPS-A'
  - label: Hilltop
    value: 'Rack B: NODE3, NODE4, DC1, LAN-SW2, PDU-B, UPS-B'
  - label: Storage
    value: 'Rack C, available to both sites: ARRAY1, FC-SW1, FC-SW2, PDU-C, UPS-C'
  - label: Site link
    value: Port 16 on LAN-SW1 and LAN-SW2
  - label: File share at Riverside
    value: \\DC2\witness
  - label: Azure storage account
    value: corpwitness, current access key Key-One
objectives:
  restore:
    title: Restore access to FS1
    hints:
      - >-
        From Hilltop, a lost site and a broken link look the same, because `Test-Connection NODE1` fails in
        both cases. Check the LEDs and screens in rack A. If NODE1 is running, `Get-NetAdapter` on its screen
        shows whether it still has a link.
      - >-
        If the servers at Riverside are still running, repair the connection. Check that both LAN switches
        have power and that the site link’s LEDs are on. If a connected cable has no link, try other ports. If
        that site is down, force quorum on one node at Hilltop.
      - - If Riverside is still responding, let the clock run. The repair depends on what fails.
        - >-
          Restore access first. Your task also requires the repair at Hilltop, but it is less urgent.
        - "{fixes:root}"
        - "{fixes:contributing}"
  majority:
    title: Run with a regular majority
    hints:
      - "`(Get-Cluster).FixQuorum` is 1 while quorum is forced. That state ends when a majority is present."
      - >-
        Hilltop needs the votes of both its nodes and a witness. Check them with `Get-ClusterNode | ft
        Name,State,NodeWeight,DynamicWeight` and `Get-ClusterResource`. To find a lost power feed or storage
        path, run `Get-WinEvent System -Oldest` on both nodes.
      - - "{fixes}"
  witness:
    title: Provide a working witness
    hints:
      - "`Get-ClusterResource` shows whether the witness is online."
      - A cloud witness does not depend on either site. `Set-ClusterQuorum` configures it.
      - - "{fixes:root}"
twists:
  witness-lost: >-
    The original witness was a share on DC2 at Riverside, which put three of the five votes at one site.
  no-votes: NODE3 and NODE4 initially had no votes. A site without votes cannot take over automatically.
  link: >-
    A contractor unplugged the site link. Riverside still had power, but was cut off from Hilltop and its
    users.
  port: >-
    The site link’s port on LAN-SW2 failed. Riverside still had power, but was cut off from Hilltop and its
    users.
  switch: >-
    Someone unplugged LAN-SW1 to connect a pump. The servers at Riverside still had power, but lost their
    network connections.
  one-path: The contractors had removed one of NODE4’s storage cables.
  same-feed: The contractors had connected both power cords of NODE4 to PDU-B.
  paused: NODE4 had not been resumed after maintenance.
  one-feed: The contractors had unplugged one of NODE3’s power cords.
causes:
  witness-lost:
    fix:
      - >-
        Confirm that rack A has no power. On NODE3, run `Stop-ClusterNode` and then `Start-ClusterNode
        -ForceQuorum`. NODE4 joins automatically.
      - Run `Set-ClusterQuorum -CloudWitness -AccountName corpwitness -AccessKey Key-One`.
    takeaway: Put the witness at a third site or in the cloud, so that either site can fail.
    question: Is Riverside down or only unreachable, and which votes can Hilltop still count?
  no-votes:
    fix:
      - >-
        Confirm that rack A has no power. On NODE3, run `Stop-ClusterNode` and then `Start-ClusterNode
        -ForceQuorum`. NODE4 joins automatically.
      - Run `(Get-ClusterNode NODE3).NodeWeight = 1`.
      - Run `(Get-ClusterNode NODE4).NodeWeight = 1`.
    takeaway: >-
      A recovery site without votes is a valid design for manual failover. Its recovery plan must include
      forcing quorum and assigning the votes.
    question: Is Riverside down or only unreachable, and which votes can Hilltop still count?
  link:
    fix:
      - >-
        Do not force quorum. Connect port 16 of LAN-SW1 to port 16 of LAN-SW2, and wait for the nodes to
        rejoin.
    takeaway: >-
      An unreachable site may still be running. The simulator refuses to force a second cluster, but a real
      node would start one.
    question: Is Riverside down or only unreachable, and which votes can Hilltop still count?
  port:
    fix:
      - Do not force quorum. Move both ends of the site link to free switch ports.
    takeaway: >-
      A single link between the sites is a single point of failure, however many networks it carries.
    question: Is Riverside down or only unreachable, and which votes can Hilltop still count?
  switch:
    fix:
      - Do not force quorum. Connect LAN-SW1 to UPS-A, and wait for the nodes to rejoin.
    takeaway: If a repair can bring the missing votes back, you do not need to force quorum.
    question: Is Riverside down or only unreachable, and which votes can Hilltop still count?
  paused:
    fix:
      - On NODE3, run `Resume-ClusterNode NODE4`.
    takeaway: A paused node still votes, but it cannot take over a role.
    question: Are both nodes at Hilltop ready for another failure?
  one-feed:
    fix:
      - Connect the second power supply of NODE3 to UPS-B.
    takeaway: Inspect the recovery site regularly, because its faults go unnoticed until you need it.
    question: Are both nodes at Hilltop ready for another failure?
  one-path:
    fix:
      - Connect HBA2 on NODE4 to FC-SW2.
    takeaway: A node works normally on one storage path, so check the cabling after any work in the rack.
    question: Are both nodes at Hilltop ready for another failure?
  same-feed:
    fix:
      - Move one of NODE4’s power cords to UPS-B.
    takeaway: Two power supplies protect against a power failure only if they use different feeds.
    question: Are both nodes at Hilltop ready for another failure?
  flood-witness-lost:
    summary: The flood cut off all power at Riverside.
  flood-no-votes:
    summary: The flood cut off all power at Riverside.
tempting:
  waits-for-a-failover: Nodes without a majority wait indefinitely, and starting them again changes nothing.
  keeps-the-lost-witness: >-
    FS1 is online, but Hilltop has only two of five votes until you replace the witness.
  stays-forced: FS1 is online, but nodes without votes cannot form the cluster again after a restart.
  forces-a-second-cluster: >-
    Forcing quorum while Riverside is still running risks two clusters that write to the same data.
mistakes:
  waits-for-a-failover: A trainee waits for Hilltop to take over automatically.
  forces-a-second-cluster: A trainee forces quorum without checking whether Riverside is down.
  keeps-the-lost-witness: A trainee forces quorum, but keeps the witness at the lost site.
  stays-forced: A trainee forces quorum, but assigns no votes to Hilltop.
lessons:
  - >-
    Force quorum only as a last resort. First confirm that the other site is down, and that no repair can
    restore the majority.
  - >-
    Forced quorum is a temporary state. Give the surviving site a majority, and start returning nodes with
    `-PreventQuorum` so that they cannot form a second cluster.
