# The exam objectives that this product covers, paraphrased. Where Microsoft's complete list was unavailable,
# `source` identifies the material that was used instead.
objectives:
  - id: 70-293.plan-clusters
    exam: "70-293"
    source: fact M-3, with objectives as quoted in a study guide
    text:
      { en: "Plan high availability with server clusters", de: "Hochverfügbarkeit mit Serverclustern planen" }
  - id: 70-293.plan-balancing
    exam: "70-293"
    source: fact M-3, with objectives as quoted in a study guide
    text:
      {
        en: "Plan high availability with Network Load Balancing",
        de: "Hochverfügbarkeit mit Netzwerklastenausgleich planen",
      }
  - id: 70-293.recover-nodes
    exam: "70-293"
    source: fact M-3, with objectives as quoted in a study guide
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
    source: fact M-3, with objectives as quoted in a study guide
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
    source: fact M-2, with objectives as quoted by a third party
    text: { en: "Plan an upgrade to Exchange 2003", de: "Aktualisierung auf Exchange 2003 planen" }
  - id: 70-285.availability
    exam: "70-285"
    source: fact M-2, with objectives as quoted by a third party
    text: { en: "Design for high availability", de: "Hochverfügbare Lösungen entwerfen" }
  - id: 70-223.prepare-hardware
    exam: "70-223"
    source: microsoft.com/learning/en/us/exams/70-223.mspx
    text:
      {
        en: "Prepare hardware, networks, and disks for installation",
        de: "Hardware, Netzwerke und Datenträger für die Installation vorbereiten",
      }
# Exam topics that the question bank does not cover (facts M-1 to M-3). Each entry is one list item on the
# exam's readiness page.
outside:
  - exam: "70-284"
    text:
      en: "Reconnecting deleted mailboxes, using ExMerge, and restoring to a recovery server"
      de: "Erneutes Verbinden gelöschter Postfächer, Arbeiten mit ExMerge und Einsatz eines Wiederherstellungsservers"
  - exam: "70-284"
    text:
      en: "Installing hotfixes, and installing service packs on front-end servers"
      de: "Installieren von Hotfixes sowie von Service Packs auf Front-End-Servern"
  - exam: "70-284"
    text:
      en: "Active Directory replication, sites, and organizational units"
      de: "Replikation, Standorte und Organisationseinheiten in Active Directory"
  - exam: "70-284"
    text:
      en: "Choosing RAID levels and sizing storage for performance"
      de: "Auswählen von RAID-Stufen und Dimensionieren des Speichersystems nach Leistung"
  - exam: "70-284"
    text:
      en: "Server health and performance monitoring"
      de: "Überwachen von Serverzustand und Leistung"
  - exam: "70-284"
    text:
      en: "Managing the Exchange organization, including routing and public folders"
      de: "Verwalten der Exchange-Organisation, einschließlich Routing und Öffentlicher Ordner"
  - exam: "70-284"
    text:
      en: "Recipients and address lists"
      de: "Empfänger und Adresslisten"
  - exam: "70-284"
    text:
      en: "Security, including message security, mail virus scanning, and perimeter firewalls"
      de: "Sicherheit, einschließlich Nachrichtensicherheit, Virenprüfung von E-Mails und Umkreisfirewalls"
  - exam: "70-284"
    text:
      en: "Configuring forms-based authentication and access from mobile devices"
      de: "Einrichten der formularbasierten Authentifizierung und des Zugriffs mit Mobilgeräten"
  - exam: "70-284"
    text:
      en: "Installing Exchange outside a cluster, and coexistence with Exchange 5.5"
      de: "Installieren von Exchange außerhalb eines Clusters und Koexistenz mit Exchange 5.5"
  - exam: "70-285"
    text:
      en: "Coexistence with and migration from Exchange 5.5 and other mail systems"
      de: "Koexistenz mit Exchange 5.5 und anderen E-Mail-Systemen sowie die Migration von diesen Systemen"
  - exam: "70-285"
    text:
      en: "Designing the administrative model and the routing topology"
      de: "Entwerfen des Verwaltungsmodells und der Routingtopologie"
  - exam: "70-285"
    text:
      en: "Security design"
      de: "Sicherheitskonzepte"
  - exam: "70-285"
    text:
      en: "Planning snapshot backups and standby recovery servers"
      de: "Planen von Snapshotsicherungen und Standbyservern für die Wiederherstellung"
  - exam: "70-285"
    text:
      en: "Server planning outside a cluster"
      de: "Serverplanung außerhalb eines Clusters"
  - exam: "70-293"
    text:
      en: "Identifying system bottlenecks"
      de: "Ermitteln von Systemengpässen"
  - exam: "70-293"
    text:
      en: "Backup types for files, and volume shadow copies"
      de: "Sicherungsarten für Dateien sowie Volumeschattenkopien"
  - exam: "70-293"
    text:
      en: "All network infrastructure topics other than server availability, which make up most of the exam"
      de: "Alle Themen der Netzwerkinfrastruktur außer der Serververfügbarkeit (der größte Teil der Prüfung)"
  - exam: "70-223"
    text:
      en: "Behavior specific to Windows 2000 (the simulated clusters run Windows Server 2003)"
      de: "Besonderheiten von Windows 2000 (die simulierten Cluster verwenden Windows Server 2003)"
  - exam: "70-223"
    text:
      en: "Installing Windows service packs on cluster nodes"
      de: "Installieren von Windows Service Packs auf Clusterknoten"
