title: Zwei Ausfälle in Folge bewältigen
summary: >-
  Am Freitagnachmittag fällt ein Knoten aus. Nach zwei Minuten ist das Failover abgeschlossen. Kann die
  Reparatur bis Montag warten? Die Störungen variieren je nach Durchlauf.
briefing:
  - >-
    Situation: Es ist Freitag, 13:30 Uhr. Der Cluster läuft seit drei Wochen störungsfrei. Auf dem Weg zum
    Aufzug sagt Ihr Chef: „Wenn etwas ausfällt, regelt der Cluster das doch von selbst, oder? Dafür haben wir
    ja zwei Server.“
  - >-
    Aufgabe: Sorgen Sie dafür, dass EVS1 heute Nachmittag verfügbar bleibt. Mindestens eine Komponente wird
    ohne Vorwarnung ausfallen.
  - >-
    Vorgaben: Die Postfächer müssen bis spät am Abend verfügbar sein. Viele der 400 Benutzer arbeiten am
    Quartalsabschluss.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - { label: Virtueller Exchange-Server, value: "EVS1, auf NODE1" }
  - label: Verkabelung von NODE1
    value: NIC1 an Port 2 von LAN-SW1, HBA1 an A0, HBA2 an B0, PSU1 an PDU-A, PSU2 an UPS-A
objectives:
  first:
    title: Ersten Ausfall überstehen
    hints:
      - >-
        Warten Sie, bis der Pager eine Störung meldet. Beobachten Sie dann EVS1 in der Clusterverwaltung auf
        NODE2.
      - Das Failover erfolgt automatisch und dauert etwa zwei Minuten.
      - Warten Sie, bis EVS1 auf NODE2 online ist.
  redundancy:
    title: Redundanz wiederherstellen
    hints:
      - >-
        Ein Cluster mit zwei Knoten toleriert nur einen Knotenausfall. Bis zur Reparatur von NODE1 ist kein
        weiteres Failover möglich.
      - >-
        Prüfen Sie, ob NODE1 mit Strom versorgt wird und reagiert. Der Knoten benötigt außerdem Zugriff auf
        das LAN und die gemeinsamen Datenträger. Kontrollieren Sie die Kabel und LEDs. Suchen Sie dann im
        Systemprotokoll von NODE2 nach der ersten Warnung.
      - - >-
          Wenn Windows nicht mehr reagiert, halten Sie den Netzschalter gedrückt, bis sich der Server
          ausschaltet. Schalten Sie den Server dann wieder ein.
        - >-
          Wenn die Stromkabel abgezogen sind, schließen Sie diese wieder an. Drücken Sie dann den
          Netzschalter.
        - >-
          Wenn an NIC1, HBA1 oder HBA2 das Kabel fehlt, schließen Sie es wieder an. Die Belegung finden Sie
          unter „Namen und Adressen“.
        - >-
          Wenn NIC1 angeschlossen ist, die Verbindungs-LED aber nicht leuchtet, ist der Adapter defekt.
          Klicken Sie auf „Techniker rufen“. Die Reparatur dauert 20 Minuten.
  second:
    title: Zweiten Ausfall überstehen
    hints:
      - Wenn Sie NODE1 rechtzeitig repariert haben, sind keine weiteren Maßnahmen nötig.
      - In der Ereignisanzeige des verbleibenden Knotens sehen Sie, wie der Cluster reagiert hat.
      - >-
        Wenn EVS1 offline bleibt, reparieren Sie zuerst NODE1 und dann NODE2. Schalten Sie die Gruppe
        anschließend online.
twists:
  first-hangs: Zuerst reagierte Windows auf NODE1 nicht mehr.
  first-dark: Zuerst fiel NODE1 aus, weil beide Stromkabel abgezogen wurden.
  first-plug: Zuerst löste sich das Netzwerkkabel an NIC1 von NODE1.
  first-disks: Zuerst fielen nacheinander beide Speicherpfade von NODE1 aus.
  first-adapter: Zuerst fiel auf NODE1 der Adapter für das öffentliche Netzwerk aus.
  then-hangs: Später reagierte Windows auf dem neuen Besitzerknoten von EVS1 nicht mehr.
  then-dark: Später fiel die Stromversorgung des Knotens aus, der EVS1 übernommen hatte.
  then-adapter: Später fiel auf NODE2 der Adapter für das öffentliche Netzwerk aus.
  then-service: Später stürzte der Clusterdienst auf dem Knoten ab, der EVS1 übernommen hatte.
  then-system-disk: Später fiel der Systemdatenträger des Knotens aus, der EVS1 übernommen hatte.
tempting:
  leaves-it-for-monday: >-
    Wenn Sie die Reparatur auf Montag verschieben, bleibt der Cluster ohne Redundanz. Beim zweiten Ausfall
    steht dann kein Knoten für das Failover zur Verfügung.
lessons:
  - >-
    Nach einem Failover läuft der Betrieb weiter, aber nur noch auf einem Knoten. Die Störung ist erst
    behoben, wenn wieder beide Knoten verfügbar sind.
  - >-
    Stellen Sie die Redundanz wieder her, bevor Sie die Ursache untersuchen. Sichern Sie Bildschirmmeldungen
    und Protokolle für die spätere Analyse und starten Sie dann den Knoten neu.
  - >-
    Wenn beide Knoten fehlerfrei laufen, spielt es keine Rolle, auf welchem von ihnen EVS1 ausgeführt wird.
    Ein Failback unterbricht den Betrieb für etwa eine Minute. Führen Sie das Failback daher nachts aus oder
    verzichten Sie darauf.
