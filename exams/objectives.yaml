# The exam objectives that this product covers, paraphrased. Where Microsoft's complete list was unavailable,
# `source` identifies the material that was used instead.
objectives:
  - id: 70-293.plan-clusters
    exam: "70-293"
    source: flylib.com/books/en/3.22.1.67
    text:
      { en: "Plan high availability with server clusters", de: "Hochverfügbarkeit mit Serverclustern planen" }
  - id: 70-293.plan-balancing
    exam: "70-293"
    source: flylib.com/books/en/3.22.1.67
    text:
      {
        en: "Plan high availability with Network Load Balancing",
        de: "Hochverfügbarkeit mit Netzwerklastenausgleich planen",
      }
  - id: 70-293.recover-nodes
    exam: "70-293"
    source: flylib.com/books/en/3.22.1.67
    text:
      {
        en: "Deploy clusters and recover failed nodes",
        de: "Cluster einrichten und ausgefallene Knoten wiederherstellen",
      }
  - id: 70-284.run-clusters
    exam: "70-284"
    source: fact M-1, partly from general knowledge
    text:
      {
        en: "Manage and troubleshoot Exchange clusters",
        de: "Exchange-Cluster verwalten und Störungen beheben",
      }
  - id: 70-284.prepare-clusters
    exam: "70-284"
    source: fact M-1, partly from general knowledge
    text:
      { en: "Prepare a cluster and install Exchange", de: "Cluster vorbereiten und Exchange installieren" }
  - id: 70-223.cluster-service
    exam: "70-223"
    source: microsoft.com/learning/en/us/exams/70-223.mspx
    text: { en: "Manage the Cluster service", de: "Clusterdienst verwalten" }
  - id: 70-293.run-balancing
    exam: "70-293"
    source: flylib.com/books/en/3.22.1.67
    text:
      {
        en: "Monitor and manage Network Load Balancing",
        de: "Netzwerklastenausgleich überwachen und verwalten",
      }
  - id: 70-293.plan-backups
    exam: "70-293"
    source: fact M-3, partly from general knowledge
    text: { en: "Plan backups and recover servers", de: "Sicherungen planen und Server wiederherstellen" }
  - id: 70-284.storage
    exam: "70-284"
    source: fact M-1, partly from general knowledge
    text: { en: "Manage databases and storage", de: "Datenbanken und Datenträger verwalten" }
  - id: 70-284.protocols
    exam: "70-284"
    source: fact M-1, partly from general knowledge
    text: { en: "Manage protocols and front-end servers", de: "Protokolle und Front-End-Server verwalten" }
  - id: 70-284.directory
    exam: "70-284"
    source: fact M-1, partly from general knowledge
    text:
      {
        en: "Manage network names, accounts, and Active Directory",
        de: "Netzwerknamen, Konten und Active Directory verwalten",
      }
  - id: 70-285.upgrade
    exam: "70-285"
    source: careercert.info/ms-70-285
    text: { en: "Plan an upgrade to Exchange 2003", de: "Aktualisierung auf Exchange 2003 planen" }
  - id: 70-285.availability
    exam: "70-285"
    source: careercert.info/ms-70-285
    text: { en: "Design for high availability", de: "Hochverfügbare Lösungen entwerfen" }
  - id: 70-223.prepare-hardware
    exam: "70-223"
    source: microsoft.com/learning/en/us/exams/70-223.mspx
    text:
      {
        en: "Prepare hardware, networks, and disks for installation",
        de: "Hardware, Netzwerke und Datenträger für die Installation vorbereiten",
      }
# Exam topics that the question bank does not cover.
outside:
  - exam: "70-284"
    text:
      en: "Recipients and address lists, routing, message security, Exchange 5.5, and individual mailbox recovery"
      de: "Empfänger und Adresslisten, Routing, Nachrichtensicherheit, Exchange 5.5, Wiederherstellen einzelner Postfächer"
  - exam: "70-285"
    text:
      en: "Routing, administration, and security design, as well as migration from Exchange 5.5 and other mail systems"
      de: "Migration von Exchange 5.5 und anderen E-Mail-Systemen sowie Planung von Routing, Verwaltung und Sicherheit"
  - exam: "70-293"
    text:
      en: "Bottleneck analysis, backup types, shadow copies, and all topics outside server availability"
      de: "Engpassanalyse, Sicherungsarten, Schattenkopien und alle Themen außerhalb der Serververfügbarkeit"
  - exam: "70-223"
    text:
      en: "Behavior specific to Windows 2000 (the simulated clusters run Windows Server 2003)"
      de: "Besonderheiten von Windows 2000 (die simulierten Cluster verwenden Windows Server 2003)"
