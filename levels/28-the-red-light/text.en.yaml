title: A node is down after a restart
summary: >-
  Email is working, but one node did not rejoin the cluster after a restart. Fix the problem before the other
  node fails. The cause varies from run to run.
briefing:
  - >-
    Situation: It is 9:10 AM on Monday. NODE2 received its monthly updates and was restarted on Sunday
    morning. NODE1 hosts all 400 mailboxes. The updates for NODE1 are scheduled for today. Your manager stops
    by: “The status display at reception has been showing a red light since Sunday. Email works, so it can't
    be serious. Maybe the servers are just out of sync. Restart the other one too, and they'll match again.”
  - >-
    Task: Find out why NODE2 has not rejoined the cluster, and restore redundancy. Finish the repair within 45
    minutes. After that, NODE1 can fail at any time.
information:
  - label: Exchange Virtual Server
    value: EVS1, on NODE1
  - label: Domain controller and DNS
    value: DC1, 10.1.0.10
  - label: Switch port of NODE2
    value: Port 3 of LAN-SW1
objectives:
  redundancy:
    title: Restore redundancy
    hints:
      - >-
        Windows is running on NODE2. In the node's System log, review the Cluster service events that were
        logged after the restart.
      - >-
        The Cluster service must log on to the domain when it starts. First verify that the domain controller
        is reachable and that the clocks are synchronized. Then check the account's password and local rights.
        NODE1 is unaffected because its Cluster service logged on weeks ago and has not been restarted since.
      - - "{fixes}"
  survive:
    title: Survive the next failure
    hints:
      - If both nodes are up, no further action is required. Wait for the failure.
      - On the surviving node, open Event Viewer to see how the cluster responded.
      - >-
        If EVS1 stays offline, open Cluster Administrator and check the state of the node that did not fail.
        If necessary, start the Cluster service on that node.
twists:
  password: >-
    The svc-cluster password had been changed only in Active Directory, so the Cluster service could not log
    on after a restart.
  service-right: On NODE2, a policy had revoked the svc-cluster account's right to log on as a service.
  administrator: >-
    The svc-cluster account was no longer a member of the local Administrators group on NODE2.
  clock: The clock on NODE2 was one hour fast, so domain authentication failed.
  resolver: >-
    NODE2 could not locate a domain controller because it was configured with the wrong DNS server address,
    10.1.0.11.
  plug: >-
    The cable was unplugged from NIC1 on NODE2, so the node could not reach clients or the domain controller.
  power: "{hit:failure|The active node} lost power because both power cables were unplugged."
  hang: Windows stopped responding on {hit:failure|the active node}.
  system-disk: The system disk in {hit:failure|the active node} failed.
  service-crash: The Cluster service on {hit:failure|the active node} terminated unexpectedly.
  adapter: The public network adapter in NODE1 failed.
causes:
  password:
    fix:
      - >-
        On NODE2, open Services, and then open the properties of Cluster Service. On the “Log On” tab, enter
        the current password, Heart-8eat.
      - Start the Cluster service on NODE2. For example, run `net start clussvc` on that node.
      - >-
        Enter the same password on NODE1, which would otherwise fail at its next restart. You do not need to
        restart the service on that node.
    takeaway: >-
      The Cluster service account password is stored in Active Directory and on every node. Change it with
      `cluster /changepassword` while all nodes are up. If a node is down, the command requires `/force`, and
      you must update that node manually.
    question: What does a service need in order to log on, and which of these requirements have you verified?
  service-right:
    fix:
      - >-
        On NODE2, open Local Security Policy and select “User Rights Assignment”. Add svc-cluster to the
        policy Log on as a service.
      - Start the Cluster service on NODE2. For example, run `net start clussvc` on that node.
    takeaway: >-
      User rights are assigned on each node and take effect at logon. A policy change can therefore go
      unnoticed until the Cluster service restarts.
    question: What does a service need in order to log on, and which of these requirements have you verified?
  administrator:
    fix:
      - >-
        On NODE2, open Computer Management and select “Local Users and Groups”. Add svc-cluster to the
        Administrators group.
      - Start the Cluster service on NODE2. For example, run `net start clussvc` on that node.
    takeaway: >-
      The Cluster service account must be a local administrator on every node. Account for it in any policy
      that restricts local group membership.
    question: What differs between the node that works and the node that does not?
  clock:
    fix:
      - At a command prompt on NODE2, run `w32tm /resync`.
      - Start the Cluster service on NODE2. For example, run `net start clussvc` on that node.
    takeaway: >-
      By default, Kerberos rejects a computer whose clock is more than five minutes off. When authentication
      fails on only one node, compare its clock with the domain controller.
    question: What differs between the node that works and the node that does not?
  resolver:
    fix:
      - On NODE2, open the TCP/IP properties of the Public connection and change the DNS server to 10.1.0.10.
      - Start the Cluster service on NODE2. For example, run `net start clussvc` on that node.
    takeaway: >-
      A node locates domain controllers through DNS. If you can ping the domain controller by address but
      authentication fails, check the DNS server with `ipconfig /all`.
    question: What does a service need in order to log on, and which of these requirements have you verified?
  plug:
    fix:
      - Connect NIC1 on NODE2 to a free port on LAN-SW1.
      - Start the Cluster service on NODE2. For example, run `net start clussvc` on that node.
    takeaway: >-
      Check the physical layer first. A dark link light takes seconds to spot and can explain many errors in
      the logs.
    question: Which other computers can NODE2 reach?
tempting:
  restarts-the-healthy-one: >-
    Restarting NODE1 does not fix the problem on NODE2. Because NODE1 is the only working node, the restart causes an
    outage for all users.
lessons:
  - >-
    A service logs on only when it starts, so a logon problem can stay hidden until the next restart. After
    you restart one node, wait for it to rejoin the cluster before you restart the other.
  - >-
    Do not restart the last healthy node while you troubleshoot. If that node has the same problem, neither
    node will be able to start the Cluster service.
