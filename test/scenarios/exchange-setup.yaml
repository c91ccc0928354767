# yaml-language-server: $schema=../../public/scenario.schema.json
# The prerequisites that Exchange Setup checks on a node before copying files (E-24, E-33 to E-39).
certification: [70-284.prepare-clusters]
cases:
  - id: E-33-setup-wants-the-windows-components-on-each-node
    cites: [E-24, E-33, E-34]
    given:
      nodes: [A, { name: B, components: [dotNet, aspNet, www] }]
    steps:
      - refused: { step: { setup: B }, code: exchange.noPrerequisites }
      - refused: { step: { setup: A }, code: exchange.noMsdtc }
      - installComponents: { node: B, components: [smtp, nntp] }
      - refused: { step: { installComponents: { node: B, components: [smtp] } }, code: job.running }
      - wait: 5m
      - refused: { step: { installComponents: { node: B, components: [smtp] } }, code: components.nothingNew }
      - refused: { step: { setup: B }, code: exchange.noMsdtc }

  - id: E-33-one-missing-component-is-enough
    cites: [E-33]
    given:
      nodes:
        - { name: A, components: [dotNet, www, smtp, nntp] }
        - { name: B, components: [dotNet, aspNet, www, smtp] }
    steps:
      - refused: { step: { setup: A }, code: exchange.noPrerequisites }
      - refused: { step: { setup: B }, code: exchange.noPrerequisites }

  - id: E-33-asp-net-brings-along-what-it-runs-on
    cites: [E-33]
    given:
      nodes: [{ name: A, components: [smtp, nntp] }]
      quorum: local
    steps:
      - installComponents: { node: A, components: [aspNet] }
      - wait: 5m
      - refused: { step: { setup: A }, code: exchange.noMsdtc }

  - id: E-33-a-computer-that-loses-its-power-has-installed-nothing
    cites: [E-33]
    given:
      nodes: [A, { name: B, components: [] }]
    steps:
      - installComponents: { node: B, components: [aspNet, smtp, nntp] }
      - wait: 1m
      - fault: { kind: power, node: B }
      - wait: 1m
      - heal: { kind: power, node: B }
      - within: { time: 10m, expect: { node: B, state: Up } }
      - refused: { step: { setup: B }, code: exchange.noPrerequisites }
      - installComponents: { node: B, components: [aspNet, smtp, nntp] }
      - wait: 5m
      - refused: { step: { setup: B }, code: exchange.noMsdtc }

  - id: E-39b-forestprep-comes-before-domainprep-and-both-before-setup
    cites: [E-24, E-39b]
    given:
      nodes: [A, B]
      prepared: none
    steps:
      - refused: { step: { setup: A }, code: exchange.forestNotPrepared }
      - refused: { step: { setup: { node: A, do: domainPrep } }, code: exchange.forestNotPrepared }
      - setup: { node: A, do: forestPrep }
      - refused: { step: { setup: { node: B, do: forestPrep } }, code: exchange.otherNodePreparing }
      - wait: 15m
      - refused: { step: { setup: A }, code: exchange.domainNotPrepared }
      - setup: { node: B, do: domainPrep }
      - wait: 5m
      - refused: { step: { setup: A }, code: exchange.noMsdtc }

  - id: E-39b-once-is-enough-for-all-nodes-of-the-domain
    cites: [E-39b]
    given:
      nodes: [A, B]
      prepared: forest
    steps:
      - refused: { step: { setup: B }, code: exchange.domainNotPrepared }
      - run: { line: setup /DomainPrep, on: A }
      - wait: 5m
      - refused: { step: { setup: B }, code: exchange.noMsdtc }

  - id: E-39b-without-a-domain-controller-there-is-nothing-to-prepare
    cites: [E-39b]
    given:
      nodes: [A, B]
      prepared: none
    steps:
      - fault: { kind: domainController }
      - refused: { step: { run: { line: setup /ForestPrep, on: A } }, code: directory.unreachable }
      - heal: { kind: domainController }
      - wait: 5m
      - run: { line: setup /ForestPrep, on: A }
      - wait: 2m
      - fault: { kind: domainController }
      - wait: 15m
      - heal: { kind: domainController }
      - wait: 5m
      - refused: { step: { setup: A }, code: exchange.forestNotPrepared }

  - id: E-37-setup-wants-a-running-cluster-service-and-one-node-at-a-time
    cites: [E-34, E-37, E-39a]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
    steps:
      - run: 'cluster res MSDTC /create /group:"Cluster Group" /type:"Distributed Transaction Coordinator" /adddep:"Cluster Name" /adddep:"Disk Q:"'
      - refused: { step: { setup: A }, code: exchange.noMsdtc }
      - online: { resource: MSDTC }
      - within: { time: 1m, expect: { resource: MSDTC, state: Online } }
      - stopService: B
      - within: { time: 1m, expect: { node: B, service: Stopped } }
      - refused: { step: { setup: B }, code: exchange.serviceNotRunning }
      - startService: B
      - within: { time: 2m, expect: { node: B, state: Up } }
      - setup: A
      - refused: { step: { setup: B }, code: exchange.otherNodeInstalling }

  - id: E-24-setup-runs-without-questions-from-an-answer-file
    cites: [E-24, E-36, E-39a]
    given:
      nodes: [A, B]
      quorum: { kind: disk, owner: A }
    steps:
      - refused: { step: { run: 'setup /unattendfile:C:\answers.ini' }, code: 2 }
      - refused: { step: { run: 'setup /createunattend:Q:\answers.ini' }, code: exchange.fileInvalid }
      - run: { line: 'setup /createunattend:C:\answers.ini', on: A }
      - run: { line: 'type C:\answers.ini', on: A }
      - refused: { step: { run: { line: 'type C:\answers.ini', on: B } } }
      - run: { line: 'type \\A\c$\answers.ini', on: B }
      - refused:
          { step: { run: { line: 'setup /unattendfile:C:\answers.ini', on: A } }, code: exchange.noMsdtc }
      - run: 'cluster res MSDTC /create /group:"Cluster Group" /type:"Distributed Transaction Coordinator" /adddep:"Cluster Name" /adddep:"Disk Q:"'
      - online: { resource: MSDTC }
      - within: { time: 1m, expect: { resource: MSDTC, state: Online } }
      - run: { line: 'setup /unattendfile:C:\answers.ini', on: A }
      - refused:
          {
            step: { run: { line: 'setup /unattendfile:\\A\c$\answers.ini', on: B } },
            code: exchange.otherNodeInstalling,
          }
      - wait: 20m
      - run: { line: 'setup /unattendfile:\\A\c$\answers.ini', on: B }
      - wait: 20m
      - refused: { step: { setup: A }, code: exchange.alreadyInstalled }
      - refused: { step: { setup: B }, code: exchange.alreadyInstalled }
