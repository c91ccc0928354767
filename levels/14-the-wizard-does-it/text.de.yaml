title: Einzelknotencluster erweitern
summary: >-
  Ein Einzelknotencluster mit lokalem Quorum ist in den Produktivbetrieb gegangen. Fügen Sie einen zweiten
  Knoten hinzu und bereiten Sie ihn für das Failover vor.
briefing:
  - >-
    Situation: Es ist Donnerstag, 13:00 Uhr. NODE1 wurde zum Testen von Exchange als Einzelknotencluster mit
    lokalem Quorum eingerichtet. Inzwischen arbeiten 200 Benutzer produktiv mit EVS1. NODE2 ist verkabelt und
    läuft, gehört aber noch nicht zum Cluster.
  - >-
    Aufgabe: Bis 15:00 Uhr muss NODE2 zum Cluster gehören und EVS1 automatisch übernehmen können. Kurz danach
    fällt der aktive Knoten aus.
  - >-
    Hinweis: Sie benötigen die Clusterverwaltung und Exchange-Setup.
objectives:
  two:
    title: NODE2 zum Cluster hinzufügen
    hints:
      - >-
        Der Assistent zeigt an, warum NODE2 nicht hinzugefügt werden kann. Prüfen Sie, wo das Quorum
        gespeichert ist und ob ein zweiter Knoten darauf zugreifen könnte.
      - >-
        Ein lokales Quorum unterstützt nur einen Knoten. Ein Datenträger, von dem keine andere Ressource
        abhängt, ist bereits online und eignet sich als Quorum.
      - - Wählen Sie in den Clustereigenschaften auf der Registerkarte „Quorum“ die Ressource Disk Q aus.
        - >-
          Wählen Sie „Datei“ > „Verbindung öffnen“ > „Dem Cluster Knoten hinzufügen“ und geben Sie NODE2 an.
          Das Kennwort finden Sie unter „Namen und Adressen“.
  grown:
    title: NODE2 für das Failover vorbereiten
    hints:
      - NODE2 gehört jetzt zum Cluster. Was fehlt noch, damit die Systemaufsicht dort starten kann?
      - >-
        In der oberen Leiste wird weiterhin „Gefährdet“ angezeigt. Auf allen möglichen Besitzern des
        virtuellen Servers muss dieselbe Software installiert sein.
      - >-
        Installieren Sie Exchange auf NODE2 unter demselben Pfad wie auf NODE1. Warten Sie, bis Setup
        abgeschlossen ist.
  survive:
    title: Serverausfall überstehen ({hit:node-lost|aktiver Knoten})
    hints:
      - >-
        Wenn in der oberen Leiste kein Risiko angezeigt wird, müssen Sie nicht eingreifen. Warten Sie, bis der
        Knoten ausfällt.
      - >-
        Öffnen Sie die Clusterverwaltung auf dem verbleibenden Knoten und beobachten Sie das Failover von
        EVS1.
      - - Wählen Sie in der oberen Leiste „Zur nächsten Warnung vorspulen“.
        - >-
          Falls EVS1 auf NODE2 nicht startet, prüfen Sie, ob Setup dort abgeschlossen ist. Außerdem müssen
          beide Knoten mögliche Besitzer aller EVS1-Ressourcen sein.
lessons:
  - >-
    Ein Einzelknotencluster kann ausgefallene Ressourcen neu starten, bietet aber kein Failover. Solange der
    Cluster ein lokales Quorum verwendet, können Sie keinen Knoten hinzufügen.
  - >-
    Ein neuer Knoten wird automatisch möglicher Besitzer jeder Ressource, die auf allen bisherigen Knoten
    laufen darf. Die Anwendung müssen Sie dort jedoch selbst installieren.
