title: Clusterhardware auswählen
summary: >-
  Wählen Sie einen zweiten Server, ein Speichersystem und Steckkarten aus. Bauen Sie daraus einen Cluster mit
  gemeinsamem SCSI-Bus auf.
briefing:
  - >-
    Situation: Es ist Freitag, 8:00 Uhr. Das Budget für einen kleinen Cluster ist genehmigt. NODE1 ist bereits
    eingebaut und hat einen Netzwerkadapter sowie drei freie Steckplätze. Das Teileregal enthält mehr Server,
    Speichersysteme und Karten, als Sie benötigen.
  - >-
    Aufgabe: Bauen Sie bis 17:00 Uhr gemäß „Namen und Adressen“ einen Exchange-Cluster mit zwei Knoten für 200
    Benutzer auf. Für das Speichersystem kommt ein paralleler SCSI-Bus mit je einem Server an den Enden oder
    iSCSI über den vorhandenen Switch infrage. Der fertige Cluster muss einen Stromausfall an einem Knoten
    ohne Eingriff überstehen. Stellen Sie danach die Redundanz wieder her.
  - >-
    Hinweise: Verwenden Sie nur Teile, die sich für einen Cluster eignen. Im Teileregal sehen Sie die
    Windows-Edition der Server und ob ein Teil für Cluster zertifiziert ist. Statten Sie beide Knoten
    identisch aus. Alle Komponenten befinden sich im Auslieferungszustand.
  - >-
    Hinweis: Sie benötigen die Netzwerkverbindungen, die Datenträgerverwaltung, Active Directory-Benutzer und
    -Computer, die Clusterverwaltung, „System“ in der Systemsteuerung sowie Exchange-Setup.
information:
  - label: Einbauplätze (Vorschlag)
    value: NODE2 unter NODE1; Speichersystem unter dem Domänencontroller
  - label: Karten pro Server (Vorschlag)
    value: Netzwerkkarte in Steckplatz 1, SCSI-Controller in Steckplatz 2
  - label: SCSI-Bus (Vorschlag)
    value: NODE1 (ID 7) und NODE2 (ID 6) an den Enden, dazwischen das Speichersystem
  - label: Alternative mit iSCSI (Vorschlag)
    value: >-
      Netzwerkkarte statt SCSI-Controller in Steckplatz 2; Adressen 192.168.130.1 und 192.168.130.2;
      Zielportal 192.168.130.101
  - label: Domäne
    value: corp.example, Domänencontroller und DNS-Server 10.1.0.10
objectives:
  cluster:
    title: Cluster mit zwei Knoten erstellen
    steps:
      server: Zweiten Server mit einer clusterfähigen Windows-Edition einbauen
      power: Knoten und Speichersystem an beide Stromkreise anschließen
      networks: Knoten mit beiden Netzwerken verbinden
      first-addresses: IP-Adressen des ersten Knotens festlegen
      disks: Gemeinsame Datenträger formatieren
      account: Clusterdienstkonto erstellen
      first-node: Cluster auf dem ersten Knoten erstellen
      addresses: IP-Adressen des zweiten Knotens festlegen
      domain: Knoten in die Domäne aufnehmen
      second-node: Zweiten Knoten hinzufügen
    hints:
      - >-
        Öffnen Sie zuerst das Teileregal. Jeder Knoten benötigt zwei Netzwerkadapter und einen Controller für
        den gemeinsamen Bus.
      - >-
        Wählen Sie einen Server mit der Enterprise Edition, denn die Standard Edition enthält keinen
        Clusterdienst. Bauen Sie in beide Server die gleichen Karten ein. Jedes Gerät am Bus benötigt eine
        eindeutige SCSI-ID. Terminieren Sie den Bus nur an den beiden Enden.
      - - >-
          Wählen Sie „Teileregal“. Bauen Sie den Server mit drei Steckplätzen als NODE2 ein. Bauen Sie dann
          das für Cluster zertifizierte SCSI-Speichersystem als ARRAY1 ein.
        - >-
          Stellen Sie sicher, dass beide Knoten ausgeschaltet sind. Bauen Sie dann jeweils eine Netzwerkkarte
          (Steckplatz 1) und einen SCSI-Controller (Steckplatz 2) ein.
        - >-
          Legen Sie unter „Verkabelungsliste“ > „Einstellungen“ für NODE2 die SCSI-ID 6 fest und deaktivieren
          Sie die Terminierung von ARRAY1.
        - >-
          Schließen Sie die Knoten und das Speichersystem an beide Stromkreise an. Verbinden Sie die
          NIC1-Anschlüsse mit dem Switch und die NIC2-Anschlüsse miteinander.
        - >-
          Verbinden Sie bei beiden Knoten SCSI1 mit ARRAY1. Verwenden Sie für NODE1 den Anschluss A0 und für
          NODE2 den Anschluss B0.
        - >-
          Schalten Sie ARRAY1 und NODE1 ein und konfigurieren Sie die IP-Adressen von NODE1. Initialisieren
          Sie die gemeinsamen Datenträger und formatieren Sie sie als Laufwerke Q und S.
        - Erstellen Sie das Konto svc-cluster und anschließend den Cluster.
        - Schalten Sie NODE2 ein und konfigurieren Sie seine IP-Adressen.
        - >-
          Wählen Sie auf NODE2 „Systemsteuerung“ > „System“ > „Computername“ > „Ändern“ und nehmen Sie den
          Server in die Domäne corp.example auf.
        - Starten Sie NODE2 neu und fügen Sie ihn dann dem Cluster hinzu.
  exchange:
    title: Exchange auf beiden Knoten installieren
    steps:
      msdtc: MSDTC in der Cluster Group online schalten
      setup: Exchange-Setup auf beiden Knoten ausführen
    hints:
      - Welcher Windows-Dienst muss als Clusterressource laufen, damit Sie Exchange installieren können?
      - >-
        Erstellen Sie in der Cluster Group eine Ressource vom Typ Distributed Transaction Coordinator.
        Installieren Sie Exchange dann nacheinander auf beiden Knoten.
      - - >-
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
          und das Netzwerk Public.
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
    title: Stromausfall an einem Knoten überstehen
    hints:
      - >-
        Der Bus bleibt auch dann terminiert, wenn die Stromversorgung eines Knotens ausfällt. Der andere
        Knoten kann die Datenträger daher übernehmen.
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
      - Der ausgefallene Knoten wird nicht mit Strom versorgt. Prüfen Sie seine Netzteile.
      - Schließen Sie den Knoten wieder an die Steckdosenleiste und die USV an und schalten Sie ihn ein.
      - - >-
          Schließen Sie ein Netzteil des ausgefallenen Knotens an PDU-A und das andere an UPS-A an. Drücken
          Sie dann den Netzschalter.
        - Warten Sie, bis Windows gestartet ist. Der Knoten tritt dem Cluster automatisch wieder bei.
lessons:
  - >-
    Die Standard Edition von Windows Server 2003 enthält keinen Clusterdienst. Clusterhardware wird als
    Gesamtlösung zertifiziert. Eine funktionierende Kombination von Einzelkomponenten ist nicht automatisch
    eine unterstützte Konfiguration.
  - >-
    Ein paralleler SCSI-Bus unterstützt nur zwei Knoten und muss genau an seinen beiden Enden terminiert sein.
    Controller verwenden ab Werk die ID 7. Haben zwei Controller an einem Bus dieselbe ID, kann keiner auf die
    Datenträger zugreifen.
  - >-
    Ein iSCSI-Speichersystem wird über das Netzwerk angebunden und unterstützt bis zu acht Knoten. Ein Server
    kann nur auf die Datenträger zugreifen, solange sein iSCSI-Initiator angemeldet ist. Damit die Verbindung
    nach einem Neustart automatisch wiederhergestellt wird, konfigurieren Sie ein beständiges Ziel.
