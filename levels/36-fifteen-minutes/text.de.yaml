title: "Bereitschaft: 15 Minuten"
summary: >-
  Sie haben am späten Freitagnachmittag Bereitschaft. Bis zum Feierabend müssen Sie eine geplante Änderung
  vornehmen und zwei Ausfälle bewältigen.
briefing:
  - >-
    Situation: Es ist Freitag, 16:40 Uhr. Ihre Kollegen gehen ins Wochenende, und Sie haben bis 16:55 Uhr
    Bereitschaft. Beide Clusterknoten laufen fehlerfrei. Stromversorgung und Speicherpfade sind redundant
    ausgelegt.
  - >-
    Aufgabe: Beheben Sie die Störungen, die während Ihrer Schicht auftreten, samt ihren Ursachen. Lassen Sie
    außerdem das Failback von EVS1 auf seinen bevorzugten Besitzer zu, möglichst im Zeitfenster von 2:00 bis
    4:00 Uhr, wenn der automatische Wechsel niemanden stört. Bei Schichtende müssen alle Postfächer verfügbar
    sein. Die Schicht dauert 15 simulierte Minuten.
  - >-
    Hinweise: Störungen treten zufällig und ohne Vorwarnung auf. Die Benutzer melden sich, sobald sie ein
    Problem bemerken. Ein ausgefallener Knoten steht erst nach der Reparatur wieder als Failoverziel zur
    Verfügung. Das Failback stellen Sie in der Clusterverwaltung in den Eigenschaften der Gruppe ein.
information:
  - label: Freie Steckdosen
    value: PDU-A, OUT4 bis OUT7; UPS-A, OUT2 und OUT6
  - label: Standardgateway
    value: 10.1.0.1
objectives:
  work:
    title: Failback für EVS1 zulassen
    hints:
      - >-
        Das Failback wird pro Gruppe konfiguriert. Jedes Failback unterbricht den Postfachzugriff für etwa
        eine Minute.
      - >-
        Öffnen Sie in der Clusterverwaltung die Eigenschaften der Gruppe EVS1 und klicken Sie auf die
        Registerkarte „Failback“.
      - - Wählen Sie „Failback zulassen“ und legen Sie das Zeitfenster auf 2 bis 4 Uhr fest.
  shift:
    title: Postfachzugriff für alle bei Schichtende sicherstellen
    hints:
      - >-
        Ein automatisches Failover stellt den Betrieb wieder her, aber nicht die Redundanz. Prüfen Sie nach
        jedem Ausfall, welche Komponenten Sie reparieren müssen.
      - >-
        Wenn ein Knoten ausgefallen ist, prüfen Sie am Rack die Stromversorgung. Auf dem Serverbildschirm
        sehen Sie, ob Windows noch reagiert. Wenn beide Knoten laufen, prüfen Sie die Verbindungs-LEDs und
        pingen Sie das Standardgateway an, bevor Sie EVS1 verschieben.
      - - "{fixes}"
        - >-
          Lesen Sie diesen Hinweis nach jeder Störung erneut. Er nennt die Reparaturen für alle bisher
          aufgetretenen Fehler.
twists:
  noise-path: >-
    Einer der beiden Speicherpfade war 20 Sekunden lang unterbrochen. Ein Eingriff war nicht erforderlich.
  noise-heartbeat: >-
    Im privaten Netzwerk gingen kurzzeitig einige Taktsignale verloren. Ein Eingriff war nicht erforderlich.
  noise-router: Der Router war 15 Sekunden lang nicht erreichbar. Ein Eingriff war nicht erforderlich.
  first-power: "{hit:first|Der aktive Knoten} fiel aus, weil beide Stromkabel abgezogen wurden."
  first-hang: Auf {hit:first|dem aktiven Knoten} reagierte Windows nicht mehr.
  first-cable: An NODE1 wurde das Kabel zum öffentlichen Netzwerk abgezogen.
  first-port: Der Switchport, an den NODE1 angeschlossen war, fiel aus.
  second-power: "{hit:second|Der aktive Knoten} fiel aus, weil beide Stromkabel abgezogen wurden."
  second-hang: Auf {hit:second|dem aktiven Knoten} reagierte Windows nicht mehr.
  second-disk: In {hit:second|dem aktiven Knoten} fiel der Systemdatenträger aus.
causes:
  first-power:
    fix:
      - >-
        Verbinden Sie an {hit:first|dem ausgefallenen Knoten} PSU1 mit PDU-A und PSU2 mit UPS-A. Drücken Sie
        dann den Netzschalter.
    takeaway: >-
      Schließen Sie nach einem Stromausfall wieder beide Netzteile an. Der Server startet zwar mit einem
      Kabel, seine Stromversorgung ist dann aber nicht redundant.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  first-hang:
    fix:
      - >-
        Halten Sie an {hit:first|dem ausgefallenen Knoten} den Netzschalter gedrückt, bis sich der Server
        ausschaltet. Schalten Sie ihn dann wieder ein.
    takeaway: >-
      Ein Server hat auch dann Strom und leuchtende Verbindungs-LEDs, wenn Windows nicht mehr reagiert. Prüfen
      Sie deshalb auch den Bildschirm oder senden Sie einen Ping.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  first-cable:
    fix:
      - Verbinden Sie NIC1 von NODE1 mit einem freien Port von LAN-SW1.
    takeaway: >-
      Prüfen Sie zuerst die Verkabelung. Eine erloschene Verbindungs-LED fällt sofort auf und erklärt oft
      viele Fehler in den Protokollen.
    question: Welche Verbindungs-LEDs müssten leuchten, und leuchten sie tatsächlich?
  first-port:
    fix:
      - Stecken Sie das Kabel von NIC1 an NODE1 von Port 2 auf einen freien Port von LAN-SW1 um.
    takeaway: >-
      Wenn trotz angeschlossenem Kabel keine Verbindung besteht, probieren Sie einen anderen Switchport. So
      unterscheiden Sie in Sekunden einen defekten Port von einem defekten Adapter.
    question: Welche Verbindungs-LEDs müssten leuchten, und leuchten sie tatsächlich?
  second-power:
    fix:
      - >-
        Verbinden Sie an {hit:second|dem ausgefallenen Knoten} PSU1 mit PDU-A und PSU2 mit UPS-A. Drücken Sie
        dann den Netzschalter.
    takeaway: >-
      Schließen Sie nach einem Stromausfall wieder beide Netzteile an. Der Server startet zwar mit einem
      Kabel, seine Stromversorgung ist dann aber nicht redundant.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  second-hang:
    fix:
      - >-
        Halten Sie an {hit:second|dem ausgefallenen Knoten} den Netzschalter gedrückt, bis sich der Server
        ausschaltet. Schalten Sie ihn dann wieder ein.
    takeaway: >-
      Ein Server hat auch dann Strom und leuchtende Verbindungs-LEDs, wenn Windows nicht mehr reagiert. Prüfen
      Sie deshalb auch den Bildschirm oder senden Sie einen Ping.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
  second-disk:
    fix:
      - >-
        Vergewissern Sie sich, dass EVS1 auf dem anderen Knoten online ist. Der Austausch des
        Systemdatenträgers in {hit:second|dem ausgefallenen Knoten} und die Wiederherstellung von Windows
        können bis nach Ihrer Schicht warten.
    takeaway: >-
      Ein Knoten mit defektem Systemdatenträger muss wiederhergestellt oder neu installiert werden. Halten Sie
      für jeden Knoten eine aktuelle ASR-Sicherung bereit.
    question: Was zeigen die LEDs und der Bildschirm des nicht verfügbaren Knotens?
tickets:
  noise-path:
    from: Storage-Team
    says: >-
      Zur Information: Das Speichersystem hat kurz einen Portfehler gemeldet. Inzwischen ist wieder alles in
      Ordnung.
  noise-heartbeat:
    from: Tom, Ihr Kollege
    says: >-
      Ich habe im Systemprotokoll eine Warnung gesehen. Am liebsten würde ich vorsichtshalber ein Failover
      auslösen. Wie ist der Stand?
  noise-router:
    from: Jan Peters, Vertrieb
    says: >-
      Gerade ging kurz gar nichts mehr, nicht einmal das Internet. Lag das an Ihrem Mailserver?
  first-power:
    from: Petra Lang, Buchhaltung
    says: Outlook versucht die ganze Zeit, eine Verbindung herzustellen.
  first-hang:
    from: Petra Lang, Buchhaltung
    says: Outlook reagiert nicht mehr. Eine Fehlermeldung bekomme ich nicht.
  first-cable:
    from: Petra Lang, Buchhaltung
    says: >-
      Gerade hat jemand eine Leiter aus dem Serverraum getragen. Ist mit dem Mailserver alles in Ordnung?
  first-port:
    from: Petra Lang, Buchhaltung
    says: Gibt es ein Problem mit dem Mailserver? Der Dateiserver funktioniert.
  second-power:
    from: Ines Wolff, Vorstandsbüro
    says: Outlook versucht die ganze Zeit, eine Verbindung herzustellen.
  second-hang:
    from: Ines Wolff, Vorstandsbüro
    says: Outlook reagiert nicht mehr. Eine Fehlermeldung bekomme ich nicht.
  second-disk:
    from: Ines Wolff, Vorstandsbüro
    says: Liegt es an mir, oder ist der Mailserver ausgefallen?
lessons:
  - >-
    Ein Cluster mit zwei Knoten fängt den ersten Knotenausfall automatisch ab. Einen zweiten Ausfall übersteht
    der Cluster nur, wenn Sie den ersten Knoten inzwischen repariert haben.
  - >-
    Beginnen Sie mit der Reparatur, sobald die Postfächer wieder verfügbar sind. Der Cluster bleibt gefährdet,
    bis die Redundanz wiederhergestellt ist.
