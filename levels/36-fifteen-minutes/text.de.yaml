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
    Aufgabe: Beheben Sie die Störungen, die während Ihrer Schicht auftreten. Lassen Sie außerdem das Failback
    für EVS1 zu, möglichst im Zeitfenster von 2:00 bis 4:00 Uhr.
  - >-
    Vorgaben: Bei Schichtende müssen alle Postfächer verfügbar sein. Die Schicht dauert 15 Minuten in
    Echtzeit. Störungen treten zufällig und ohne Vorwarnung auf. Die Benutzer melden sich, sobald sie ein
    Problem bemerken. Ein ausgefallener Knoten steht erst nach der Reparatur wieder als Failoverziel zur
    Verfügung.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - { label: Virtueller Exchange-Server, value: "EVS1, 10.1.0.31, Datenträger S" }
  - { label: Freie Steckdosen, value: "PDU-A, OUT4 bis OUT8" }
  - { label: Hilfe bei Reparaturen, value: "Schaltfläche „Techniker rufen“ unter dem Pager" }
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
        sehen Sie, ob Windows noch reagiert. Wenn Sie eine Störung nicht selbst beheben können, rufen Sie
        einen Techniker. Geben Sie dabei Art und Ort der Störung an.
      - - >-
          Wenn die Stromkabel abgezogen sind, schließen Sie diese wieder an. Drücken Sie dann den
          Netzschalter.
        - >-
          Wenn Windows nicht mehr reagiert, halten Sie den Netzschalter gedrückt, bis sich der Server
          ausschaltet. Schalten Sie den Server dann wieder ein.
        - >-
          Um andere Störungen einzugrenzen, prüfen Sie die Ereignisanzeige und die Verbindungs-LEDs. Wenn ein
          Switchport defekt ist, schließen Sie das Kabel an einen freien Port an. Wenn ein Laufwerk voll ist,
          rufen Sie einen Techniker.
twists:
  noise-path: >-
    Einer der beiden Speicherpfade war 20 Sekunden lang unterbrochen. Ein Eingriff war nicht erforderlich.
  noise-heartbeat: >-
    Im privaten Netzwerk gingen kurzzeitig einige Taktsignale verloren. Ein Eingriff war nicht erforderlich.
  noise-router: Der Router war 15 Sekunden lang nicht erreichbar. Ein Eingriff war nicht erforderlich.
  first-power: Der aktive Knoten fiel aus, weil beide Stromkabel abgezogen wurden.
  first-hang: Auf dem aktiven Knoten reagierte Windows nicht mehr.
  first-cable: An NODE1 wurde das Kabel zum öffentlichen Netzwerk abgezogen.
  first-port: Der Switchport, an den NODE1 angeschlossen war, fiel aus.
  second-power: Der aktive Knoten fiel aus, weil beide Stromkabel abgezogen wurden.
  second-hang: Auf dem aktiven Knoten reagierte Windows nicht mehr.
  second-disk: Der Systemdatenträger des aktiven Knotens fiel aus.
tickets:
  noise-path:
    from: Storage-Team
    says: >-
      Zur Information: Das Speichersystem hat kurz einen Portfehler gemeldet. Inzwischen ist wieder alles in
      Ordnung.
  noise-heartbeat:
    from: Tom, Ihr Kollege
    says: >-
      Ich habe im Systemprotokoll eine Warnung gesehen. Sollten wir nicht vorsichtshalber ein Failover
      auslösen?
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
