title: Exchange-Knoten stilllegen
summary: >-
  Entfernen Sie vor dem nächsten Failover einen leeren virtuellen Exchange-Server und den zugehörigen Knoten
  ordnungsgemäß aus dem Cluster.
briefing:
  - >-
    Situation: Es ist Samstag, 10:00 Uhr. Alle Postfächer wurden von EVS3 auf EVS1 und EVS2 verschoben.
    Möglicherweise hat EVS3 aber noch Rollen, auf die andere Server angewiesen sind. Der zugehörige Knoten
    NODE3 wird heute Nachmittag an eine andere Abteilung übergeben.
  - >-
    Aufgabe: Weder EVS3 noch seine Gruppe dürfen im Cluster oder in Active Directory zurückbleiben. Bei der
    Übergabe darf NODE3 kein Exchange mehr enthalten und nicht mehr zum Cluster gehören. Schon 40 Minuten nach
    der Deinstallation von Exchange kann ein anderer Knoten ausfallen. Bis dahin müssen die Arbeiten
    abgeschlossen sein, und das Failover muss automatisch erfolgen.
  - >-
    Hinweise: Entfernen Sie EVS3 und löschen Sie erst danach seine Gruppe. Es genügt nicht, EVS3 offline zu
    schalten, denn solange er in Active Directory eingetragen ist, senden andere Server Nachrichten an ihn.
    Deinstallieren Sie dann Exchange und entfernen Sie den Knoten. Solange NODE3 zum Cluster gehört, kann er
    auch ohne Exchange als Failoverziel gewählt werden. „Überwachung und Status“ meldet EVS2 und EVS3 als
    kritisch, weil dort auf jedem Server ein MTA erwartet wird. Nur EVS1 hat einen, Sie können die Meldung
    also ignorieren.
  - >-
    Hinweis: Sie benötigen den Exchange-System-Manager, die Clusterverwaltung und Exchange-Setup.
information:
  - label: EVS1
    value: 300 Benutzer, auf NODE1, enthält den MTA des Clusters
  - label: EVS2
    value: 250 Benutzer, auf NODE2
  - label: EVS3
    value: Keine Benutzer, auf NODE3; Rollen auf EVS1 oder EVS2 übertragen
  - label: Datenträger U
    value: In der Gruppe EVS3; wird nicht mehr benötigt
  - label: NODE4
    value: Passiver Knoten
objectives:
  server:
    title: EVS3 aus Cluster und Active Directory entfernen
    hints:
      - >-
        Suchen Sie die Ressource, über die EVS3 in Active Directory registriert wurde. Das Kontextmenü dieser
        Ressource enthält einen Befehl zum Entfernen des virtuellen Servers. Der Befehl ist nur verfügbar,
        wenn alle Voraussetzungen erfüllt sind.
      - >-
        Schalten Sie die Gruppe EVS3 offline und öffnen Sie das Kontextmenü der Systemaufsicht. Wählen Sie
        nicht „Löschen“. Wenn der Befehl zum Entfernen deaktiviert ist, gibt eine Meldung an, welche Rolle Sie
        zuerst übertragen müssen.
      - - Öffnen Sie den Exchange-System-Manager.
        - >-
          Klicken Sie unter „Routinggruppen“ > First Routing Group > „Mitglieder“ mit der rechten Maustaste
          auf EVS1 und wählen Sie „Als Master festlegen“.
        - >-
          Öffnen Sie unter „Empfänger“ die Eigenschaften des Empfängeraktualisierungsdienstes und wählen Sie
          EVS1 aus.
        - Schalten Sie in der Clusterverwaltung die Gruppe EVS3 offline.
        - >-
          Falls Sie die Systemaufsicht bereits gelöscht haben, erstellen Sie die Ressource mit demselben Namen
          und denselben Abhängigkeiten neu.
        - >-
          Klicken Sie mit der rechten Maustaste auf EVS3 System Attendant und wählen Sie „Virtuellen
          Exchange-Server entfernen“.
        - Löschen Sie die übrigen Ressourcen der Gruppe EVS3 und dann die Gruppe.
  program:
    title: Exchange auf NODE3 deinstallieren
    hints:
      - Um Exchange zu deinstallieren, führen Sie Setup erneut aus.
      - >-
        Führen Sie Setup lokal auf NODE3 aus. Die Deinstallation ist nur möglich, wenn sich auf dem Knoten
        kein virtueller Server befindet.
      - - Wählen Sie auf NODE3 „Start“ > „Exchange-CD“ > „Setup“.
        - >-
          Wählen Sie auf der Seite „Komponentenauswahl“ die Aktion „Entfernen“ und schließen Sie den
          Assistenten ab.
  node:
    title: NODE3 aus dem Cluster entfernen
    hints:
      - >-
        Solange NODE3 zum Cluster gehört, kommt er als Failoverziel infrage. Ein virtueller Server könnte dort
        jedoch nicht starten.
      - >-
        Bevor Sie einen Knoten in der Clusterverwaltung entfernen können, müssen Sie den Clusterdienst auf
        diesem Knoten beenden.
      - >-
        Öffnen Sie auf einem anderen Knoten die Clusterverwaltung. Klicken Sie mit der rechten Maustaste auf
        NODE3 und wählen Sie „Clusterdienst beenden“. Sobald NODE3 inaktiv ist, wählen Sie „Knoten entfernen“.
  survive:
    title: Knotenausfall überstehen
    hints:
      - Wenn Sie die vorherigen Ziele erreicht haben, sind keine weiteren Maßnahmen nötig.
      - NODE4 ist der einzige passive Knoten, auf dem Exchange installiert ist.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - >-
          Falls der Start von EVS1 auf einem Knoten ohne Exchange fehlgeschlagen ist, verschieben Sie die
          Gruppe auf NODE4 und schalten Sie sie online.
lessons:
  - >-
    Auch ein Server ohne Postfächer kann Routinggruppenmaster sein oder den Empfängeraktualisierungsdienst
    ausführen. Übertragen Sie diese Rollen, bevor Sie den Server entfernen.
  - >-
    Um einen leeren virtuellen Server zu entfernen, schalten Sie ihn zunächst offline. Wählen Sie dann im
    Kontextmenü der Systemaufsicht „Virtuellen Exchange-Server entfernen“. Wenn Sie die Ressource nur löschen,
    bleibt das Serverobjekt in Active Directory zurück.
  - >-
    Löschen Sie auch die Gruppe eines entfernten virtuellen Servers. Sie behält offline ihre
    Antiaffinitätsklasse, sodass der Cluster ihren Knoten beim Failover eines anderen virtuellen Servers
    meidet.
  - Den virtuellen Server mit dem Message Transfer Agent (MTA) müssen Sie zuletzt entfernen.
  - >-
    Deinstallieren Sie Exchange mit dem Setupprogramm. Auf dem letzten Knoten entfernt Setup auch die
    Exchange-Ressourcentypen aus dem Cluster.
  - >-
    Wenn ein Knoten nach der Deinstallation von Exchange weiterhin als möglicher Besitzer eingetragen ist,
    kann er als Failoverziel gewählt werden. Der virtuelle Server startet dort jedoch nicht.
