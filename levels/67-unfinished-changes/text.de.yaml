title: Keine Taktsignale nach zwei Änderungen
summary: >-
  Zwei Änderungstickets sind geschlossen, doch das private Netzwerk ist gestört. Kombinieren Sie die Hinweise,
  allein oder im Team. Die Ursachen wechseln von Durchlauf zu Durchlauf.
briefing:
  - >-
    Situation: Es ist Donnerstag, 8:00 Uhr. E-Mail funktioniert für alle 400 Benutzer, doch das private
    Netzwerk überträgt keine Taktsignale mehr, seit zwei Teams es nachts geändert haben. Beide sagen: „An uns
    liegt es nicht. Habt ihr schon neu gestartet?“ Um 8:45 Uhr unterbricht eine Wartung die Taktsignale im
    öffentlichen Netzwerk.
  - >-
    Aufgabe: Stellen Sie das private Netzwerk vor der Wartung so wieder her, dass beide Knoten den
    Änderungstickets und den Vorgaben unter „Namen und Adressen“ entsprechen. Beide Tickets erreichen den
    Pager wenige Sekunden, nachdem Sie die Uhr gestartet haben. Nennen Sie im Bericht einen Knoten, der von
    einem Ticket abwich.
  - >-
    Hinweis: Jede der Änderungen kann zurückgenommen worden sein. Einigen Sie sich im Team auf die
    Sollkonfiguration, bevor jemand etwas ändert.
information:
  - label: Taktsignal-Switch
    value: Siehe Ticket CHG-41
  - label: Privates Subnetz
    value: Siehe Ticket CHG-42
  - label: Private Adressen
    value: NODE1 endet auf .1, NODE2 auf .2, Maske 255.255.255.0
objectives:
  heartbeats:
    title: Privates Netzwerk wiederherstellen
    hints:
      - Vergleichen Sie die beiden Knoten im Rack und in Windows. Es kann mehrere Unterschiede geben.
      - >-
        Verfolgen Sie an jedem Knoten das Kabel von NIC2 und führen Sie `ipconfig` aus. Welcher Switch und
        welches Subnetz richtig sind, steht in den Tickets auf dem Pager.
      - - "{fixes}"
  survive:
    title: E-Mail während der Netzwerkwartung verfügbar halten
    hints:
      - Entsprechen beide Knoten den Tickets und dem Plan, müssen Sie nichts weiter tun.
      - Während der Wartung überträgt nur das private Netzwerk Taktsignale.
      - Spulen Sie vor, bis die Wartung beendet ist.
  verify:
    title: Mit zwei funktionierenden Netzwerken abschließen
    hints:
      - Nach der Wartung müssen sich die Knoten über beide Netzwerke erreichen.
      - Testen Sie auf NODE1 beide Adressen von NODE2 mit `ping`.
      - - "{fixes}"
twists:
  node1-old-switch: CHG-41 galt als abgeschlossen, doch NODE1 war noch an HB-SW1 angeschlossen.
  node1-new-switch: CHG-41 galt als zurückgenommen, doch NODE1 war noch an HB-SW2 angeschlossen.
  node2-old-switch: CHG-41 galt als abgeschlossen, doch NODE2 war noch an HB-SW1 angeschlossen.
  node2-new-switch: CHG-41 galt als zurückgenommen, doch NODE2 war noch an HB-SW2 angeschlossen.
  node1-old-subnet: CHG-42 galt als abgeschlossen, doch NODE1 hatte noch die Adresse 192.168.10.1.
  node1-new-subnet: CHG-42 galt als zurückgenommen, doch NODE1 hatte noch die Adresse 192.168.20.1.
  node2-old-subnet: CHG-42 galt als abgeschlossen, doch NODE2 hatte noch die Adresse 192.168.10.2.
  node2-new-subnet: CHG-42 galt als zurückgenommen, doch NODE2 hatte noch die Adresse 192.168.20.2.
  filter: Die Wartung blockierte die Taktsignale im öffentlichen Netzwerk für zwei Minuten.
  repeated-filter: Die Wartung blockierte die Taktsignale im öffentlichen Netzwerk dreimal.
causes:
  node1-old-switch:
    fix:
      - Stecken Sie das Kabel von NODE1 von HB-SW1 an Anschluss 1 von HB-SW2 um. NODE2 gehört an Anschluss 2.
    takeaway: Eine Link-LED bestätigt nur die Verbindung zum Switch und nicht den Pfad zum anderen Knoten.
    question: Worin unterscheiden sich die Knoten, und welcher entspricht dem Änderungsticket?
  node1-new-switch:
    fix:
      - Stecken Sie das Kabel von NODE1 von HB-SW2 an Anschluss 1 von HB-SW1 um. NODE2 gehört an Anschluss 2.
    takeaway: Eine Link-LED bestätigt nur die Verbindung zum Switch und nicht den Pfad zum anderen Knoten.
    question: Worin unterscheiden sich die Knoten, und welcher entspricht dem Änderungsticket?
  node2-old-switch:
    fix:
      - Stecken Sie das Kabel von NODE2 von HB-SW1 an Anschluss 2 von HB-SW2 um. NODE1 gehört an Anschluss 1.
    takeaway: Eine Link-LED bestätigt nur die Verbindung zum Switch und nicht den Pfad zum anderen Knoten.
    question: Worin unterscheiden sich die Knoten, und welcher entspricht dem Änderungsticket?
  node2-new-switch:
    fix:
      - Stecken Sie das Kabel von NODE2 von HB-SW2 an Anschluss 2 von HB-SW1 um. NODE1 gehört an Anschluss 1.
    takeaway: Eine Link-LED bestätigt nur die Verbindung zum Switch und nicht den Pfad zum anderen Knoten.
    question: Worin unterscheiden sich die Knoten, und welcher entspricht dem Änderungsticket?
  node1-old-subnet:
    fix:
      - >-
        Öffnen Sie auf NODE1 die TCP/IP-Eigenschaften der Verbindung Private und ändern Sie die Adresse in
        192.168.20.1. NODE2 benötigt 192.168.20.2.
    takeaway: >-
      Der Cluster behandelt ein neues Subnetz als neues Netzwerk, hier Private (1). Prüfen Sie nach einem
      Subnetzwechsel dessen Namen, Funktion und Priorität.
    question: Worin unterscheiden sich die Knoten, und welcher entspricht dem Änderungsticket?
  node1-new-subnet:
    fix:
      - >-
        Öffnen Sie auf NODE1 die TCP/IP-Eigenschaften der Verbindung Private und ändern Sie die Adresse in
        192.168.10.1. NODE2 benötigt 192.168.10.2.
    takeaway: >-
      Taktsignale werden nicht geroutet. Alle Adapter eines Clusternetzwerks müssen daher im selben Subnetz
      liegen.
    question: Worin unterscheiden sich die Knoten, und welcher entspricht dem Änderungsticket?
  node2-old-subnet:
    fix:
      - >-
        Öffnen Sie auf NODE2 die TCP/IP-Eigenschaften der Verbindung Private und ändern Sie die Adresse in
        192.168.20.2. NODE1 benötigt 192.168.20.1.
    takeaway: >-
      Der Cluster behandelt ein neues Subnetz als neues Netzwerk, hier Private (1). Prüfen Sie nach einem
      Subnetzwechsel dessen Namen, Funktion und Priorität.
    question: Worin unterscheiden sich die Knoten, und welcher entspricht dem Änderungsticket?
  node2-new-subnet:
    fix:
      - >-
        Öffnen Sie auf NODE2 die TCP/IP-Eigenschaften der Verbindung Private und ändern Sie die Adresse in
        192.168.10.2. NODE1 benötigt 192.168.10.1.
    takeaway: >-
      Taktsignale werden nicht geroutet. Alle Adapter eines Clusternetzwerks müssen daher im selben Subnetz
      liegen.
    question: Worin unterscheiden sich die Knoten, und welcher entspricht dem Änderungsticket?
tickets:
  switch-completed:
    from: Robin, Netzwerkteam
    says: >-
      CHG-41 ist abgeschlossen. Die Taktsignale müssen über Anschluss 1 und 2 von HB-SW2 laufen. HB-SW1
      mustern wir morgen aus.
  switch-rolled-back:
    from: Robin, Netzwerkteam
    says: >-
      CHG-41 wurde zurückgenommen. Die Taktsignale müssen über Anschluss 1 und 2 von HB-SW1 laufen. HB-SW2
      holt der Hersteller morgen wegen eines Rückrufs ab.
  subnet-completed:
    from: Alex, Serverteam
    says: >-
      CHG-42 ist abgeschlossen. Das private Subnetz ist jetzt 192.168.20.0, weil die neue Filiale das alte
      benötigt.
  subnet-rolled-back:
    from: Alex, Serverteam
    says: >-
      CHG-42 wurde zurückgenommen. Das private Subnetz bleibt 192.168.10.0, weil das neue für VPN-Clients
      reserviert ist.
tempting:
  restarts-the-active-node: >-
    Ein Neustart ändert weder Kabel noch Adressen. Beim aktiven Knoten unterbricht er nur die Arbeit der
    Benutzer.
  only-moves-the-cable: >-
    Beide Knoten sind nun am selben Switch, liegen aber noch in verschiedenen Subnetzen. Testen Sie eine
    Reparatur, bevor Sie sie als erledigt melden.
lessons:
  - >-
    Ein Unterschied zwischen zwei Knoten zeigt nicht, welcher falsch konfiguriert ist. Lesen Sie das
    Änderungsticket, bevor Sie eine Einstellung vom anderen Knoten übernehmen.
  - >-
    Eine richtige Reparatur kann wirkungslos erscheinen. Verursachen zwei Fehler dasselbe Symptom, bleibt es
    bestehen, bis beide behoben sind. Teilen Sie Ihrem Team jede Änderung mit.
