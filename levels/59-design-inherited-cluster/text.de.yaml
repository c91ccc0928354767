title: Den Cluster einer Hilfsorganisation verbessern
summary: >-
  Der Cluster einer Hilfsorganisation fällt so oft aus wie ein einzelner Server. Holen Sie das Beste aus einem
  kleinen Budget heraus.
briefing:
  - >-
    Kunde: Harbor Relief ist eine Hilfsorganisation mit 800 Outlook-Benutzern. Ein früherer Ehrenamtlicher hat
    den Cluster aus gespendeter Hardware aufgebaut, doch die E-Mail fällt weiterhin mehrere Stunden im Jahr
    aus. Der Vorstand hat ein kleines Budget für Verbesserungen bewilligt.
  - >-
    Standort: Alle Geräte im Rack und die Lizenzen für zwei Knoten gehören der Organisation. Die Verkabelung
    können Sie kostenlos ändern. Der Strom fällt etwa viermal im Jahr für jeweils eine halbe Stunde aus.
  - >-
    Aufgabe: Entwerfen Sie ein System, das im Budget bleibt und die Zielvorgabe für die Ausfallzeit erfüllt.
    Kaufen und verkabeln Sie die Teile, füllen Sie das Entwurfsblatt aus, und wählen Sie dann „Erstellen und
    testen“. Sie können beliebig oft testen, bevor Sie einen Entwurf einreichen.
objectives:
  design:
    title: Einen Entwurf einreichen, der die Anforderungen erfüllt
    hints:
      - >-
        Testen Sie den Cluster im jetzigen Zustand. Das größte Risiko lässt sich kostenlos beseitigen.
      - >-
        Das Budget reicht nicht, um jedes Risiko zu beseitigen. Suchen Sie nach Anschaffungen, die mehrere
        Zeilen der Ausfalltabelle verbessern.
      - - Tragen Sie auf dem Entwurfsblatt NODE2 als Standbyknoten von EVS1 ein.
        - >-
          Kaufen Sie einen zweiten Uplink-Switch, und verbinden Sie ihn mit dem ersten. Schließen Sie NODE2 an
          den neuen Switch an und DC1 an beide Switches.
        - >-
          Kaufen Sie eine große USV, und schließen Sie sie und die PDU an die Einspeisung an. Versorgen Sie
          die Knoten und das Speichersystem über beide. Schließen Sie DC1 und den ersten Switch an die USV an,
          den zweiten Switch an die PDU.
designs:
  solution: Ein zweiter Switch und eine große USV
  second-controller: Zweiter Switch, zweiter Domänencontroller und kleine USV
lessons:
  - >-
    Testen Sie einen übernommenen Cluster, bevor Sie etwas kaufen. Besitzer und Verkabelung zu korrigieren ist
    kostenlos und kann mehr bewirken als neue Hardware.
  - >-
    Reicht das Budget nicht für alle Risiken, dokumentieren Sie diejenigen, die Sie akzeptieren. Der
    Entwurfsbericht zeigt dem Kunden, wofür er als Nächstes Geld ausgeben sollte.
