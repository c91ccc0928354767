title: Entwurf für eine Anwaltskanzlei
summary: >-
  Eine Kanzlei mit 600 Benutzern braucht zuverlässige E-Mail zu einem festen Preis. Finden Sie heraus, welche
  Ausfälle am meisten ins Gewicht fallen.
briefing:
  - >-
    Kunde: Hale & Moreno ist eine Anwaltskanzlei mit 600 Outlook-Benutzern in einem Gebäude. Im letzten Jahr
    hat die Kanzlei wegen eines E-Mail-Ausfalls eine Gerichtsfrist versäumt. Die Partner haben nun ein Budget
    für ein neues Exchange-System bewilligt.
  - >-
    Standort: Im Serverraum gibt es ein Rack, einen Domänencontroller und eine Stromeinspeisung. Noch ist
    nichts verkabelt. Der Strom fällt etwa viermal im Jahr für jeweils eine halbe Stunde aus. Die Benutzer
    erreichen den Raum nur über einen Switch mit Uplink.
  - >-
    Aufgabe: Entwerfen Sie ein System, das im Budget bleibt und die Zielvorgabe für die Ausfallzeit erfüllt.
    Kaufen und verkabeln Sie die Teile, fügen Sie auf dem Entwurfsblatt einen virtuellen Server hinzu, und
    wählen Sie dann „Erstellen und testen“. Für die übrigen Einstellungen genügen die Standardwerte. Sie
    können beliebig oft testen, bevor Sie einen Entwurf einreichen.
  - >-
    Hinweise: Beginnen Sie mit zwei Servern, einem Switch, einem Speichersystem und einer PDU, denn die
    Einspeisung hat nur vier Steckdosen. Lizenzen zählen zu den Kosten.
objectives:
  design:
    title: Einen Entwurf einreichen, der die Anforderungen erfüllt
    hints:
      - >-
        Beginnen Sie mit dem günstigsten Entwurf, der funktioniert, und testen Sie ihn. Investieren Sie dann
        in die oberste Zeile der Ausfalltabelle.
      - >-
        Ein zweiter Knoten schützt nur vor einem Serverausfall. Wovon hängen beide Knoten außerdem ab?
        Vergleichen Sie auch die Laufzeit jeder USV bei ihrer Last mit der Dauer eines Stromausfalls.
      - - >-
          Kaufen Sie zwei Server mit Steckplätzen, und bauen Sie in jeden eine Netzwerkkarte und einen HBA
          ein. Schließen Sie beide HBAs an ein Speichersystem an, und verbinden Sie die Netzwerkkarten mit
          einem Crossoverkabel.
        - >-
          Kaufen Sie zwei Uplink-Switches und einen zweiten Domänencontroller. Verbinden Sie die Switches
          miteinander, und schließen Sie an jeden einen Knoten und einen Domänencontroller an.
        - >-
          Schließen Sie eine große USV und eine PDU an die Einspeisung an. Versorgen Sie die Knoten und das
          Speichersystem über beide. Schließen Sie einen Switch und seinen Domänencontroller an die USV an,
          die beiden anderen an die PDU.
        - >-
          Fügen Sie auf dem Entwurfsblatt einen virtuellen Server mit einem aktiven Knoten und einem
          Standbyknoten hinzu.
designs:
  solution: Zwei Switches und eine große USV
  two-feeds: Zwei Switches und zwei Stromeinspeisungen
  core-switch: Ein Core-Switch und eine große USV
lessons:
  - >-
    Ein Cluster beseitigt nur den Server als einzelne Fehlerquelle. Stromversorgung, Clientnetzwerk und Active
    Directory können zusammen ebenso viel Ausfallzeit verursachen wie zuvor der Server.
  - >-
    Die erwartete Ausfallzeit ist das Produkt aus Ausfallrate und Ausfalldauer. Ordnen Sie die Risiken nach
    diesem Produkt, und akzeptieren Sie diejenigen, deren Beseitigung mehr kostet, als sie einbringt.
