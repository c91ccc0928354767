title: Die Knoten vorbereiten
summary: >-
  Richten Sie ein öffentliches und ein privates Netzwerk sowie das Clusterdienstkonto ein und unterbrechen Sie
  dann ein Netzwerk.
briefing:
  - >-
    Situation: Beide Server sind verkabelt, und NODE1 läuft. Noch hat keiner der Server eine IP-Adresse.
  - >-
    Konzept: Die Server eines Clusters, die Knoten, tauschen kurze Nachrichten aus, die Taktsignale. Bleiben
    diese aus, hält ein Knoten seinen Partner für ausgefallen. Mit nur einem Netzwerk sähe ein loses Kabel wie
    ein Serverausfall aus. Jeder Knoten verwendet daher zwei Netzwerke: ein öffentliches für die Benutzer und
    ein privates nur für die Knoten.
  - >-
    Aufgabe: Beide Knoten müssen mit den Adressen aus „Namen und Adressen“ laufen. Außerdem wird das
    Clusterdienstkonto benötigt, dessen Kennwort weder abläuft noch geändert werden muss. Wenn alles
    eingerichtet ist, weisen Sie nach, dass NODE1 ohne das Kabel zum öffentlichen Netzwerk weiterläuft.
    Übergeben Sie ihn vollständig verkabelt.
  - >-
    Hinweise: Verwenden Sie die Netzwerkverbindungen und „Active Directory-Benutzer und -Computer“. Wenn eine
    Kollegin hilft, prüfen Sie das Ergebnis.
information:
  - label: Netzwerkadapter
    value: NIC1 für das öffentliche Netzwerk, NIC2 für das private Netzwerk
objectives:
  first-node:
    title: Beide IP-Adressen von NODE1 festlegen
    hints:
      - Jede der beiden Netzwerkverbindungen benötigt eine statische IP-Adresse.
      - >-
        Nur die öffentliche Verbindung hat ein Gateway und einen DNS-Server. Ohne DNS findet NODE1 die Domäne
        nicht.
      - - >-
          Öffnen Sie auf NODE1 die Netzwerkverbindungen, dann die Eigenschaften der ersten Verbindung und
          deren TCP/IP-Eigenschaften.
        - >-
          Geben Sie die Adresse 10.1.0.21, die Maske 255.255.0.0, das Gateway 10.1.0.1 und den DNS-Server
          10.1.0.10 ein.
        - Geben Sie für die zweite Verbindung nur die Adresse 192.168.10.1 und die Maske 255.255.255.0 ein.
  account:
    title: Clusterdienstkonto erstellen
    hints:
      - Ein Dienst meldet sich unbeaufsichtigt an und kann sein Kennwort daher nicht ändern.
      - >-
        Erstellen Sie einen Domänenbenutzer, dessen Kennwort nie abläuft und bei der nächsten Anmeldung nicht
        geändert werden muss.
      - - Erstellen Sie in „Active Directory-Benutzer und -Computer“ im Container Users den Benutzer svc-cluster.
        - >-
          Deaktivieren Sie die Kennwortänderung bei der nächsten Anmeldung und aktivieren Sie „Kennwort läuft
          nie ab“. Beide Optionen können Sie auch später in den Kontoeigenschaften ändern.
    colleague:
      offer: >-
        Der Clusterdienst meldet sich mit einem gewöhnlichen Domänenkonto an, dessen Kennwort nie abläuft.
        Eine Kollegin kann es für Sie erstellen.
  second-node:
    title: NODE2 starten und seine IP-Adressen festlegen
    why: >-
      Für die Taktsignale muss NODE2 in denselben beiden Subnetzen liegen wie NODE1. Verwenden Sie 10.1.0.22
      und 192.168.10.2. Alle übrigen Werte entsprechen denen von NODE1 und stehen unter „Namen und Adressen“.
    steps:
      start: NODE2 starten
      addresses: NODE2 dieselben beiden Subnetze und denselben DNS-Server wie NODE1 zuweisen
    hints:
      - Wiederholen Sie die Netzwerkeinstellungen von NODE1 mit den Adressen von NODE2.
      - >-
        Führen Sie zur Kontrolle an einer Eingabeaufforderung auf NODE2 `ping 10.1.0.21` und
        `ping 192.168.10.1` aus.
      - - Drücken Sie den Netzschalter von NODE2 und warten Sie, bis Windows gestartet ist.
        - >-
          Öffnen Sie auf NODE2 die Netzwerkverbindungen, dann die Eigenschaften der ersten Verbindung und
          deren TCP/IP-Eigenschaften.
        - >-
          Geben Sie die Adresse 10.1.0.22, die Maske 255.255.0.0, das Gateway 10.1.0.1 und den DNS-Server
          10.1.0.10 ein.
        - Geben Sie für die zweite Verbindung nur die Adresse 192.168.10.2 und die Maske 255.255.255.0 ein.
    colleague:
      offer: Eine Kollegin kann NODE2 für Sie starten und konfigurieren.
      check: >-
        Öffnen Sie auf NODE2 die Netzwerkverbindungen, oder führen Sie an einer Eingabeaufforderung `ipconfig
        /all` aus. Vergleichen Sie die Einstellungen mit „Namen und Adressen“.
      mistakes:
        wrong-subnet:
          clue: Auf NODE2 erhält `ping 10.1.0.21` eine Antwort, `ping 192.168.10.1` jedoch nicht.
          summary: >-
            Ihre Kollegin hat 192.168.100.2 als private Adresse von NODE2 eingegeben. Das ist ein anderes
            Subnetz, sodass die Taktsignale nur einen Pfad gehabt hätten.
          fix:
            - >-
              Öffnen Sie auf NODE2 die Netzwerkverbindungen und dann die TCP/IP-Eigenschaften der Verbindung
              Private.
            - Ändern Sie die Adresse in 192.168.10.2.
        wrong-dns:
          clue: NODE2 erreicht andere Computer über ihre Adresse, aber nicht über ihren Namen.
          summary: >-
            Ihre Kollegin hat das Gateway 10.1.0.1 als DNS-Server von NODE2 eingetragen. Ohne DNS findet ein
            Knoten keinen Domänencontroller.
          fix:
            - >-
              Öffnen Sie auf NODE2 die Netzwerkverbindungen und dann die TCP/IP-Eigenschaften der Verbindung
              Public.
            - Ändern Sie den bevorzugten DNS-Server in 10.1.0.10.
        disabled:
          clue: Auf NODE2 zeigt `ipconfig` nur eine Adresse an.
          summary: >-
            Ihre Kollegin hat die private Verbindung von NODE2 deaktiviert gelassen. Die Adresse stimmte, aber
            die Taktsignale hätten nur einen Pfad gehabt.
          fix:
            - Öffnen Sie auf NODE2 die Netzwerkverbindungen.
            - Klicken Sie mit der rechten Maustaste auf die Verbindung Private und wählen Sie „Aktivieren“.
  test:
    title: Öffentliches Netzwerkkabel von NODE1 abziehen
    why: >-
      Dieser Test simuliert einen defekten Switchport. Die Knoten sollten einander weiterhin über das private
      Netzwerk erreichen.
    hints:
      - Das Kabel des öffentlichen Netzwerks führt zum Switch.
      - Lassen Sie das Crossover-Kabel zwischen den Knoten angeschlossen.
      - Wählen Sie in der Verkabelungsliste bei NIC1 von NODE1 „Abziehen“.
  restore:
    title: Netzwerkkabel wieder anschließen
    why: >-
      NODE1 hat ein Netzwerk verloren, Taktsignale würden ihn aber über das andere erreichen. Zur Probe können
      Sie zuvor von NODE2 aus beide Adressen mit `ping` testen. Eine davon antwortet noch.
    hints:
      - NODE1 hat jetzt nur noch ein Netzwerk.
      - Benutzer und Domänencontroller erreichen NODE1 über LAN-SW1.
      - An NODE1 muss NIC1 mit LAN-SW1 und NIC2 mit NIC2 von NODE2 verbunden sein.
lessons:
  - Mit zwei Netzwerken können die Knoten ein defektes Kabel von einem ausgefallenen Server unterscheiden.
  - Das private Netzwerk hat ein eigenes Subnetz und benötigt weder Gateway noch DNS-Server.
  - >-
    Der Clusterdienst meldet sich auf allen Knoten mit demselben Domänenkonto an. Läuft dessen Kennwort ab,
    kann der Dienst nicht starten.
