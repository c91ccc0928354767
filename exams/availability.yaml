# Based on the server availability objectives of exam 70-293.
id: availability
minutes: 150
pass: 0.65
attempts: { count: 2, waitHours: 24 }
saveAndReturn: true
tasks:
  - { objective: 70-293.plan-clusters, rooms: 1, performanceTasks: 1, items: 6, cases: 1 }
  - { objective: 70-293.plan-balancing, items: 4 }
  - { objective: 70-293.recover-nodes, rooms: 1, performanceTasks: 1, items: 7 }
  - { objective: 70-293.run-balancing, performanceTasks: 1, items: 5 }
  - { objective: 70-293.plan-backups, items: 4 }
text:
  en:
    title: "Server availability"
    lead: "Plan and deploy clusters, recover failed nodes, and manage load balancing. This exam has 26 questions, a case study, three performance tasks, and two labs with simulated failures."
  de:
    title: "Serververfügbarkeit"
    lead: "Sie planen und installieren Cluster, stellen Knoten wieder her und verwalten den Lastenausgleich. Die Prüfung umfasst 26 Fragen, eine Fallstudie, drei Praxisaufgaben und zwei Laboraufgaben mit simulierten Ausfällen."
