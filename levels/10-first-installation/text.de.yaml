title: Cluster von Grund auf installieren
summary: >-
  Installieren Sie auf zwei neuen Servern die passende Windows-Edition und erstellen Sie einen Cluster, ohne
  die gemeinsamen Datenträger zu beschädigen.
briefing:
  - >-
    Situation: Es ist Montag, 8:30 Uhr. Zwei Server sind eingebaut und verkabelt, haben aber kein
    Betriebssystem. NODE2 war zuvor zwei Jahre eingelagert. Ihnen stehen CDs mit vier Editionen von Windows
    Server 2003 zur Verfügung. Das Speichersystem ist ausgeschaltet.
  - >-
    Aufgabe: Stellen Sie bis 17:30 Uhr Postfächer für 150 Benutzer auf einem Cluster mit zwei Knoten und einer
    geeigneten Windows-Edition bereit, wie unter „Namen und Adressen“ vorgegeben. Der fertige Cluster muss
    einen Knotenausfall ohne Eingriff überstehen. Stellen Sie danach die Redundanz wieder her.
  - >-
    Hinweise: Greifen zwei Server ohne Clusterdienst auf denselben Datenträger zu, kann einer die Daten des
    anderen überschreiben. Konfigurieren Sie zuerst die Netzwerke. Richten Sie dann die Datenträger ein,
    während nur ein Server läuft. Erstellen Sie den Cluster, bevor Sie den zweiten Server wieder einschalten.
  - >-
    Hinweis: Sie benötigen Windows-Setup, die Netzwerkverbindungen, die Eingabeaufforderung, „System“ in der
    Systemsteuerung, die Datenträgerverwaltung, Active Directory-Benutzer und -Computer, die
    Clusterverwaltung, „Software“ in der Systemsteuerung sowie Exchange-Setup.
information:
  - label: Windows
    value: Computernamen NODE1 und NODE2, Arbeitsgruppe WORKGROUP, Edition nach Wahl
  - label: Domäne
    value: corp.example, Domänencontroller und DNS-Server 10.1.0.10
  - label: Netzwerkadapter
    value: NIC1 für das öffentliche Netzwerk, NIC2 für das private Netzwerk
objectives:
  cluster:
    title: Cluster mit zwei Knoten erstellen
    steps:
      windows: Geeignete Windows-Edition auf beiden Servern installieren
      addresses: IP-Adressen beider Knoten festlegen
      domain: Knoten in die Domäne aufnehmen
      disks: Gemeinsame Datenträger formatieren
      account: Clusterdienstkonto erstellen
      first-node: Cluster auf dem ersten Knoten erstellen
      second-node: Zweiten Knoten hinzufügen
    hints:
      - >-
        Nicht jede Windows-Edition enthält den Clusterdienst. Auf beiden Knoten muss dieselbe Edition
        installiert sein.
      - >-
        Lassen Sie das Speichersystem ausgeschaltet, während Sie Windows installieren, die IP-Adressen
        konfigurieren und beide Server in die Domäne aufnehmen. Fahren Sie dann NODE2 herunter und schalten
        Sie das Speichersystem ein.
      - - Schalten Sie beide Server ein und installieren Sie jeweils die Enterprise Edition.
        - Konfigurieren Sie auf beiden Servern unter „Netzwerkverbindungen“ die IP-Adressen.
        - >-
          Synchronisieren Sie auf NODE2 die Uhrzeit mit dem Befehl `net time \\DC1 /set`. Andernfalls schlägt
          der Domänenbeitritt fehl.
        - >-
          Nehmen Sie beide Server über „Systemsteuerung“ > „System“ > „Computername“ > „Ändern“ in die Domäne
          corp.example auf.
        - Starten Sie NODE1 neu und fahren Sie NODE2 herunter. Schalten Sie dann ARRAY1 ein.
        - >-
          Initialisieren Sie auf NODE1 beide gemeinsamen Datenträger und formatieren Sie sie als Laufwerke Q
          und S.
        - Erstellen Sie das Konto svc-cluster und anschließend den Cluster.
        - Schalten Sie NODE2 ein und fügen Sie ihn dem Cluster hinzu.
  exchange:
    title: Exchange auf beiden Knoten installieren
    steps:
      msdtc: MSDTC in der Cluster Group online schalten
      setup: Exchange-Setup auf beiden Knoten ausführen
    hints:
      - Nach einer Neuinstallation von Windows fehlen die Komponenten, die Exchange voraussetzt.
      - >-
        Fügen Sie auf beiden Knoten die erforderlichen Windows-Komponenten hinzu. Erstellen Sie dann in der
        Cluster Group eine Ressource vom Typ Distributed Transaction Coordinator.
      - - >-
          Öffnen Sie auf beiden Knoten „Software“ und installieren Sie alle fünf aufgeführten
          Windows-Komponenten.
        - >-
          Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf Cluster Group und wählen Sie
          „Neu“ > „Ressource“.
        - >-
          Erstellen Sie die Ressource MSDTC vom Typ Distributed Transaction Coordinator. Behalten Sie beide
          Knoten als mögliche Besitzer bei. Fügen Sie Cluster Name und Disk Q als Abhängigkeiten hinzu.
        - Schalten Sie die Ressource MSDTC online.
        - Installieren Sie Exchange zuerst auf NODE1 und anschließend auf NODE2.
  mail:
    title: EVS1 erstellen und online schalten
    steps:
      name: IP-Adresse und Netzwerknamen online schalten
      attendant: Systemaufsicht online schalten
      store: Informationsspeicher online schalten
    hints:
      - >-
        Ein virtueller Exchange-Server ist eine Clustergruppe. Die Abhängigkeiten bestimmen, in welcher
        Reihenfolge Sie die Ressourcen erstellen müssen.
      - >-
        Erstellen Sie die Gruppe EVS1 mit einer IP-Adresse und einem Netzwerknamen. Verschieben Sie Disk S in
        die neue Gruppe. Schalten Sie EVS1 online. Erstellen Sie dann die Systemaufsicht und legen Sie den
        Netzwerknamen und den Datenträger als Abhängigkeiten fest.
      - - Wählen Sie in der Clusterverwaltung „Datei“ > „Neu“ > „Gruppe“ und nennen Sie die Gruppe EVS1.
        - >-
          Wählen Sie „Neu“ > „Ressource“. Geben Sie den Namen EVS1 IP Address und den Typ IP-Adresse an. Fügen
          Sie keine Abhängigkeiten hinzu. Verwenden Sie die Adresse 10.1.0.31, die Subnetzmaske 255.255.0.0
          und das Netzwerk, mit dem NIC1 verbunden ist.
        - >-
          Erstellen Sie die Ressource EVS1 Network Name vom Typ Netzwerkname. Fügen Sie die IP-Adresse als
          Abhängigkeit hinzu und geben Sie EVS1 als Netzwerknamen ein.
        - >-
          Klicken Sie mit der rechten Maustaste auf Disk S und wählen Sie „Gruppe wechseln“ > EVS1. Beide
          Gruppen müssen sich auf demselben Knoten befinden.
        - Schalten Sie die Gruppe EVS1 online.
        - Erstellen Sie die Ressource EVS1 System Attendant vom Typ Microsoft Exchange-Systemaufsicht.
        - >-
          Fügen Sie den Netzwerknamen und Disk S als Abhängigkeiten hinzu. Wählen Sie First Administrative
          Group und First Routing Group aus. Geben Sie S:\Exchsrvr als Datenverzeichnis an.
        - Schalten Sie die Gruppe erneut online, um die Exchange-Ressourcen zu starten.
  survive:
    title: Stillstand eines Knotens überstehen
    hints:
      - Die LEDs eines Servers leuchten auch dann, wenn Windows nicht mehr reagiert.
      - >-
        Öffnen Sie die Clusterverwaltung auf dem verbleibenden Knoten und beobachten Sie das Failover von
        EVS1.
      - - Wenn EVS1 auf beiden Knoten ausgeführt werden kann, erfolgt das Failover automatisch.
        - >-
          Falls EVS1 nicht startet, ermitteln Sie die ausgefallene Ressource und beheben Sie den Fehler.
          Schalten Sie die Gruppe dann online.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - Wenn ein Server nicht mehr reagiert, bleibt ein kurzer Druck auf den Netzschalter wirkungslos.
      - >-
        Um das Ausschalten eines Servers zu erzwingen, halten Sie den Netzschalter vier Sekunden lang
        gedrückt.
      - - >-
          Halten Sie im Serverraum den Netzschalter gedrückt, bis sich {hit:server-hangs|der betroffene
          Knoten} ausschaltet. Schalten Sie den Server dann wieder ein.
        - Warten Sie, bis Windows gestartet ist. Der Knoten tritt dem Cluster automatisch wieder bei.
lessons:
  - >-
    Die Windows-Edition legen Sie zu Beginn der Installation fest. Wenn Sie die falsche Edition auswählen,
    müssen Sie Windows neu installieren.
  - >-
    Solange der Clusterdienst einen gemeinsamen Datenträger nicht verwaltet, darf nur ein Server darauf
    zugreifen. Bereiten Sie die Datenträger auf einem Server vor, erstellen Sie den Cluster, und fügen Sie
    dann den zweiten Knoten hinzu.
  - >-
    Die Kerberos-Authentifizierung schlägt fehl, wenn die Uhrzeit eines Computers um mehr als fünf Minuten von
    der des Domänencontrollers abweicht.
