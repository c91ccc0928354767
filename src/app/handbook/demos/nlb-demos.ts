import {
  activePassiveCluster,
  cutPowerStep,
  groupOnlineExpectation,
  type HandbookDemo,
  staysTrueStep,
  waitUntilStep,
} from './demo-definition.ts';

const hosts = ['H1', 'H2'];
const receivesShare = (nlbHost: string, fraction: number, port = 443) => ({
  nlbHost,
  port,
  share: { atLeast: fraction, atMost: fraction },
});

/** Demos of Network Load Balancing. */
export const nlbDemos = {
  hosts: {
    given: { nodes: [], nlb: { hosts } },
    holds: [receivesShare('H1', 0.5), receivesShare('H2', 0.5)],
    acts: [
      [{ fault: { kind: 'webHang', node: 'H2' } }, staysTrueStep(receivesShare('H2', 0.5))],
      [cutPowerStep('H2'), waitUntilStep(receivesShare('H1', 1), '11s')],
    ],
  },
  ports: {
    given: { nodes: [], nlb: { hosts, portRules: [{ port: 443 }] } },
    holds: [receivesShare('H2', 0.5), receivesShare('H1', 1, 25)],
    acts: [
      [{ nlb: { do: 'control', host: 'H1', action: 'stop' } }, waitUntilStep(receivesShare('H2', 1, 25))],
    ],
  },
  rules: {
    given: { nodes: [], nlb: { hosts } },
    before: [{ nlb: { do: 'setPortRules', host: 'H2', portRules: [{ port: 443 }] } }, { wait: '2m' }],
    holds: [{ nlbHost: 'H1', state: 'Converging' }],
    acts: [
      [
        { nlb: { do: 'setPortRules', portRules: [{ port: 443 }] } },
        waitUntilStep({ nlbHost: 'H1', state: 'Converged' }, '10s'),
      ],
    ],
  },
  frontEnds: {
    given: {
      ...activePassiveCluster,
      clients: { owa: 1 },
      nlb: { hosts, affinity: 'single', portRules: [{ port: 80 }, { port: 443 }] },
    },
    holds: [groupOnlineExpectation('A'), receivesShare('H1', 0.5)],
    acts: [
      [
        { nlb: { do: 'control', host: 'H1', action: 'drainstop' } },
        waitUntilStep(receivesShare('H2', 1)),
        { expect: { nlbHost: 'H1', state: 'Draining' } },
      ],
      [
        waitUntilStep({ nlbHost: 'H1', state: 'Stopped' }, '1h'),
        { expect: { lostUserMinutes: { evs: 'EVS1' }, atMost: 0 } },
      ],
    ],
  },
} satisfies Record<string, HandbookDemo>;
