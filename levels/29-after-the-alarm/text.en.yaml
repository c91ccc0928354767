title: Cluster down after a power outage
summary: >-
  Power to the server room was cut during a fire alarm. Both nodes are running again, but neither can form the
  cluster. The cause varies from run to run.
briefing:
  - >-
    Situation: At 6:50 AM on Wednesday, the night guard calls: “We had a false fire alarm at six, and it
    automatically cut the power to the server room. I think I've turned everything back on. Do you want me to
    turn it all off and on again?” You can log on to both nodes, but the cluster is not running.
  - >-
    Task: Find out why the cluster does not start. Restore mailbox access first, and then restore redundancy.
  - >-
    Constraints: Work quickly, because 300 users on the early shift are already waiting for their email.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, nodes NODE1 and NODE2" }
  - { label: Quorum disk, value: "Disk 1, drive Q" }
  - { label: Spare quorum disk, value: "Disk 3, drive R (resource Disk R: in the Spare group)" }
  - { label: Exchange Virtual Server, value: "EVS1, last hosted on NODE1" }
  - { label: Domain controller and DNS, value: "DC1, 10.1.0.10" }
objectives:
  mail:
    title: Restore mailbox access for all users
    hints:
      - >-
        Each time the Cluster service fails to start, the reason is recorded in the System log. Which
        startup step is failing?
      - >-
        The Cluster service logs on to the domain, takes ownership of the quorum disk, reads the quorum log,
        and forms the cluster. Determine which step fails on NODE1. The cause is either a device that is
        still turned off or a problem on the quorum disk.
      - - "{twists}"
        - >-
          Turn on any device that is still off. If the Cluster service does not restart automatically, start
          it on both nodes.
        - >-
          If the quorum log is corrupted or missing, start the Cluster service on NODE1 with /resetquorumlog.
          Do not use this parameter on NODE2.
        - >-
          If the quorum disk is full, start the service with /fixquorum. Bring Disk R online. In the cluster
          properties, select Disk R as the quorum resource. Then restart the service without parameters.
  redundancy:
    title: Restore redundancy
    hints:
      - The top bar shows where redundancy is missing.
      - >-
        Check the cables on NODE1, NODE2, and ARRAY1. Then, in Cluster Administrator, check the state of both
        nodes.
      - - "{twists}"
        - Reconnect any unplugged cables. If a node is paused, resume it.
twists:
  heartbeat-cable: The heartbeat cable between the NIC2 ports on the two nodes was unplugged.
  array-feed: ARRAY1 had only one power feed because PSU2 was not connected to UPS-A.
  node2-path: HBA2 on NODE2 was not connected to port B1 on ARRAY1.
  node2-feed: NODE2 had only one power feed because PSU1 was not connected to PDU-A.
  paused: NODE2 was paused, so no groups could fail over to it.
  log-corrupt: The power outage corrupted the quorum log.
  log-missing: The quorum log was missing after the power outage.
  disk-full: >-
    The quorum disk was full. The cluster had kept running without reporting an error, but it could not form
    again after the outage.
  controller: >-
    The domain controller, DC1, was still turned off, so the Cluster service could not log on.
  array: ARRAY1 was still turned off, so the quorum disk was unavailable.
tempting:
  restarts-everything: >-
    Repeatedly power-cycling both nodes only prolongs the outage. The problem is not on the nodes, so startup
    fails at the same step every time.
lessons:
  - >-
    After a power outage, start the network devices and the domain controller first. Next, turn on the storage
    array. Finally, start the nodes one at a time.
  - >-
    To form a cluster, the Cluster service must log on, take ownership of the quorum disk, and read the
    quorum log. Use the logs to find the first step that fails.
  - >-
    The /resetquorumlog parameter creates a new quorum log, whereas /fixquorum starts the service without
    the quorum disk. The two parameters are not interchangeable.
