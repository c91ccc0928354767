title: Den ersten Cluster aufbauen
summary: >-
  Wiederholen Sie den gesamten Aufbau selbstständig, vom ersten Kabel bis zur Behebung eines Knotenausfalls.
briefing:
  - >-
    Situation: Es ist Mittwoch, 9:00 Uhr. Noch heute sollen 500 Benutzer ihre Postfächer erhalten. Zwei neue
    Server und ein Speichersystem sind in Rack A eingebaut, aber nicht verkabelt. Auf beiden Servern ist
    Windows Server 2003, Enterprise Edition, installiert. Switch, Stromversorgung und Domänencontroller sind
    betriebsbereit.
  - >-
    Aufgabe: Bis 17:00 Uhr muss ein virtueller Exchange-Server (EVS) in einem voll redundanten
    Aktiv/Passiv-Cluster laufen, der den Vorgaben unter „Namen und Adressen“ entspricht. Bei einer späteren
    Störung muss das Failover automatisch erfolgen. Stellen Sie die Redundanz danach bis zum Ende des
    Arbeitstags wieder her.
  - >-
    Hinweise: Verkabeln Sie die Hardware, konfigurieren Sie Windows, erstellen Sie den Cluster und
    installieren Sie Exchange auf beiden Knoten. Verwenden Sie die beiden Stromkreise PDU-A und UPS-A. Jeder
    Knoten hat zwei Hostbusadapter (HBA1 und HBA2) für die Speichercontroller A und B. Die Ausfallzeit wird
    erst gewertet, nachdem Sie den EVS zum ersten Mal online geschaltet haben. Nehmen Sie sich also Zeit für
    einen sorgfältigen Aufbau.
  - >-
    Hinweis: Sie benötigen die Netzwerkverbindungen, die Datenträgerverwaltung, Active Directory-Benutzer und
    -Computer, die Clusterverwaltung, Exchange-Setup sowie „Software“ in der Systemsteuerung.
information:
  - label: Domäne
    value: corp.example, Domänencontroller und DNS-Server 10.1.0.10
  - label: Netzwerkadapter
    value: NIC1 für das öffentliche Netzwerk, NIC2 für das private Netzwerk
objectives:
  cluster:
    title: Cluster mit zwei Knoten erstellen
    steps:
      power: Knoten und Speichersystem an beide Stromkreise anschließen
      networks: Knoten mit beiden Netzwerken verbinden
      storage: Knoten mit beiden Speichercontrollern verbinden
      first-addresses: IP-Adressen des ersten Knotens festlegen
      disks: Gemeinsame Datenträger formatieren
      account: Clusterdienstkonto erstellen
      first-node: Cluster auf dem ersten Knoten erstellen
      addresses: IP-Adressen beider Knoten festlegen
      second-node: Zweiten Knoten hinzufügen
    hints:
      - >-
        Jeder Knoten benötigt Strom, ein öffentliches Netzwerk für Clients, ein privates Netzwerk für
        Taktsignale und Zugriff auf die gemeinsamen Datenträger. An den LEDs erkennen Sie, welche Verbindungen
        fehlen.
      - >-
        Schalten Sie zunächst nur einen Knoten ein. Weisen Sie seiner öffentlichen und seiner privaten
        Verbindung statische IP-Adressen zu. Initialisieren und formatieren Sie die gemeinsamen Datenträger.
        Erstellen Sie das Clusterdienstkonto und den Cluster. Schalten Sie dann den zweiten Knoten ein, legen
        Sie seine Adressen fest und fügen Sie ihn dem Cluster hinzu.
      - - Schließen Sie bei NODE1, NODE2 und ARRAY1 jeweils ein Netzteil an PDU-A und das andere an UPS-A an.
        - >-
          Schließen Sie bei beiden Knoten NIC1 an LAN-SW1 an. Verbinden Sie die beiden NIC2-Anschlüsse mit
          einem Crossover-Kabel.
        - Verbinden Sie bei beiden Knoten HBA1 mit Controller A und HBA2 mit Controller B von ARRAY1.
        - >-
          Wählen Sie unter dem Rack „Vorderseite“ und drücken Sie den Netzschalter von NODE1. Lassen Sie NODE2
          vorerst ausgeschaltet.
        - >-
          Öffnen Sie auf NODE1 die Netzwerkverbindungen und konfigurieren Sie beide Verbindungen mit den
          Werten unter „Namen und Adressen“.
        - >-
          Initialisieren Sie in der Datenträgerverwaltung beide Datenträger. Formatieren Sie Datenträger 1 als
          Laufwerk Q und Datenträger 2 als Laufwerk S.
        - >-
          Erstellen Sie in „Active Directory-Benutzer und -Computer“ das Benutzerkonto svc-cluster.
          Deaktivieren Sie „Benutzer muss Kennwort bei der nächsten Anmeldung ändern“ und aktivieren Sie
          „Kennwort läuft nie ab“.
        - >-
          Wählen Sie in der Clusterverwaltung „Neuen Cluster erstellen“ und geben Sie die Werte aus „Namen und
          Adressen“ ein.
        - Schalten Sie NODE2 ein und konfigurieren Sie seine IP-Adressen.
        - Wählen Sie in der Clusterverwaltung auf NODE1 „Datei“ > „Neu“ > „Knoten“ und fügen Sie NODE2 hinzu.
  msdtc:
    title: Distributed Transaction Coordinator einrichten
    hints:
      - Welcher Windows-Dienst muss als Clusterressource laufen, damit Sie Exchange installieren können?
      - >-
        Erstellen Sie in der Cluster Group eine Ressource vom Typ Distributed Transaction Coordinator. Die
        Ressource muss von einem Netzwerknamen und einem Datenträger abhängen.
      - - >-
          Klicken Sie in der Clusterverwaltung mit der rechten Maustaste auf Cluster Group und wählen Sie
          „Neu“ > „Ressource“.
        - >-
          Erstellen Sie die Ressource MSDTC vom Typ Distributed Transaction Coordinator. Behalten Sie beide
          Knoten als mögliche Besitzer bei. Fügen Sie Cluster Name und Disk Q als Abhängigkeiten hinzu.
        - Schalten Sie die Ressource MSDTC online.
  exchange:
    title: Exchange auf beiden Knoten installieren
    hints:
      - >-
        Der virtuelle Server kann nur auf Knoten ausgeführt werden, auf denen Exchange installiert ist. Der
        Cluster prüft diese Voraussetzung vor einem Failover nicht.
      - >-
        Führen Sie Exchange-Setup nacheinander auf beiden Knoten aus und installieren Sie die Programmdateien
        auf dem lokalen Laufwerk. Falls Setup fehlende Windows-Komponenten meldet, fügen Sie diese zuerst
        hinzu.
      - - Wählen Sie auf NODE1 „Start“ > „Exchange-CD“ > „Setup“.
        - >-
          Wählen Sie unter Microsoft Exchange die Messaging- und Zusammenarbeitsdienste sowie die
          Systemverwaltungsprogramme aus. Behalten Sie den Installationspfad auf Laufwerk C bei und bestätigen
          Sie die Installation der clusterfähigen Version.
        - >-
          Wählen Sie auf NODE2 „Start“ > „Systemsteuerung“ > „Software“ und fügen Sie den SMTP-Dienst und den
          NNTP-Dienst hinzu.
        - Sobald Setup auf NODE1 abgeschlossen ist, führen Sie es mit denselben Optionen auf NODE2 aus.
  mail:
    title: EVS1 erstellen und online schalten
    steps:
      name: IP-Adresse und Netzwerknamen online schalten
      attendant: Systemaufsicht online schalten
      store: Informationsspeicher online schalten
    hints:
      - >-
        Ein virtueller Exchange-Server ist eine Gruppe mit IP-Adresse, Netzwerkname, Datenträger und
        Systemaufsicht. Beim Erstellen der Systemaufsicht werden die übrigen Exchange-Ressourcen automatisch
        angelegt.
      - >-
        Erstellen Sie die Gruppe EVS1 mit einer IP-Adresse und einem Netzwerknamen. Verschieben Sie Disk S in
        die neue Gruppe. Schalten Sie EVS1 online. Erstellen Sie dann die Systemaufsicht und legen Sie den
        Netzwerknamen und den Datenträger als Abhängigkeiten fest.
      - - Wählen Sie in der Clusterverwaltung „Datei“ > „Neu“ > „Gruppe“ und nennen Sie die Gruppe EVS1.
        - >-
          Wählen Sie „Neu“ > „Ressource“. Geben Sie den Namen EVS1 IP Address und den Typ IP-Adresse an. Fügen
          Sie keine Abhängigkeiten hinzu. Verwenden Sie die Adresse 10.1.0.31, die Subnetzmaske 255.255.0.0
          und das öffentliche Netzwerk (10.1.0.0).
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
    title: Serverausfall überstehen
    hints:
      - >-
        An der Anzahl der betroffenen Benutzer erkennen Sie, ob der Cluster den Betrieb automatisch
        wiederherstellt.
      - >-
        Prüfen Sie in der Clusterverwaltung, welcher Knoten der Besitzer von EVS1 ist. Suchen Sie in der
        Ereignisanzeige auf {taker:power-loss|dem verbleibenden Knoten} nach den Ereignissen 1135 und 1153.
      - - >-
          Wenn beide Knoten vor dem Ausfall fehlerfrei liefen, müssen Sie nicht eingreifen. Der verbleibende
          Knoten übernimmt den Quorumdatenträger sowie die Gruppe EVS1 und startet anschließend Exchange.
        - >-
          Falls EVS1 nicht startet, ermitteln Sie die ausgefallene Ressource und beheben Sie den Fehler.
          Schalten Sie die Gruppe dann online.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - >-
        Alle Gruppen laufen jetzt auf einem Knoten. Prüfen Sie die Anzeige „Gefährdet“ in der oberen Leiste
        und anschließend die Rückseite des ausgefallenen Servers.
      - >-
        Schließen Sie {hit:power-loss|den ausgefallenen Knoten} wieder an beide Stromkreise an und schalten
        Sie ihn ein. Prüfen Sie, ob der Knoten dem Cluster beitritt.
      - - >-
          Verbinden Sie {hit:power-loss|den ausgefallenen Knoten} über PSU1 mit PDU-A und über PSU2 mit UPS-A.
          Drücken Sie dann den Netzschalter.
        - >-
          Warten Sie, bis Windows und der Clusterdienst gestartet sind. Der Knotenstatus wechselt von
          „Inaktiv“ über „Tritt bei“ zu „Bereit“.
        - >-
          Belassen Sie EVS1 auf dem aktuellen Knoten. Das Zurückverschieben würde eine weitere Minute
          Ausfallzeit verursachen.
lessons:
  - >-
    Der Cluster hat binnen Sekunden auf den Ausfall reagiert. Der größte Teil der Ausfallzeit entfiel
    auf den Start von Exchange auf {taker:power-loss|dem verbleibenden Knoten}.
  - >-
    Mit redundanten Netzteilen, Netzwerken und Speicherpfaden übersteht ein Knoten viele Komponentenausfälle
    ohne Failover. Hier wurden an {hit:power-loss|einem Knoten} beide Stromkabel abgezogen, sodass der andere
    Knoten übernehmen musste.
  - >-
    Reparieren Sie den ausgefallenen Knoten nach einem Failover umgehend. Bis zur Reparatur ist der
    verbleibende Knoten ein Single Point of Failure.
