title: Exchange is down after failover
summary: >-
  EVS1 failed over to the passive node but did not come online. The cause varies from run to run.
briefing:
  - >-
    Situation: At 7:40 AM on Tuesday, the receptionist calls: “No one can get to their email. It's been down
    since I got here, at least 15 minutes ago. Everything was fine yesterday.” The cluster has been running
    for weeks. Four days ago, EVS1 was successfully moved to NODE2 and back as a test.
  - "Task: Restore mailbox access for all 400 users, and then restore redundancy."
  - >-
    Advice: Investigate before you make changes. A colleague has already asked, “Why don't we just restart the
    other server too?”
information:
  - label: Domain controller and DNS
    value: DC1, 10.1.0.10
  - label: Cluster service account
    value: svc-cluster
objectives:
  mail:
    title: Restore mailbox access for all users
    hints:
      - >-
        Cluster Administrator shows which resource failed. To identify the cause, check the System log and
        cluster.log on the node where the resource failed.
      - >-
        In Cluster Administrator on NODE2, check the EVS1 resources in dependency order: IP address, network
        name, disk, and Exchange. Read the ClusSvc events for the first failed resource. Is the problem
        specific to this node, or would it affect both nodes?
      - - "{fixes:root}"
  redundancy:
    title: Restore redundancy
    hints:
      - Check whether both nodes are up.
      - >-
        In the rack room, check whether NODE1 has power and is responding. If the node is responding, check
        whether the Cluster service is running.
      - - "{fixes:trigger}"
twists:
  address: Another computer was using 10.1.0.31, so the EVS1 IP Address resource failed.
  registration: The DNS server was rejecting registrations, so EVS1 Network Name failed.
  clock: The clock on NODE2 was 25 minutes slow, so Kerberos authentication failed for the network name.
  right: On NODE2, svc-cluster did not have the right to act as part of the operating system.
  resolver: >-
    NODE2 could not locate a domain controller because it was configured with the wrong DNS server address,
    10.1.0.11.
  hidden-disk: >-
    LUN masking on the storage array restricted disk 2 to NODE1, so NODE2 could not access Disk S.
  second-name: >-
    The System Attendant depended on a second, obsolete network name, POST, that conflicted with another
    computer.
  hang: Windows stopped responding on NODE1.
  cords: Both power cables were unplugged from NODE1.
  shut-down: NODE1 had been shut down.
  stopped: The Cluster service was stopped on NODE1.
causes:
  address:
    fix:
      - In Cluster Administrator, right-click the EVS1 group and select “Take Offline”.
      - In the properties of the EVS1 IP Address resource, change the address to 10.1.0.41.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      An IP address conflict follows the group to every node, so failover cannot resolve it. Reserve the
      addresses of virtual servers, because clients cache an old address for up to 20 minutes.
    question: Which resource failed first, and what was logged just before it failed?
  registration:
    fix:
      - In Cluster Administrator, right-click the EVS1 group and select “Take Offline”.
      - In the properties of the EVS1 Network Name resource, clear “DNS Registration must succeed”.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
      - Call a technician to repair DNS. Afterward, you can require DNS registration again.
    takeaway: >-
      If DNS registration is required, a DNS problem keeps the Network Name resource offline on every node.
      Clearing the requirement restores service, but the DNS server still needs repair.
    question: Which resource failed first, and what was logged just before it failed?
  clock:
    fix:
      - At a command prompt on NODE2, run `w32tm /resync`.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      By default, Kerberos rejects a computer whose clock is more than five minutes off. When authentication
      fails on only one node, compare its clock with the domain controller.
    question: What differs between the node that works and the node that does not?
  right:
    fix:
      - >-
        On NODE2, open Local Security Policy and select “User Rights Assignment”. Add svc-cluster to the
        policy Act as part of the operating system.
      - Stop the Cluster service on NODE2, and then start it again.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      User rights are assigned on each node and take effect at logon. A policy change can therefore go
      unnoticed until the Cluster service restarts.
    question: Which resource failed first, and what was logged just before it failed?
  resolver:
    fix:
      - On NODE2, open the TCP/IP properties of the Public connection and change the DNS server to 10.1.0.10.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      A node locates domain controllers through DNS. If you can ping the domain controller by address but
      authentication fails, check the DNS server with `ipconfig /all`.
    question: What differs between the node that works and the node that does not?
  hidden-disk:
    fix:
      - In the wiring list, open the settings of ARRAY1. For disk 2, select “Present to all servers”.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      Every node must be able to access every shared disk. After a change on the storage array, test failover
      to each node.
    question: Which resource failed first, and what was logged just before it failed?
  second-name:
    fix:
      - In Cluster Administrator, right-click the EVS1 group and select “Take Offline”.
      - In the properties of EVS1 System Attendant, remove the dependency on EVS1 Old Name.
      - Delete the EVS1 Old Name resource.
      - In Cluster Administrator, right-click the EVS1 group and select “Bring Online”.
    takeaway: >-
      A resource cannot start until everything that it depends on is online. Delete the dependencies and
      resources that you no longer need.
    question: Which resource failed first, and what was logged just before it failed?
  hang:
    fix:
      - >-
        Press and hold the power button on NODE1 until the server turns off. Then press the button again to
        start it.
    takeaway: >-
      A server that has stopped responding still has power, and its link lights stay on. Check its screen or
      ping it before you rule it out.
    question: What do the LEDs and the screen of the unavailable node tell you?
  cords:
    fix:
      - On NODE1, connect PSU1 to PDU-A and PSU2 to UPS-A. Then press the power button.
    takeaway: >-
      After a power loss, reconnect both power supplies. One cable is enough to start a server, but it leaves
      a single point of failure.
    question: What do the LEDs and the screen of the unavailable node tell you?
  shut-down:
    fix:
      - Press the power button on NODE1.
    takeaway: >-
      Event 6006 in the System log records a clean shutdown. It tells you that a server was turned off on
      purpose and did not fail.
    question: What do the LEDs and the screen of the unavailable node tell you?
  stopped:
    fix:
      - Start the Cluster service on NODE1. For example, run `net start clussvc` on that node.
    takeaway: >-
      A running server is not necessarily a running cluster node. Windows does not restart a Cluster service
      that an administrator has stopped.
    question: If the active node failed now, would the other node be able and allowed to take over?
tempting:
  restarts-the-other-node: >-
    Restarting NODE2 does not fix the underlying problem. The group fails again for the same reason, so you
    still need to check the logs.
lessons:
  - >-
    A successful test four days ago does not guarantee that failover works today. To find problems on the
    passive node before they cause an outage, test failover regularly and after every change to the nodes,
    storage, or network.
  - >-
    A restart shows whether a problem persists, but it does not reveal the cause. While the only working
    node restarts, you cannot use it for troubleshooting.
  - >-
    To troubleshoot a failed group, start at the bottom of the dependency tree. When a resource fails, none of
    the resources that depend on it can come online.
