# Based on the clustering objectives of exam 70-284.
id: exchange-clusters
minutes: 150
pass: 0.65
attempts: { count: 2, waitHours: 24 }
saveAndReturn: true
tasks:
  - { objective: 70-284.run-clusters, rooms: 1, performanceTasks: 1, items: 9 }
  - { objective: 70-284.prepare-clusters, rooms: 1, performanceTasks: 1, items: 7 }
  - { objective: 70-284.storage, items: 5 }
  - { objective: 70-284.protocols, performanceTasks: 1, items: 5 }
  - { objective: 70-284.directory, items: 4 }
text:
  en:
    title: "Exchange clustering"
    lead: "Install, manage, and troubleshoot Exchange Server 2003 clusters. This exam has 30 questions, three performance tasks, and two labs."
  de:
    title: "Exchange im Cluster"
    lead: "Sie installieren und verwalten Exchange Server 2003 im Cluster und beheben Störungen. Die Prüfung umfasst 30 Fragen, drei Praxisaufgaben und zwei Laboraufgaben."
