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
    Constraints: Investigate before you make changes. A colleague has already asked, “Why don't we just
    restart the other server too?”
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, nodes NODE1 and NODE2" }
  - { label: Exchange Virtual Server, value: "EVS1, 10.1.0.31, disk S, usually on NODE1" }
  - { label: Spare IP address, value: "10.1.0.41, mask 255.255.0.0" }
  - { label: Domain controller and DNS, value: "DC1, 10.1.0.10" }
  - { label: Cluster service account, value: "svc-cluster" }
objectives:
  mail:
    title: Restore mailbox access for all users
    hints:
      - >-
        Cluster Administrator shows which resource failed. To identify the cause, check the System log on the
        node where the resource failed.
      - >-
        In Cluster Administrator on NODE2, check the EVS1 resources in dependency order: IP address, network
        name, disk, and Exchange. Read the ClusSvc events for the first failed resource. Is the problem
        specific to this node, or would it affect both nodes?
      - - "{twists}"
        - >-
          Correct the problem, and then bring EVS1 online. To change an IP address or network name, take the
          group offline first.
  redundancy:
    title: Restore redundancy
    hints:
      - Check whether both nodes are up.
      - >-
        In the rack room, check whether NODE1 has power and is responding. If the node is responding, check
        whether the Cluster service is running.
      - - >-
          If Windows has stopped responding, press and hold the power button until the server turns off. To
          restart the server, press the button again.
        - >-
          If NODE1 is off, make sure that PSU1 is connected to PDU-A and PSU2 to UPS-A. Then press the power
          button.
        - >-
          If Windows is running but the Cluster service is stopped, use Cluster Administrator to start the
          service.
twists:
  address: >-
    Another computer was using 10.1.0.31, so the EVS1 IP Address resource needed a different address.
  registration: >-
    The DNS server was rejecting registrations, so EVS1 Network Name failed. Clearing the “DNS Registration
    must succeed” check box lets the resource come online.
  clock: >-
    The clock on NODE2 was 25 minutes slow, so Kerberos authentication failed for the network name. The
    clock had to be synchronized with the domain.
  right: >-
    On NODE2, svc-cluster did not have the right to act as part of the operating system. After you grant
    this right, you must restart the Cluster service.
  resolver: >-
    NODE2 could not locate a domain controller because it was configured with the wrong DNS server address,
    10.1.0.11.
  hidden-disk: >-
    LUN masking on the storage array restricted disk 2 to NODE1, so NODE2 could not access Disk S.
  second-name: >-
    EVS1 had a second network name, POST, that conflicted with another computer. The name is no longer
    needed, so you can delete the EVS1 Old Name resource.
  hang: Windows stopped responding on NODE1.
  cords: Both power cables were unplugged from NODE1.
  shut-down: NODE1 had been shut down.
  stopped: The Cluster service was stopped on NODE1.
tempting:
  restarts-the-other-node: >-
    Restarting NODE2 does not fix the underlying problem. The group fails again for the same reason, so you
    still need to check the logs.
lessons:
  - >-
    A successful test four days ago does not guarantee that failover works today. To find problems on the
    passive node before they cause an outage, test failover regularly.
  - >-
    A restart shows whether a problem persists, but it does not reveal the cause. While the only working
    node restarts, you cannot use it for troubleshooting.
  - >-
    To troubleshoot a failed group, start at the bottom of the dependency tree. When a resource fails, none of
    the resources that depend on it can come online.
