title: Patch a cluster with a drain
summary: Drain, update, restart and resume one node at a time while users keep working.
briefing:
  - >-
    Situation: It is 6:00 PM, and an urgent security update must be on both nodes tonight. It requires a
    restart, but 300 users are working toward a deadline on the file server FS1.
  - >-
    Concept: A drain pauses a node and moves its roles to other nodes. A paused node accepts no roles, even
    after a restart, until you resume it.
  - >-
    Task: By 10:00 PM, both nodes must have the update and be back in service. Interrupt the users as little
    as possible. For acceptance, the cluster must pass a complete validation without warnings after the last
    restart.
  - >-
    Advice: Drain, update, restart and resume one node at a time. Every move briefly interrupts the users, so
    consider which node to update first.
  - >-
    Tools: In PowerShell, use `Suspend-ClusterNode -Drain`, `Restart-Computer` and `Resume-ClusterNode`. Add
    `-Wait` to the drain, so that it reports a role that cannot move. Run `wusa` on the screen of the node
    that you are updating. `wusa /quiet` restarts the node unless you add `/norestart`. Or use Failover
    Cluster Manager on PC-ADMIN: under Nodes, select Pause, Remote Desktop and Resume.
information:
  - label: Update package
    value: C:\Updates\KB5099001.msu
objectives:
  first:
    title: Update and resume one node
    hints:
      - "`Get-ClusterGroup` shows which node owns FS1."
      - >-
        Start with the node that hosts no role. FS1 then moves only when you drain the other node, and again
        if you choose to fail it back. Par allows for both moves.
      - - Run `Suspend-ClusterNode NODE2 -Drain -Wait`.
        - On NODE2, run `wusa C:\Updates\KB5099001.msu /quiet /norestart`.
        - When the installation has finished, run `Restart-Computer NODE2 -Force`.
        - When `Get-ClusterNode` on NODE1 shows NODE2 as paused, run `Resume-ClusterNode NODE2`.
  second:
    title: Update and resume the other node
    hints:
      - Use `Get-ClusterNode` to confirm that the updated node is up.
      - >-
        Without `-Drain`, a paused node keeps its roles. When you resume it, `-Failback Immediate` returns the
        drained roles, which is optional here.
      - - If you updated NODE1 first, use NODE2 in these steps.
        - Run `Suspend-ClusterNode NODE1 -Drain -Wait`.
        - On NODE1, run `wusa C:\Updates\KB5099001.msu /quiet /norestart`.
        - When the installation has finished, run `Restart-Computer NODE1 -Force`.
        - >-
          When `Get-ClusterNode` on NODE2 shows NODE1 as paused, run `Resume-ClusterNode NODE1 -Failback
          Immediate`.
  validate:
    title: Pass validation without warnings
    hints:
      - >-
        Validation finds missing updates, pending restarts and paused nodes. To list the installed updates,
        run `Get-HotFix -ComputerName NODE1,NODE2`.
      - The tests skip disks that are in use, so FS1 keeps running.
      - Run `Test-Cluster -Node NODE1,NODE2`.
tempting:
  forgets-to-resume: A restart does not resume a node. While it is paused, FS1 cannot fail over to it.
  restarts-both-nodes: >-
    While both nodes restart, neither can host FS1. Finish one node before you start on the next.
  pauses-without-a-drain: >-
    A node that is paused without a drain keeps its roles. FS1 then moves during the shutdown, when it is too
    late to react to a failed move.
mistakes:
  restarts-both-nodes: A trainee restarts the second node before the first has rejoined.
  pauses-without-a-drain: A trainee pauses the owner of FS1 without `-Drain`, and restarts it.
  forgets-to-resume: A trainee leaves a node paused after its restart.
lessons:
  - >-
    Drain a node before you restart it. If a role cannot move, you find out while it is still running, and no
    role returns before you are ready.
  - >-
    Maintenance is finished only when every node is resumed. In production, Cluster-Aware Updating can
    automate this sequence.
  - >-
    Update the passive node first, so that FS1 must move only once. The reference solution moves it a second
    time for an optional failback.
