cases:
  - id: 293-call-center
    objective: 70-293.plan-clusters
    given:
      nodes: [CC1, CC2, CC3]
      quorum: mns
      computers: [FILES]
      editions: { ORION: enterprise, VEGA: standard, LYRA: web, RIGEL: datacenter }
      groups:
        - { name: DIALER, owner: CC1, resources: [{ name: Dialer }] }
        - { name: ROUTER, owner: CC1, resources: [{ name: Router }] }
    text:
      en:
        title: Brightwater Contact Services
        parts:
          - heading: Company overview
            lines:
              - Brightwater Contact Services runs a call center with 900 agents for utilities and airlines.
                Its contracts include penalties for every minute in which calls cannot be routed.
          - heading: Existing environment
            lines:
              - A majority node set cluster has three nodes, CC1, CC2 and CC3, which joined in that order.
                They run the 32-bit version of Windows Server 2003, Enterprise Edition with SP1. There is no
                shared storage.
              - The DIALER and ROUTER groups contain stateless applications and normally run on CC1, which has
                the most processors. CC2 and CC3 can each handle only one of the two groups at peak times.
              - Four 32-bit servers are left over from another project. ORION runs Enterprise Edition, VEGA
                runs Standard Edition, LYRA runs Web Edition, and RIGEL runs Datacenter Edition of Windows
                Server 2003. All are domain members on supported hardware.
              - Nodes are shut down one at a time for monthly hardware maintenance.
          - heading: Business requirements
            lines:
              - From next year, the cluster must keep running if a node fails while another is shut down for
                maintenance. New servers can be purchased then, but as few as possible.
              - This year, there is no budget for hardware or licenses.
          - heading: Technical requirements
            lines:
              - If CC1 fails, DIALER must move to CC3, which has the telephony gateway in its rack, and no
                node may be overloaded.
              - Leftover servers must keep their current operating system, and the cluster configuration must
                be supported by Microsoft.
      de:
        title: Brightwater Kundenservice
        parts:
          - heading: Unternehmensübersicht
            lines:
              - Brightwater betreibt mit 900 Agenten ein Callcenter für Versorger und Fluggesellschaften. Die
                Verträge sehen Vertragsstrafen für jede Minute vor, in der Anrufe nicht vermittelt werden können.
          - heading: Vorhandene Umgebung
            lines:
              - Ein Hauptknotensatz-Cluster hat die Knoten CC1, CC2 und CC3, die in dieser Reihenfolge
                beigetreten sind. Sie führen die 32-Bit-Version von Windows Server 2003 Enterprise Edition mit
                SP1 aus. Gemeinsamen Speicher gibt es nicht.
              - Die Gruppen DIALER und ROUTER enthalten zustandslose Anwendungen und laufen normalerweise auf
                CC1, dem Knoten mit den meisten Prozessoren. CC2 und CC3 bewältigen zu Spitzenzeiten jeweils
                nur eine der beiden Gruppen.
              - Aus einem anderen Projekt sind vier 32-Bit-Server mit Windows Server 2003 übrig. ORION hat die
                Enterprise Edition, VEGA die Standard Edition, LYRA die Web Edition und RIGEL die Datacenter
                Edition. Alle sind Domänenmitglieder mit unterstützter Hardware.
              - Zur monatlichen Hardwarewartung werden die Knoten einzeln heruntergefahren.
          - heading: Geschäftliche Anforderungen
            lines:
              - Ab nächstem Jahr muss der Cluster weiterlaufen, wenn ein Knoten ausfällt, während ein anderer
                gewartet wird. Dann dürfen Server beschafft werden, aber so wenige wie möglich.
              - In diesem Jahr gibt es kein Budget für Hardware oder Lizenzen.
          - heading: Technische Anforderungen
            lines:
              - Fällt CC1 aus, muss DIALER zu CC3 wechseln, in dessen Rack das Telefoniegateway steht. Dabei
                darf kein Knoten überlastet werden.
              - Die übrig gebliebenen Server müssen ihr Betriebssystem behalten, und die Clusterkonfiguration
                muss von Microsoft unterstützt werden.
    items:
      - id: 293-call-center-next-year
        point: 293-choosing-a-quorum-model
        cites: [Q-31, Q-3, Q-37]
        handbook: majority
        goal:
          - { shutdown: CC3 }
          - { wait: 5m }
          - { fault: { kind: power, node: CC1 } }
          - { wait: 3m }
          - { expect: { node: CC2, state: Up } }
          - { expect: { group: ROUTER, ownerNot: CC1, state: Online } }
        options:
          - { id: five, right: true, do: [{ add: CC4 }, { wait: 10m }, { add: CC5 }, { wait: 10m }] }
          - { id: four, do: [{ add: CC4 }, { wait: 10m }] }
          - {
              id: witness,
              do: [{ run: 'cluster res "Majority Node Set" /priv MNSFileShare=\\FILES\witness' }],
            }
          - { id: pause, do: [{ pause: CC3 }] }
        text:
          en:
            question: >-
              You are preparing next year's budget request and the new maintenance procedure for the cluster.

              You need to recommend a design that meets next year's business requirements at the lowest cost.
              What should you recommend?
            options:
              five: Expand the cluster to five nodes.
              four: Expand the cluster to four nodes.
              witness: Keep three nodes, and add a file share witness.
              pause: "Keep three nodes, and pause each node before you shut it down."
            why:
              five: Three of five nodes are a majority, so two can be unavailable at the same time.
              four: A four-node set needs three nodes, so it tolerates only one missing node, like the current cluster.
              witness:
                In Windows Server 2003, the witness is for two-node clusters. Even as a fourth vote, it would leave
                only two of four.
              pause: A paused node still counts as a configured node, so one remaining node is not a majority.
          de:
            question: >-
              Sie bereiten den Budgetantrag für nächstes Jahr und das neue Wartungsverfahren für den Cluster
              vor.

              Sie müssen einen möglichst günstigen Entwurf empfehlen, der die geschäftlichen Anforderungen für
              das nächste Jahr erfüllt. Was empfehlen Sie?
            options:
              five: Den Cluster auf insgesamt fünf Knoten erweitern.
              four: Den Cluster auf insgesamt vier Knoten erweitern.
              witness: Bei drei Knoten bleiben und einen Dateifreigabezeugen hinzufügen.
              pause: "Bei drei Knoten bleiben und jeden Knoten vor dem Herunterfahren anhalten."
            why:
              five: Drei von fünf Knoten sind die Mehrheit. Zwei dürfen also gleichzeitig fehlen.
              four: Bei vier Knoten sind drei nötig. Wie bisher darf also nur einer fehlen.
              witness:
                In Windows Server 2003 ist der Zeuge für zwei Knoten gedacht. Selbst als vierte Stimme blieben nur
                zwei von vier.
              pause: Ein angehaltener Knoten zählt weiter als konfiguriert. Ein verbleibender Knoten ist keine Mehrheit.
      - id: 293-call-center-replacement
        point: node-edition
        cites: [L-45, L-1, L-2]
        handbook: requirements
        steps: [{ stopService: CC2 }, { wait: 1m }, { evict: CC2 }, { wait: 1m }]
        goal:
          - { wait: 10m }
          - { fault: { kind: power, node: CC1 } }
          - { wait: 3m }
          - { expect: { group: ROUTER, ownerNot: CC1, state: Online } }
        options:
          - { id: orion, right: true, do: [{ add: ORION }] }
          - { id: vega, do: [{ add: VEGA }] }
          - { id: lyra, do: [{ add: LYRA }] }
          - { id: rigel, do: [{ add: RIGEL }] }
        text:
          en:
            question: >-
              In October, the system board of CC2 becomes unreliable and cannot be replaced. You evict the
              node.

              You need to restore the cluster to three nodes this year. Your solution must meet the business
              and technical requirements. Which server should you add?
            options: { orion: ORION, vega: VEGA, lyra: LYRA, rigel: RIGEL }
            why:
              orion: It runs Enterprise Edition, like the existing nodes.
              vega: Standard Edition supports Network Load Balancing but not server clusters.
              lyra: Web Edition does not include the Cluster service.
              rigel: Datacenter Edition supports server clusters, but Microsoft does not support mixing
                editions in one cluster.
          de:
            question: >-
              Im Oktober wird die Hauptplatine von CC2 unzuverlässig und lässt sich nicht ersetzen. Sie
              entfernen den Knoten aus dem Cluster.

              Sie müssen den Cluster noch in diesem Jahr wieder auf drei Knoten bringen und dabei die
              geschäftlichen und technischen Anforderungen erfüllen. Welchen Server fügen Sie hinzu?
            options: { orion: ORION, vega: VEGA, lyra: LYRA, rigel: RIGEL }
            why:
              orion: Er führt wie die vorhandenen Knoten die Enterprise Edition aus.
              vega: Die Standard Edition unterstützt Netzwerklastenausgleich, aber keine Servercluster.
              lyra: Die Web Edition enthält keinen Clusterdienst.
              rigel: Die Datacenter Edition unterstützt Servercluster, aber Microsoft unterstützt keine
                gemischten Editionen in einem Cluster.
      - id: 293-call-center-peak-load
        kind: multiple
        combined: true
        point: 293-preferred-owner-order
        cites: [T-8, P-14]
        handbook: modes
        stated: [nodeOrder]
        steps:
          - { set: { group: DIALER, preferredOwners: [CC1] } }
          - { set: { group: ROUTER, preferredOwners: [CC1, CC3] } }
        exhibit:
          {
            kind: command,
            node: CC1,
            run: ["cluster group DIALER /listowners", "cluster group ROUTER /listowners"],
          }
        goal:
          - { fault: { kind: power, node: CC1 } }
          - { wait: 3m }
          - { expect: { group: DIALER, owner: CC3, state: Online } }
          - { expect: { group: ROUTER, owner: CC2, state: Online } }
        options:
          - { id: dialer, right: true, do: [{ set: { group: DIALER, preferredOwners: [CC1, CC3, CC2] } }] }
          - { id: router, right: true, do: [{ set: { group: ROUTER, preferredOwners: [CC1, CC2, CC3] } }] }
          - { id: dialer-first, do: [{ set: { group: DIALER, preferredOwners: [CC3, CC1, CC2] } }] }
          - { id: router-first, do: [{ set: { group: ROUTER, preferredOwners: [CC2, CC1, CC3] } }] }
          - { id: dialer-numeric, do: [{ set: { group: DIALER, preferredOwners: [CC1, CC2, CC3] } }] }
        text:
          en:
            question: >-
              Both groups are running on CC1. Their preferred owners are shown in the exhibit.

              You need to control where the groups move if CC1 fails. Your solution must meet the technical
              requirements. Which two preferred owner lists should you configure? Each correct answer presents
              part of the solution. (Choose two.)
            exhibit: Preferred owners of the two groups
            options:
              dialer: "DIALER: CC1, CC3, CC2"
              router: "ROUTER: CC1, CC2, CC3"
              dialer-first: "DIALER: CC3, CC1, CC2"
              router-first: "ROUTER: CC2, CC1, CC3"
              dialer-numeric: "DIALER: CC1, CC2, CC3"
            why:
              dialer: A group fails over to the node that follows its current owner in the list, which is CC3.
              router: ROUTER moves to CC2, so it does not share CC3 with DIALER.
              dialer-first: A failover does not start at the top of the list. The node after CC1 is CC2.
              router-first: The node after CC1 is CC3, which would then host both applications.
              dialer-numeric: DIALER would move to CC2 instead of the node next to the gateway.
          de:
            question: >-
              Beide Gruppen laufen auf CC1. Sie prüfen ihre bevorzugten Besitzer (siehe Abbildung).

              Sie müssen gemäß den technischen Anforderungen steuern, wohin die Gruppen bei einem Ausfall von
              CC1 wechseln. Welche zwei Listen bevorzugter Besitzer konfigurieren Sie? Jede richtige Antwort
              ist ein Teil der Lösung. (Wählen Sie zwei Antworten.)
            exhibit: Bevorzugte Besitzer der beiden Gruppen
            options:
              dialer: "DIALER: CC1, CC3, CC2"
              router: "ROUTER: CC1, CC2, CC3"
              dialer-first: "DIALER: CC3, CC1, CC2"
              router-first: "ROUTER: CC2, CC1, CC3"
              dialer-numeric: "DIALER: CC1, CC2, CC3"
            why:
              dialer:
                Eine Gruppe wechselt zu dem Knoten, der in der Liste auf den aktuellen Besitzer folgt, hier also zu
                CC3.
              router: ROUTER wechselt zu CC2 und muss sich CC3 nicht mit DIALER teilen.
              dialer-first: Ein Failover beginnt nicht am Anfang der Liste. Auf CC1 folgt CC2.
              router-first: Auf CC1 folgt CC3, der dann beide Anwendungen ausführen müsste.
              dialer-numeric: DIALER würde zu CC2 wechseln statt zu dem Knoten beim Gateway.
