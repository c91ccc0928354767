title: Entwurf für eine Versicherung mit zwei Standorten
summary: >-
  Eine Versicherung hat direkt nach einem Hochwasser am meisten zu tun. Ihre E-Mail darf nicht von einem
  einzelnen Gebäude abhängen.
briefing:
  - >-
    Kunde: Willamette Mutual ist eine Versicherung mit 1.200 Outlook-Benutzern. Beide Niederlassungen liegen
    am Fluss, und jede wird voraussichtlich etwa alle fünf Jahre überflutet. Ein überfluteter Serverraum fällt
    drei Tage lang aus.
  - >-
    Standorte: In Portland und Salem gibt es je ein Rack und eine Stromeinspeisung. Der einzige
    Domänencontroller steht in Portland. Die Benutzer erreichen an beiden Standorten einen Switch mit Uplink.
    Jedes Kabel zwischen den Standorten ist eine kostenpflichtige Standleitung.
  - >-
    Aufgabe: Entwerfen Sie ein System, das im Budget bleibt und die Zielvorgabe für die Ausfallzeit erfüllt.
    Kaufen und verkabeln Sie die Teile, füllen Sie das Entwurfsblatt aus, und wählen Sie dann „Erstellen und
    testen“. Sie können beliebig oft testen, bevor Sie einen Entwurf einreichen.
objectives:
  design:
    title: Einen Entwurf einreichen, der die Anforderungen erfüllt
    hints:
      - >-
        Listen Sie alles auf, was ein virtueller Server zum Betrieb braucht. Was davon würde fehlen, wenn
        einer der Standorte ausfiele?
      - >-
        Daten und Quorum müssen an jedem der beiden Standorte erhalten bleiben. Werden drei Stimmen auf zwei
        Standorte verteilt, hat immer ein Standort die Mehrheit.
      - - >-
          Installieren Sie an jedem Standort einen Knoten, ein Speichersystem mit Spiegelung, einen
          Uplink-Switch, einen Domänencontroller und eine PDU. Verbinden Sie jeden Knoten mit dem lokalen
          Speichersystem und Switch.
        - >-
          Verlegen Sie drei Kabel zwischen den Standorten: eines zwischen den Switches, eines zwischen den
          Speichersystemen und ein Crossoverkabel zwischen den Knoten.
        - >-
          Wählen Sie auf dem Entwurfsblatt einen Quorumdatenträger und das zweite Speichersystem als Spiegel
          aus. Fügen Sie einen virtuellen Server mit beiden Knoten als Besitzern hinzu.
designs:
  solution: Ein aktiver Standort, ohne USV
  both-active: Zwei aktive Standorte mit je einer USV
lessons:
  - >-
    Ein Cluster übersteht den Verlust eines Standorts nur, wenn der andere Standort einen Knoten, eine Kopie
    der Daten, einen Domänencontroller, einen Uplink und das Quorum hat. Ein gespiegelter Quorumdatenträger
    ist an beiden Standorten verfügbar. Ein Hauptknotensatz übersteht dagegen den Verlust des Standorts mit
    den meisten Stimmen nicht.
  - >-
    Ein vollständiger zweiter Standort fängt auch den Ausfall eines Switches, eines Speichersystems oder einer
    Stromeinspeisung ab. Sie brauchen daher nicht an beiden Standorten alles doppelt.
