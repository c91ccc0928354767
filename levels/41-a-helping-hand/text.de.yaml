title: Outlook-Anmeldung schlägt fehl
summary: >-
  Einige Benutzer können nicht auf ihr Postfach zugreifen, obwohl der Cluster keinen Fehler anzeigt. Ein
  neuer Kollege mit Administratorrechten möchte unbedingt helfen.
briefing:
  - >-
    Situation: Es ist Donnerstag, 11:30 Uhr. Tom gehört seit einer Woche zu Ihrem Team und ist seit gestern
    Clusteradministrator. „Wenn Exchange Probleme macht, lösen wir einfach ein Failover aus“, sagt er.
    „Dafür ist der Cluster doch da.“
  - "Aufgabe: Ermitteln und beheben Sie die Ursache der von den Benutzern gemeldeten Probleme."
  - >-
    Vorgaben: Lesen Sie Toms Nachrichten aufmerksam, denn er sagt nicht immer genau, was er geändert hat.
plan:
  - { label: Cluster, value: "MAILCLUS, 10.1.0.30, Knoten NODE1 und NODE2" }
  - { label: Virtueller Exchange-Server, value: "EVS1, 10.1.0.31, Datenträger S" }
  - { label: Freie Steckdosen, value: "PDU-A, OUT4 bis OUT8" }
  - { label: Hilfe bei Reparaturen, value: "Schaltfläche „Techniker rufen“ unter dem Pager" }
  - { label: Domänencontroller und DNS, value: "DC1, 10.1.0.10" }
objectives:
  cause:
    title: Ursache der gemeldeten Probleme beheben
    hints:
      - >-
        Bereits angemeldete Benutzer können weiterarbeiten, aber neue Anmeldungen schlagen fehl. Welcher
        Server authentifiziert die Benutzer?
      - >-
        Prüfen Sie das Anwendungsprotokoll auf NODE1 und testen Sie mit ping die Verbindung zum
        Domänencontroller. Sie dürfen EVS1 jetzt weder verschieben noch neu starten. Ohne Active Directory
        lässt sich die Gruppe nicht wieder online schalten.
      - - Prüfen Sie im Serverraum die Vorder- und Rückseite von DC1.
        - >-
          Schließen Sie das abgezogene Kabel wieder an. DC1 startet automatisch, sobald er mit Strom
          versorgt wird. Exchange versucht alle fünf Minuten, die Verbindung wiederherzustellen.
  survive:
    title: Serverausfall überstehen
    hints:
      - Prüfen Sie nach jeder Nachricht von Tom, ob ein Failover von EVS1 auf NODE2 noch möglich ist.
      - >-
        Prüfen Sie in der Clusterverwaltung den Status beider Knoten. Kontrollieren Sie dann in den
        Eigenschaften der Ressourcen die möglichen Besitzer.
      - - >-
          Stellen Sie sicher, dass NODE2 eingeschaltet ist und der Clusterdienst läuft. Wenn der Knoten
          angehalten ist, wählen Sie „Knoten fortsetzen“.
        - Stellen Sie sicher, dass beide Knoten mögliche Besitzer von Disk S sind.
        - Schalten Sie EVS1 bei Bedarf online.
twists:
  controller-cable: Das Netzwerkkabel des einzigen Domänencontrollers war abgezogen.
  controller-power: Die Stromversorgung des einzigen Domänencontrollers fiel aus.
  pauses: Tom hielt NODE2 an, sodass der Knoten keine Gruppen mehr übernehmen konnte.
  stops: Tom beendete den Clusterdienst auf NODE2.
  pins: Tom entfernte NODE2 aus der Liste der möglichen Besitzer von Disk S.
  shuts-down: Tom fuhr NODE2 versehentlich herunter, statt sich abzumelden.
  failure-power: Der aktive Knoten fiel aus, weil beide Stromkabel abgezogen wurden.
  failure-hang: Auf dem aktiven Knoten reagierte Windows nicht mehr.
  failure-disk: Der Systemdatenträger des aktiven Knotens fiel aus.
tickets:
  controller-cable:
    from: Petra Lang, Buchhaltung
    says: >-
      Ich bin gerade ins Büro gekommen und kann mich nicht bei Outlook anmelden. Bei allen anderen hier
      funktioniert es.
  controller-power:
    from: Jan Peters, Vertrieb
    says: Outlook fragt ständig nach meinem Kennwort, obwohl ich es richtig eingebe!
  pauses:
    from: Tom, Ihr Kollege
    says: >-
      Ich habe NODE2 in der Clusterverwaltung eine Pause gegönnt. Ich gehe jetzt etwas essen!
  stops:
    from: Tom, Ihr Kollege
    says: >-
      Ein Dienst auf NODE2 hat ständig Warnungen protokolliert. Ich habe dafür gesorgt, dass das aufhört.
  pins:
    from: Tom, Ihr Kollege
    says: >-
      Ich habe dafür gesorgt, dass der Exchange-Datenträger bleibt, wo er ist. Gern geschehen!
  shuts-down:
    from: Tom, Ihr Kollege
    says: >-
      Ich habe mir kurz den anderen Knoten angesehen. Das Abmelden hat ungewöhnlich lange gedauert.
  failure-power:
    from: Ines Wolff, Vorstandsbüro
    says: Outlook versucht die ganze Zeit, eine Verbindung herzustellen.
  failure-hang:
    from: Ines Wolff, Vorstandsbüro
    says: Outlook reagiert nicht mehr. Eine Fehlermeldung bekomme ich nicht.
  failure-disk:
    from: Ines Wolff, Vorstandsbüro
    says: Liegt es an mir, oder ist der Mailserver ausgefallen?
tempting:
  fails-over: >-
    Wenn Sie EVS1 auf den anderen Knoten verschieben, weitet sich die Störung auf alle Benutzer aus. Ohne
    Active Directory kann EVS1 auf keinem Knoten starten.
lessons:
  - >-
    Exchange versucht alle fünf Minuten, einen ausgefallenen Domänencontroller zu erreichen. Auch nach der
    Reparatur schlagen neue Anmeldungen fehl, bis Exchange die Verbindung wiederhergestellt hat.
  - Ohne Domänencontroller kann Exchange eine Zeit lang weiterlaufen, aber nicht starten.
  - >-
    Während einer Störung sollte nur eine Person für Änderungen zuständig sein. Alle anderen Administratoren
    sollten ihre Eingriffe vorher mit dieser Person abstimmen.
