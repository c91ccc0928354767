title: Zwei Ausfälle in Folge bewältigen
summary: >-
  Am Freitagnachmittag fällt ein Knoten aus. Nach zwei Minuten ist das Failover abgeschlossen. Kann die
  Reparatur bis Montag warten? Die Störungen variieren je nach Durchlauf.
briefing:
  - >-
    Situation: Es ist Freitag, 13:30 Uhr, und 400 Benutzer brauchen ihre Postfächer für den Quartalsabschluss
    bis spät am Abend. Der Cluster läuft seit drei Wochen störungsfrei. Auf dem Weg zum Aufzug sagt Ihr Chef:
    „Wenn etwas ausfällt, regelt der Cluster das doch von selbst, oder? Dafür haben wir ja zwei Server.“
  - >-
    Aufgabe: Sorgen Sie dafür, dass EVS1 heute Nachmittag verfügbar bleibt. Mindestens eine Komponente wird
    ohne Vorwarnung ausfallen. Stellen Sie dann umgehend die volle Redundanz wieder her, denn binnen einer
    halben Stunde kann ein weiterer Ausfall folgen.
information:
  - label: Virtueller Exchange-Server
    value: EVS1, auf NODE1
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
      - - "{fixes}"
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
  then-hangs: Später reagierte Windows auf {hit:second|dem aktiven Knoten} nicht mehr.
  then-dark: Später fiel an {hit:second|dem aktiven Knoten} die Stromversorgung aus.
  then-adapter: Später fiel auf NODE2 der Adapter für das öffentliche Netzwerk aus.
  then-service: Später stürzte der Clusterdienst auf {hit:second|dem aktiven Knoten} ab.
  then-system-disk: Später fiel in {hit:second|dem aktiven Knoten} der Systemdatenträger aus.
causes:
  first-hangs:
    fix:
      - >-
        Halten Sie an NODE1 den Netzschalter gedrückt, bis sich der Server ausschaltet. Schalten Sie ihn dann
        wieder ein.
    takeaway: >-
      Ein Server hat auch dann Strom und leuchtende Verbindungs-LEDs, wenn Windows nicht mehr reagiert. Prüfen
      Sie deshalb auch den Bildschirm oder senden Sie einen Ping.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  first-dark:
    fix:
      - Verbinden Sie an NODE1 PSU1 mit PDU-A und PSU2 mit UPS-A. Drücken Sie dann den Netzschalter.
    takeaway: >-
      Schließen Sie nach einem Stromausfall wieder beide Netzteile an. Der Server startet zwar mit einem
      Kabel, seine Stromversorgung ist dann aber nicht redundant.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  first-plug:
    fix:
      - Verbinden Sie NIC1 von NODE1 mit einem freien Port von LAN-SW1.
    takeaway: >-
      Prüfen Sie zuerst die Verkabelung. Eine erloschene Verbindungs-LED fällt sofort auf und erklärt oft
      viele Fehler in den Protokollen.
    question: Welche Verbindungs-LEDs müssten leuchten, und leuchten sie tatsächlich?
  first-disks:
    fix:
      - Verbinden Sie HBA1 von NODE1 mit Anschluss A0 an ARRAY1.
      - Verbinden Sie HBA2 von NODE1 mit Anschluss B0 an ARRAY1.
    takeaway: >-
      Dank Multipathing bemerken die Benutzer den Verlust eines Speicherpfads nicht. Prüfen Sie regelmäßig
      beide Pfade, denn mit dem letzten Pfad verliert ein Knoten auch seine Datenträger.
    question: Über wie viele funktionierende Pfade erreicht jeder Knoten die gemeinsamen Datenträger?
  first-adapter:
    fix:
      - >-
        Wählen Sie „Anrufen“ > „Techniker“ und dann „Ein Netzwerkadapter, HBA oder Anschluss ist defekt“.
        Geben Sie NIC1 von NODE1 an. Die Reparatur dauert 20 Minuten.
    takeaway: >-
      Bleibt die Verbindungs-LED trotz intaktem Kabel und Switchport dunkel, ist der Adapter defekt. Fordern
      Sie die Reparatur sofort an, denn bis dahin fehlt die Redundanz.
    question: Welche Verbindungs-LEDs müssten leuchten, und leuchten sie tatsächlich?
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
