title: Knoten erreichen einander nicht
summary: >-
  Die Switchports sind aktiv, und Exchange läuft. Trotz zweier Netzwerke können die Knoten aber nicht mehr
  miteinander kommunizieren. Die Ursache variiert je nach Durchlauf.
briefing:
  - >-
    Situation: Am Mittwoch um 11:15 Uhr schreibt das Netzwerkteam: „Wir haben um 10:30 Uhr die neue
    Switchkonfiguration eingespielt. Nichts ist ausgefallen, und alle Ports sind grün. Falls es Probleme
    gibt, liegt es also nicht an uns.“ Die Statusanzeige am Empfang meldet NODE2 allerdings seitdem
    als ausgefallen. Ein Kollege schlägt vor: „Starten Sie einfach NODE1 neu, dann finden sich die beiden
    schon wieder.“
  - >-
    Aufgabe: Ermitteln Sie, warum NODE2 den Cluster verlassen hat, nehmen Sie den Knoten wieder in Betrieb und
    stellen Sie beide Taktsignalpfade wieder her. Sie haben bis 11:55 Uhr Zeit. Danach muss der Cluster eine
    weitere Störung überstehen können.
  - >-
    Hinweise: Alle 400 Benutzer können auf ihre Postfächer zugreifen. Sie haben also Zeit für die Diagnose.
    Rufen Sie einen Techniker, wenn Sie einen Fehler nicht selbst beheben können.
information:
  - label: Virtueller Exchange-Server
    value: EVS1, auf NODE1
  - label: Verkabelung
    value: Public über LAN-SW1, Private über ein Crossoverkabel zwischen den NIC2-Anschlüssen
objectives:
  both:
    title: Kommunikation zwischen den Knoten wiederherstellen
    hints:
      - >-
        NODE2 läuft, und der Clusterdienst versucht jede Minute, dem Cluster beizutreten. Welche Computer
        erreicht der Knoten über welches Netzwerk?
      - >-
        Senden Sie von NODE2 einen Ping an den Domänencontroller und an beide Adressen von NODE1. Ein einziger
        Pfad für Taktsignale würde genügen. Untersuchen Sie deshalb jedes Netzwerk. Vergleichen Sie die
        Netzwerkrolle und die Verkabelung mit den Angaben unter „Namen und Adressen“. Prüfen Sie dann die
        Verbindungseinstellungen beider Knoten.
      - - "{fixes:root}"
        - Warten Sie, bis NODE2 dem Cluster wieder beitritt. Das dauert ein bis zwei Minuten.
        - "{fixes:trigger}"
  survive:
    title: Nächsten Ausfall überstehen
    hints:
      - Wenn beide Knoten in Betrieb sind, sind keine weiteren Maßnahmen nötig. Warten Sie den Ausfall ab.
      - In der Ereignisanzeige des verbleibenden Knotens sehen Sie, wie der Cluster reagiert hat.
      - >-
        Wenn EVS1 offline bleibt, stellen Sie sicher, dass der nicht ausgefallene Knoten aktiv ist, und
        schalten Sie die Gruppe dort online.
twists:
  unused: Das Netzwerk Private war nicht für die Verwendung im Cluster aktiviert.
  clients-only: >-
    Das Netzwerk Private war nur für den Clientzugriff konfiguriert und übertrug daher keine Taktsignale.
  no-cable: Das Crossover-Kabel zwischen den NIC2-Anschlüssen der beiden Knoten war nicht angeschlossen.
  connection-off: Auf NODE2 war die Netzwerkverbindung Private deaktiviert.
  other-subnet: >-
    Die Verbindung Private auf NODE2 hatte die Adresse 192.168.11.2 und befand sich damit in einem anderen
    Subnetz als NODE1.
  power: "{hit:failure|Der aktive Knoten} fiel aus, weil beide Stromkabel abgezogen wurden."
  hang: Auf {hit:failure|dem aktiven Knoten} reagierte Windows nicht mehr.
  system-disk: In {hit:failure|dem aktiven Knoten} fiel der Systemdatenträger aus.
  service-crash: Der Clusterdienst auf {hit:failure|dem aktiven Knoten} wurde unerwartet beendet.
  adapter: Auf NODE1 fiel der Adapter für das öffentliche Netzwerk aus.
causes:
  unused:
    fix:
      - >-
        Öffnen Sie in der Clusterverwaltung die Eigenschaften des Netzwerks Private. Wählen Sie „Dieses
        Netzwerk für den Cluster aktivieren“ und „Nur interne Clusterkommunikation (privates Netzwerk)“.
    takeaway: >-
      Der Cluster sendet Taktsignale nur über Netzwerke, deren Rolle die interne Kommunikation einschließt.
      Ein erfolgreicher Ping beweist nicht, dass der Cluster ein Netzwerk verwendet.
    question: Über welche Netzwerke können die Knoten im Moment Taktsignale austauschen?
  clients-only:
    fix:
      - >-
        Öffnen Sie in der Clusterverwaltung die Eigenschaften des Netzwerks Private und wählen Sie „Nur
        interne Clusterkommunikation (privates Netzwerk)“.
    takeaway: >-
      Der Cluster sendet Taktsignale nur über Netzwerke, deren Rolle die interne Kommunikation einschließt.
      Ein erfolgreicher Ping beweist nicht, dass der Cluster ein Netzwerk verwendet.
    question: Über welche Netzwerke können die Knoten im Moment Taktsignale austauschen?
  no-cable:
    fix:
      - Verbinden Sie die NIC2-Anschlüsse von NODE1 und NODE2 mit einem Crossover-Kabel.
    takeaway: >-
      Taktsignale brauchen zwei unabhängige Netzwerke. Gibt es nur eines, scheidet schon bei einer einzigen
      Netzwerkstörung ein Knoten aus dem Cluster aus.
    question: Über welche Netzwerke können die Knoten im Moment Taktsignale austauschen?
  connection-off:
    fix:
      - >-
        Öffnen Sie auf NODE2 die Netzwerkverbindungen. Klicken Sie mit der rechten Maustaste auf die
        Verbindung Private und wählen Sie „Aktivieren“.
    takeaway: >-
      In der Ausgabe von `ipconfig` fehlen deaktivierte Verbindungen. Vergleichen Sie deshalb die Ausgaben
      beider Knoten.
    question: Über welche Netzwerke können die Knoten im Moment Taktsignale austauschen?
  other-subnet:
    fix:
      - >-
        Öffnen Sie auf NODE2 die TCP/IP-Eigenschaften der Verbindung Private und ändern Sie die IP-Adresse in
        192.168.10.2.
    takeaway: >-
      Der Cluster erkennt ein Netzwerk am Subnetz. Adapter in verschiedenen Subnetzen können auch über ein
      direktes Kabel keine Taktsignale austauschen.
    question: Über welche Netzwerke können die Knoten im Moment Taktsignale austauschen?
  partition:
    summary: >-
      LAN-SW1 leitete zwischen den Knoten keine Daten mehr weiter. Dadurch war das Netzwerk Public
      partitioniert.
    fix:
      - >-
        Wählen Sie „Anrufen“ > „Techniker“ und dann „Die Verbindung zwischen den Knoten ist
        unterbrochen“. Geben Sie das Netzwerk Public an. Die Reparatur dauert 20 Minuten.
    takeaway: >-
      Ein Switch kann den Verkehr zwischen zwei Ports blockieren, obwohl beide Verbindungen bestehen und
      andere Computer erreichbar bleiben.
    question: Welche Computer erreicht jeder Knoten über das Netzwerk Public?
tempting:
  restarts-the-one-that-works: >-
    Wenn Sie die Knoten nacheinander neu starten, wechselt lediglich der aktive Knoten. Die Netzwerkverbindung
    zwischen den Knoten wird dadurch nicht wiederhergestellt.
lessons:
  - >-
    Eine grüne Verbindungs-LED zeigt nur an, dass eine physische Verbindung besteht. Prüfen Sie mit `ping`, ob
    jeder Knoten alle anderen erreicht.
  - >-
    Wenn die Knoten nicht miteinander kommunizieren können, kommt es zur Arbitrierung. Im Cluster bleibt nur
    der Knoten, der den Quorumdatenträger reservieren kann. Ein Neustart dieses Knotens verursacht einen
    Ausfall und führt lediglich dazu, dass die Knoten die Rollen tauschen.
  - >-
    Zwei Netzwerke bieten nur dann Redundanz, wenn jedes die Taktsignale allein übertragen kann. Testen Sie
    daher jedes Netzwerk einzeln.
