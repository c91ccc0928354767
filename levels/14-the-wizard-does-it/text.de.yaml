title: Assistent für Clusteranwendungen
summary: >-
  Erstellen Sie mit dem Assistenten für Clusteranwendungen einen virtuellen Server in einem
  Einzelknotencluster. Fügen Sie dann einen zweiten Knoten hinzu.
briefing:
  - >-
    Situation: Es ist Donnerstag, 13:00 Uhr. NODE1 wurde zum Testen von Exchange als Einzelknotencluster mit
    lokalem Quorum eingerichtet. Nun soll der Cluster mit 200 Benutzern in den Produktivbetrieb gehen. NODE2
    ist verkabelt und läuft, gehört aber noch nicht zum Cluster.
  - >-
    Aufgabe: Erstellen Sie in der Clusterverwaltung einen virtuellen Exchange-Server in der Gruppe, die Disk S
    enthält. Verwenden Sie dazu den Assistenten für Clusteranwendungen. Sobald die Postfächer verfügbar sind,
    fügen Sie NODE2 hinzu und bereiten Sie ihn für das Failover vor.
  - >-
    Hinweise: Schließen Sie die Arbeiten an NODE2 innerhalb von zwei Stunden nach der ersten Benutzeranmeldung
    ab. Bald darauf fällt der aktive Knoten aus.
  - >-
    Tools: Sie benötigen die Clusterverwaltung und Exchange-Setup.
plan:
  - { label: Cluster, value: "MAILCLUS, {plan:MAILCLUS.address}, Knoten NODE1; Dienstkontokennwort {plan:svc-cluster.password}" }
  - { label: Virtueller Server, value: "EVS1, {plan:EVS1.address}, Maske 255.255.0.0, Netzwerk Public" }
  - { label: Ressourcengruppe, value: "Disk Group 2 (enthält Disk S), neuer Name EVS1" }
  - { label: Exchange-Gruppen, value: "First Administrative Group, First Routing Group" }
  - { label: Datenverzeichnis, value: "{plan:EVS1.folder}" }
  - { label: Weitere Gruppen, value: "Cluster Group (Disk Q; MSDTC auf Disk X), Disk Group 1 (leer)" }
  - { label: Quorumressource, value: "Local Quorum (aktuell), Disk Q: (geplant)" }
  - { label: Zweiter Knoten, value: "NODE2, Exchange-Pfad {plan:programFiles.path}" }
objectives:
  mail:
    title: EVS1 erstellen und online schalten
    steps:
      name: IP-Adresse und Netzwerknamen online schalten
      attendant: Systemaufsicht online schalten
      store: Informationsspeicher online schalten
    hints:
      - >-
        Der virtuelle Server benötigt eine IP-Adresse, einen Netzwerknamen, einen Datenträger und die
        Systemaufsicht. Welche dieser Ressourcen lässt sich erst erstellen, wenn andere bereits online sind?
      - >-
        Wählen Sie „Datei“ > „Anwendung konfigurieren“ und erstellen Sie einen virtuellen Server in der
        Gruppe, die Disk S enthält. Geben Sie an, dass Sie die Anwendungsressource später erstellen möchten.
        Die neuen Ressourcen sind zunächst offline.
      - - >-
          Wählen Sie im Assistenten Disk Group 2 aus und benennen Sie die Gruppe in EVS1 um. Geben Sie den
          Netzwerknamen EVS1 und die IP-Adresse 10.1.0.31 ein. Erstellen Sie noch keine Anwendungsressource.
        - Schalten Sie die Gruppe EVS1 online.
        - >-
          Starten Sie den Assistenten erneut für den vorhandenen virtuellen Server EVS1 oder wählen Sie „Neu“
          > „Ressource“. Erstellen Sie eine Ressource vom Typ Microsoft Exchange-Systemaufsicht.
        - >-
          Fügen Sie den Netzwerknamen und Disk S als Abhängigkeiten hinzu. Wählen Sie First Administrative
          Group und First Routing Group aus. Geben Sie S:\Exchsrvr als Datenverzeichnis an.
        - Schalten Sie die Gruppe erneut online, um die Exchange-Ressourcen zu starten.
  two:
    title: NODE2 zum Cluster hinzufügen
    hints:
      - >-
        Der Assistent zeigt an, warum NODE2 nicht hinzugefügt werden kann. Prüfen Sie, wo das Quorum
        gespeichert ist und ob ein zweiter Knoten darauf zugreifen könnte.
      - >-
        Ein lokales Quorum unterstützt nur einen Knoten. Ein Datenträger, von dem keine andere Ressource
        abhängt, ist bereits online und eignet sich als Quorum.
      - - Wählen Sie in den Clustereigenschaften auf der Registerkarte „Quorum“ die Ressource Disk Q aus.
        - >-
          Wählen Sie „Datei“ > „Verbindung öffnen“ > „Dem Cluster Knoten hinzufügen“ und geben Sie NODE2 an.
          Das Kennwort finden Sie unter „Namen und Adressen“.
  grown:
    title: NODE2 für das Failover vorbereiten
    hints:
      - NODE2 gehört jetzt zum Cluster. Was fehlt noch, damit die Systemaufsicht dort starten kann?
      - >-
        In der oberen Leiste wird weiterhin „Gefährdet“ angezeigt. Auf allen möglichen Besitzern des
        virtuellen Servers muss dieselbe Software installiert sein.
      - >-
        Installieren Sie Exchange auf NODE2 unter demselben Pfad wie auf NODE1. Warten Sie, bis Setup
        abgeschlossen ist.
  survive:
    title: Serverausfall überstehen ({hit:node-lost|aktiver Knoten})
    hints:
      - >-
        Wenn in der oberen Leiste kein Risiko angezeigt wird, müssen Sie nicht eingreifen. Warten Sie, bis der
        Knoten ausfällt.
      - >-
        Öffnen Sie die Clusterverwaltung auf dem verbleibenden Knoten und beobachten Sie das Failover von
        EVS1.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - >-
          Falls EVS1 auf NODE2 nicht startet, prüfen Sie, ob Setup dort abgeschlossen ist. Außerdem müssen
          beide Knoten mögliche Besitzer aller EVS1-Ressourcen sein.
lessons:
  - >-
    Der Assistent für Clusteranwendungen erstellt die IP-Adresse und den Netzwerknamen, schaltet sie aber
    nicht online. Schalten Sie den Netzwerknamen online, bevor Sie die Systemaufsicht erstellen.
  - >-
    Ein Einzelknotencluster kann ausgefallene Ressourcen neu starten, bietet aber kein Failover. Solange der
    Cluster ein lokales Quorum verwendet, können Sie keinen Knoten hinzufügen.
  - >-
    Ein neuer Knoten wird automatisch möglicher Besitzer jeder Ressource, die auf allen bisherigen Knoten
    laufen darf. Die Anwendung müssen Sie dort jedoch selbst installieren.
