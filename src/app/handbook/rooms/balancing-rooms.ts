import { dies, on, type PageRoom, pair, stays, until } from './page-room.ts';

const hosts = ['H1', 'H2'];
const gets = (nlbHost: string, part: number, port = 443) => ({
  nlbHost,
  port,
  share: { atLeast: part, atMost: part },
});

/** Demos of Network Load Balancing. */
export const balancingRooms = {
  hosts: {
    given: { nodes: [], nlb: { hosts } },
    holds: [gets('H1', 0.5), gets('H2', 0.5)],
    acts: [
      [{ fault: { kind: 'webHang', node: 'H2' } }, stays(gets('H2', 0.5))],
      [dies('H2'), until(gets('H1', 1), '11s')],
    ],
  },
  ports: {
    given: { nodes: [], nlb: { hosts, portRules: [{ port: 443 }] } },
    holds: [gets('H2', 0.5), gets('H1', 1, 25)],
    acts: [[{ nlb: { do: 'control', host: 'H1', action: 'stop' } }, until(gets('H2', 1, 25))]],
  },
  rules: {
    given: { nodes: [], nlb: { hosts } },
    before: [{ nlb: { do: 'setPortRules', host: 'H2', portRules: [{ port: 443 }] } }, { wait: '2m' }],
    holds: [{ nlbHost: 'H1', state: 'Converging' }],
    acts: [
      [
        { nlb: { do: 'setPortRules', portRules: [{ port: 443 }] } },
        until({ nlbHost: 'H1', state: 'Converged' }, '10s'),
      ],
    ],
  },
  frontEnds: {
    given: {
      ...pair,
      clients: { owa: 1 },
      nlb: { hosts, affinity: 'single', portRules: [{ port: 80 }, { port: 443 }] },
    },
    holds: [on('A'), gets('H1', 0.5)],
    acts: [
      [
        { nlb: { do: 'control', host: 'H1', action: 'drainstop' } },
        until(gets('H2', 1)),
        { expect: { nlbHost: 'H1', state: 'Draining' } },
      ],
      [
        until({ nlbHost: 'H1', state: 'Stopped' }, '1h'),
        { expect: { lostUserMinutes: { evs: 'EVS1' }, atMost: 0 } },
      ],
    ],
  },
} satisfies Record<string, PageRoom>;
