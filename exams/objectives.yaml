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
  # The Server+ topics are our own grouping. Only `supplements` ties them to an exam version.
  - id: server-plus.racks
    exam: server-plus
    source: CompTIA Server+ exam objectives
    text:
      en: "Install and power rack equipment"
      de: "Geräte ins Rack einbauen und mit Strom versorgen"
  - id: server-plus.storage
    exam: server-plus
    source: CompTIA Server+ exam objectives
    text:
      en: "Plan and maintain RAID and shared storage"
      de: "RAID und gemeinsamen Speicher planen und warten"
  - id: server-plus.availability
    exam: server-plus
    source: CompTIA Server+ exam objectives
    text:
      en: "Keep services available with clusters and load balancing"
      de: "Dienste mit Clustern und Lastenausgleich verfügbar halten"
  - id: server-plus.scripting
    exam: server-plus
    source: CompTIA Server+ exam objectives
    text:
      en: "Read and correct administration scripts"
      de: "Verwaltungsskripte lesen und korrigieren"
  - id: server-plus.backup
    exam: server-plus
    source: CompTIA Server+ exam objectives
    text:
      en: "Choose backup methods and restore data"
      de: "Sicherungsverfahren wählen und Daten wiederherstellen"
  - id: server-plus.recovery
    exam: server-plus
    source: CompTIA Server+ exam objectives
    text:
      en: "Plan disaster recovery and service levels"
      de: "Notfallwiederherstellung und Service-Level planen"
  - id: server-plus.hardware-faults
    exam: server-plus
    source: CompTIA Server+ exam objectives
    text:
      en: "Diagnose and replace failed hardware"
      de: "Defekte Hardware erkennen und austauschen"
  - id: server-plus.troubleshooting
    exam: server-plus
    source: CompTIA Server+ exam objectives
    text:
      en: "Troubleshoot networks and services methodically"
      de: "Netzwerk- und Dienststörungen systematisch beheben"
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
# The numbered objectives of current exams, paraphrased. For a new exam version, edit only this section. An
# objective without `topics` is reported as not covered, and any other as partly covered.
supplements:
  - exam: server-plus
    title: CompTIA Server+
    version: SK0-005
    outline:
      - number: "1.1"
        text: { en: "Racking and cabling", de: "Rackeinbau und Verkabelung" }
        topics: [server-plus.racks]
        missing:
          en: "Rail kits, connector and cable types, chassis types, processors, and memory"
          de: "Einbauschienen, Stecker- und Kabeltypen, Gehäusebauformen, Prozessoren und Arbeitsspeicher"
      - number: "1.2"
        text: { en: "Storage", de: "Speicher" }
        topics: [server-plus.storage]
        missing:
          en: "Drive types and interfaces, software RAID, NAS, and FCoE"
          de: "Laufwerkstypen und Schnittstellen, Software-RAID, NAS und FCoE"
      - number: "1.3"
        text: { en: "Hardware maintenance", de: "Hardwarewartung" }
        topics: [server-plus.storage, server-plus.hardware-faults]
        missing:
          en: "Out-of-band management, firmware updates, and UEFI"
          de: "Out-of-Band-Verwaltung, Firmwareupdates und UEFI"
      - number: "2.1"
        text: { en: "Installing an operating system", de: "Betriebssysteminstallation" }
      - number: "2.2"
        text: { en: "Network settings", de: "Netzwerkeinstellungen" }
        topics: [server-plus.troubleshooting]
        missing:
          en: "VLANs, DHCP, IPv6, and firewall configuration"
          de: "VLANs, DHCP, IPv6 und Firewallkonfiguration"
      - number: "2.3"
        text:
          { en: "Roles, storage management and monitoring", de: "Rollen, Speicherverwaltung und Überwachung" }
        topics: [server-plus.storage]
        missing:
          en: "Server roles, quotas, performance monitoring, and data migration"
          de: "Serverrollen, Kontingente, Leistungsüberwachung und Datenmigration"
      - number: "2.4"
        text: { en: "High availability", de: "Hochverfügbarkeit" }
        topics: [server-plus.availability]
        missing:
          en: "Hardware load balancers, scheduling methods, and link aggregation"
          de: "Hardware-Load-Balancer, Verteilungsverfahren und Link Aggregation"
      - number: "2.5"
        text: { en: "Virtualization", de: "Virtualisierung" }
      - number: "2.6"
        text: { en: "Scripting", de: "Skripterstellung" }
        topics: [server-plus.scripting]
        missing:
          en: "Bash, batch files, and VBScript"
          de: "Bash, Batchdateien und VBScript"
      - number: "2.7"
        text: { en: "Asset management and documentation", de: "Inventar und Dokumentation" }
        topics: [server-plus.recovery]
        missing:
          en: "Inventories, asset life cycles, document management, and business impact analysis"
          de: "Inventarisierung, Lebenszyklus von Geräten, Dokumentenverwaltung und Business-Impact-Analyse"
      - number: "2.8"
        text: { en: "Licensing", de: "Lizenzierung" }
      - number: "3.1"
        text: { en: "Data security", de: "Datensicherheit" }
      - number: "3.2"
        text: { en: "Physical security", de: "Physische Sicherheit" }
      - number: "3.3"
        text: { en: "Accounts and permissions", de: "Konten und Berechtigungen" }
      - number: "3.4"
        text: { en: "Threats to data", de: "Bedrohungen für Daten" }
      - number: "3.5"
        text: { en: "Server hardening", de: "Serverhärtung" }
      - number: "3.6"
        text: { en: "Decommissioning a server", de: "Außerbetriebnahme von Servern" }
      - number: "3.7"
        text: { en: "Backup and restore", de: "Sicherung und Wiederherstellung" }
        topics: [server-plus.backup]
        missing:
          en: "Synthetic full backups, snapshots, and media types and rotation"
          de: "Synthetische Vollsicherungen, Snapshots, Medientypen und Medienrotation"
      - number: "3.8"
        text: { en: "Disaster recovery", de: "Notfallwiederherstellung" }
        topics: [server-plus.recovery]
        missing:
          en: "Cloud recovery sites and bidirectional replication"
          de: "Ausweichstandorte in der Cloud und bidirektionale Replikation"
      - number: "4.1"
        text: { en: "Troubleshooting method", de: "Methodik der Problembehandlung" }
        topics: [server-plus.troubleshooting]
        missing:
          en: "The exact steps of CompTIA’s own method"
          de: "Die genauen Schritte der Methode von CompTIA"
      - number: "4.2"
        text: { en: "Hardware faults", de: "Hardwarefehler" }
        topics: [server-plus.hardware-faults, server-plus.racks]
        missing:
          en: "Memory, processor, fan, and POST errors"
          de: "Fehler bei Arbeitsspeicher, Prozessoren, Lüftern und POST"
      - number: "4.3"
        text: { en: "Storage faults", de: "Speicherfehler" }
        topics: [server-plus.hardware-faults, server-plus.storage]
        missing:
          en: "Boot failures, partition errors, and mount commands"
          de: "Startfehler, Partitionsfehler und Mount-Befehle"
      - number: "4.4"
        text: { en: "Software faults", de: "Softwarefehler" }
        topics: [server-plus.troubleshooting]
        missing:
          en: "Failed updates, drivers, recovery modes, configuration management, and Linux"
          de: "Fehlgeschlagene Updates, Treiber, Wiederherstellungsmodi, Konfigurationsverwaltung und Linux"
      - number: "4.5"
        text: { en: "Network faults", de: "Netzwerkfehler" }
        topics: [server-plus.troubleshooting]
        missing:
          en: "DHCP, VLANs, IPv6, routing tables, and Linux tools"
          de: "DHCP, VLANs, IPv6, Routingtabellen und Linux-Werkzeuge"
      - number: "4.6"
        text: { en: "Security faults", de: "Sicherheitsprobleme" }
