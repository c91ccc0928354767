import type { FirewallTraffic } from '#domain/selectors';
import type { PromptOutputItem } from '../../prompt-types.ts';
import { blankLine, columnar, outputResponse } from '../../responses.ts';
import { isBehindFirewall } from '../firewall.ts';
import { line } from '../output.ts';
import type { NetshCommand } from './netsh-arguments.ts';

type Section = (blocks: readonly FirewallTraffic[]) => readonly PromptOutputItem[];

/** The exceptions that a cluster node needs (K-18 to K-20). */
const portExceptions = [
  ['135', 'TCP', 'rpc'],
  ['1024-5000', 'TCP', 'rpc'],
  ['137-138', 'UDP', 'names'],
  ['139', 'TCP', 'names'],
  ['445', 'TCP', 'names'],
  ['3343', 'UDP', 'heartbeat'],
] as const;

const ports: Section = (blocks) => [
  blankLine,
  ...columnar(
    line('firewall.ports'),
    ...portExceptions.map(([port, protocol, traffic]) =>
      line(`firewall.${traffic}.${blocks.includes(traffic) ? 'blocked' : 'allowed'}`, {
        port: `${port.padEnd(11)}${protocol.padEnd(9)}`,
      }),
    ),
  ),
];

const icmp: Section = (blocks) => [
  blankLine,
  line(blocks.includes('ping') ? 'firewall.echoBlocked' : 'firewall.echoAllowed'),
];

const show = (...sections: readonly Section[]): NetshCommand => ({
  tags: ['verbose'],
  run: (world, node) => {
    if (!isBehindFirewall(world, node)) return outputResponse([blankLine, line('firewall.off')]); // K-23
    const blocks = world.surroundings.firewall?.blocks ?? [];
    return outputResponse([
      blankLine,
      line('firewall.on'),
      ...sections.flatMap((section) => section(blocks)),
    ]);
  },
});

/** The commands that display Windows Firewall's settings, keyed by the words that select them. */
export const firewallCommands: Readonly<Record<string, NetshCommand>> = {
  'firewall show config': show(ports, icmp),
  'firewall show icmpsetting': show(icmp),
  'firewall show opmode': show(),
  'firewall show portopening': show(ports),
  'firewall show state': show(ports, icmp),
};
