title: Ausfall nach der Nachtschicht
summary: >-
  In der Nacht war ein Router 30 Minuten lang ausgefallen. Ein Kollege vermutete den Fehler im Cluster und
  nahm dort mehrere Änderungen vor. Machen Sie diese Änderungen rückgängig.
briefing:
  - >-
    Situation: Am Donnerstag um 6:15 Uhr finden Sie eine Notiz Ihres Kollegen K.: „Ab drei Uhr kam außerhalb
    dieses Raums niemand mehr an seine E-Mails. Ich habe Kabel umgesteckt und unter anderem Netzwerkrollen und
    Datenträgerbesitzer geändert. Das meiste habe ich wieder rückgängig gemacht. Der Router antwortet wieder,
    also müsste alles laufen. Ich mache jetzt Feierabend.“ Die 350 Benutzer der Frühschicht können jedoch
    nicht auf ihre Postfächer zugreifen. Das Netzwerkteam erklärt: „Unser Router war von drei bis halb vier
    ausgefallen. Wenn es jetzt noch Probleme gibt, liegt es an euch.“
  - >-
    Aufgabe: Stellen Sie Postfachzugriff und Redundanz wieder her, indem Sie die verbliebenen Änderungen
    ermitteln und rückgängig machen.
  - >-
    Vorgaben: Sie müssen ohne die Hilfe Ihres Kollegen auskommen. Er schläft und ist telefonisch nicht
    erreichbar.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - label: Virtueller Exchange-Server
    value: EVS1, 10.1.0.31, Datenträger S, normalerweise auf NODE1
  - label: Netzwerkname von EVS1
    value: DNS-Registrierung erforderlich, Kerberos-Authentifizierung aktiviert
  - label: Netzwerke
    value: Public für die gesamte Kommunikation, Private nur für die interne Clusterkommunikation
objectives:
  mail:
    title: Postfachzugriff für alle Benutzer wiederherstellen
    hints:
      - >-
        Seit 3:30 Uhr ist keine Komponente ausgefallen. Suchen Sie nach Geräten, Diensten oder Gruppen, die
        abgeschaltet oder umkonfiguriert wurden.
      - >-
        Manuelle Eingriffe wie das Beenden eines Dienstes oder das Offlineschalten einer Gruppe erscheinen
        ohne vorangehenden Fehler in den Protokollen. Öffnen Sie auf beiden Knoten das Systemprotokoll. Prüfen
        Sie die Einträge zwischen 3:00 und 4:00 Uhr. Kontrollieren Sie auch die Geräte im Rack.
      - - "{twists}"
        - >-
          Machen Sie zuerst die letzte Änderung rückgängig. Stellen Sie sicher, dass alle Server und
          Speichersysteme eingeschaltet sind. In der Clusterverwaltung können Sie den Clusterdienst starten
          und Gruppen online schalten.
        - Wenn Sie eine Netzwerknamenressource ändern müssen, schalten Sie vorher die Gruppe offline.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - >-
        In der Notiz ist von mehreren Änderungen die Rede. Bisher haben Sie nur eine davon rückgängig
        gemacht.
      - >-
        Die obere Leiste zeigt, wo Redundanz fehlt. Prüfen Sie die Verkabelung und die möglichen Besitzer der
        Ressourcen. Vergleichen Sie dann die Netzwerkrollen mit den Angaben unter „Namen und Adressen“.
      - - "{twists}"
        - Machen Sie die verbliebene Änderung rückgängig.
twists:
  public-role: Ihr Kollege hatte das Netzwerk Public auf den Clientzugriff beschränkt.
  heartbeat-cable: >-
    Ihr Kollege hatte das Crossover-Kabel zwischen den NIC2-Anschlüssen der beiden Knoten abgezogen.
  node2-path: >-
    Ihr Kollege hatte das Kabel zwischen HBA1 von NODE2 und Anschluss A1 von ARRAY1 abgezogen.
  disk-owners: Ihr Kollege hatte NODE2 als möglichen Besitzer von Disk S entfernt.
  node1-feed: Ihr Kollege hatte das Stromkabel zwischen PDU-A und dem Netzteil PSU1 von NODE1 abgezogen.
  offline: Ihr Kollege hatte die Gruppe EVS1 offline geschaltet.
  no-kerberos: >-
    Ihr Kollege hatte die Kerberos-Authentifizierung für EVS1 Network Name deaktiviert. Da für den Namen ein
    Computerobjekt existiert, lässt er sich ohne Kerberos nicht online schalten.
  services-stopped: Ihr Kollege hatte den Clusterdienst auf beiden Knoten beendet.
  array-off: Ihr Kollege hatte ARRAY1 ausgeschaltet und nicht wieder eingeschaltet.
  shut-down: Ihr Kollege hatte beide Knoten heruntergefahren.
tempting:
  restarts-everything: >-
    Wenn Sie beide Knoten neu starten, ohne die nächtlichen Änderungen zu prüfen, verlieren Sie Zeit. Ein Neustart behebt weder Konfigurations- noch Verkabelungsfehler.
lessons:
  - >-
    Zu Beginn des Ausfalls lief der Cluster fehlerfrei. Eine kurze Prüfung anderer Dienste hätte gezeigt, dass
    der Router die Ursache war.
  - >-
    Nehmen Sie jeweils nur eine Änderung vor und prüfen Sie das Ergebnis. Bleibt die Änderung wirkungslos,
    machen Sie sie rückgängig. Vergessene Änderungen können den nächsten Ausfall verursachen.
  - Dokumentieren Sie für die Schichtübergabe genau, was Sie wann geändert haben.
