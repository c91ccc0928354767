title: Diagnose an intermittent fault
summary: >-
  A fault occurs every few minutes and then clears. Rule out unrelated warnings and identify the failing
  component.
briefing:
  - >-
    Situation: It is 10:00 AM on Wednesday, and the electricians have just left the server room. “We might
    have bumped into something,” one of them said, “but it all seems to work.” Your colleague Tom suggests
    restarting both nodes, one at a time.
  - >-
    Task: Watch for intermittent faults. Identify the failing component, and call a technician to repair it.
    After the repair, the cluster must survive a server failure. If the incident is still open at 10:45 AM,
    Tom will move EVS1 to the other node, which interrupts all users.
  - >-
    Advice: Before you call a technician, wait for the fault to recur so that you can confirm the cause. Each
    technician visit takes 20 minutes.
information:
  - label: Free outlets
    value: PDU-A, OUT4 to OUT8
  - label: On-site support
    value: Select “Call” > “Technician” above the pager
  - label: Domain controller and DNS
    value: DC1, 10.1.0.10
objectives:
  cause:
    title: Fix the intermittent fault
    hints:
      - >-
        Ignore events that occur only once. Which events appear repeatedly in the System log on each node?
      - >-
        Events 1123 and 1122 identify the affected network. If a link light turns off when the fault occurs,
        move the corresponding cable to a free switch port. If the fault recurs on the new port, the adapter
        is defective. If all link lights stay on, the network is dropping frames.
      - - "{fixes}"
        - Let the simulation run, and watch the System log to see whether the fault recurs.
  survive:
    title: Survive a server failure
    hints:
      - If both nodes are up, no further action is required. Wait for the failure.
      - Check for changes left over from troubleshooting, such as a paused node or an unplugged cable.
      - - Undo any leftover changes, and bring EVS1 online if necessary.
twists:
  active-adapter: The public network adapter in NODE1 lost its link every few minutes.
  passive-adapter: The public network adapter in NODE2 lost its link every few minutes.
  private-frames: >-
    Every few minutes, the private network dropped all frames even though the links stayed up.
  public-frames: >-
    Every few minutes, the public network dropped all frames between the nodes even though the links stayed
    up.
  noise-path: One of the two storage paths was unavailable for 20 seconds. No action was required.
  noise-dns: The DNS service was restarted. No action was required.
  noise-router: The router was unavailable for 15 seconds. No action was required.
  failure-power: "{hit:failure|The active node} lost power because both power cables were unplugged."
  failure-hang: Windows stopped responding on {hit:failure|the active node}.
causes:
  active-adapter:
    fix:
      - >-
        Select “Call” > “Technician”, and then select “A network adapter, HBA or port has failed”. Specify
        NIC1 on NODE1. The repair takes 20 minutes.
      - Do not move EVS1 to NODE1 until the repair is complete.
    takeaway: If a link keeps dropping on more than one switch port, the network adapter is the likely cause.
    question: Which events repeat, and what do the link lights show at those times?
  passive-adapter:
    fix:
      - >-
        Select “Call” > “Technician”, and then select “A network adapter, HBA or port has failed”. Specify
        NIC1 on NODE2. The repair takes 20 minutes.
      - Do not move EVS1 to NODE2 until the repair is complete.
    takeaway: If a link keeps dropping on more than one switch port, the network adapter is the likely cause.
    question: Which events repeat, and what do the link lights show at those times?
  private-frames:
    fix:
      - >-
        Select “Call” > “Technician”, and then select “A network link between the nodes is down”. Specify the
        Private network. The repair takes 20 minutes.
    takeaway: >-
      If heartbeats are lost while every link stays up, suspect the network between the nodes rather than an
      adapter.
    question: Which events repeat, and what do the link lights show at those times?
  public-frames:
    fix:
      - >-
        Select “Call” > “Technician”, and then select “A network link between the nodes is down”. Specify the
        Public network. The repair takes 20 minutes.
    takeaway: >-
      If heartbeats are lost while every link stays up, suspect the network between the nodes rather than an
      adapter.
    question: Which events repeat, and what do the link lights show at those times?
tickets:
  active-adapter:
    from: Petra Lang, Accounting
    says: Outlook just lost its connection again.
  passive-adapter:
    from: Tom, your colleague
    says: >-
      My Remote Desktop connection to one of the nodes keeps dropping. Email is fine, though.
  private-frames:
    from: Tom, your colleague
    says: >-
      I just saw a burst of warnings in the System log. Everything looks fine again now.
  public-frames:
    from: Tom, your colleague
    says: >-
      I just saw a burst of warnings in the System log. Everything looks fine again now.
  noise-path:
    from: Storage team
    says: Just so you know, the array reported a port error, but it has already cleared.
  noise-dns:
    from: Network team
    says: In case anyone asks, we just restarted DNS. It was down for four seconds.
  noise-router:
    from: Jan Peters, Sales
    says: I briefly lost access to everything, even the internet. Was that your mail server?
  failure-power:
    from: Ines Wolff, Executive Office
    says: Outlook says it's trying to connect.
  failure-hang:
    from: Ines Wolff, Executive Office
    says: Outlook is frozen, and I'm not getting an error message.
tempting:
  restarts-both-nodes: >-
    Restarting the nodes one at a time causes unnecessary failovers without fixing the problem. The fault
    recurs a few minutes later.
lessons:
  - >-
    You can ignore a single event 1123 that is followed by event 1122. If these events recur every few
    minutes, a network component is failing.
  - >-
    A successful test does not rule out an intermittent fault. To find recurring errors, review the event log
    over a longer period.
