import type { World } from '#domain';
import type { ProgramEntry } from '../prompt-types.ts';
import { listControllerNames } from './domain-controller.ts';
import { listHostNames } from './names.ts';
import { portByProtocol } from './ports.ts';
import { arp } from './programs/arp.ts';
import { dcdiag, dcdiagTests } from './programs/dcdiag.ts';
import { completeDnscmd, dnscmd, dnscmdSwitches } from './programs/dnscmd.ts';
import { netdiag, netdiagTests } from './programs/netdiag.ts';
import { completeNetsh, netsh } from './programs/netsh.ts';
import { netstat } from './programs/netstat.ts';
import { nltest, nltestOperations } from './programs/nltest.ts';
import { nslookup, recordTypes } from './programs/nslookup.ts';
import { route } from './programs/route.ts';
import { telnet } from './programs/telnet.ts';
import { tracert } from './programs/tracert.ts';

/** Tab completes a switch such as `/test`, and after the colon it completes the value. */
const completeNltest = (world: World): readonly string[] => [
  ...nltestOperations.map((name) => `/${name}`),
  world.directory.domain,
];

/** The program table entries of the network diagnostic programs. */
export const networkPrograms: Readonly<Record<string, ProgramEntry>> = {
  arp: { run: arp, summary: 'prompt-network:summary.arp', complete: () => ['-a', '-d'] },
  dcdiag: {
    run: dcdiag,
    summary: 'prompt-network:summary.dcdiag',
    complete: (world) => ['/s', '/test', '/skip', '/c', '/q', ...listControllerNames(world), ...dcdiagTests],
  },
  dnscmd: {
    run: dnscmd,
    summary: 'prompt-network:summary.dnscmd',
    complete: completeDnscmd,
    switches: dnscmdSwitches,
  },
  netdiag: {
    run: netdiag,
    summary: 'prompt-network:summary.netdiag',
    complete: () => ['/q', '/test', '/skip', ...netdiagTests],
  },
  netsh: { run: netsh, summary: 'prompt-network:summary.netsh', complete: completeNetsh },
  netstat: {
    run: netstat,
    summary: 'prompt-network:summary.netstat',
    complete: () => ['-an', '-ano', '-b', '-p', '-r'],
  },
  nltest: { run: nltest, summary: 'prompt-network:summary.nltest', complete: completeNltest },
  nslookup: {
    run: nslookup,
    summary: 'prompt-network:summary.nslookup',
    complete: (world) => [...listHostNames(world), '-type', ...recordTypes],
  },
  route: { run: route, summary: 'prompt-network:summary.route', complete: () => ['print'] },
  telnet: {
    run: telnet,
    summary: 'prompt-network:summary.telnet',
    complete: (world, words) =>
      words.length === 0 ? listHostNames(world) : Object.values(portByProtocol).map(String),
  },
  tracert: { run: tracert, summary: 'prompt-network:summary.tracert', complete: listHostNames },
};
