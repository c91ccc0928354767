import { ms } from '#kernel';
import { completeDescription } from '#levels';
import { createDomainSetup, createSession, type Session } from '#session';
import { templateDescriptions } from '../../src/app/sandbox/templates/descriptions.ts';
import { createTemplateLevel } from '../../src/app/sandbox/templates/template-level.ts';
import { listClusterCommands } from '../../src/session/cluster-plan/cluster-commands.ts';
import { createFreePlayLevel } from '../../src/session/cluster-plan/free-play-level.ts';
import { planAdapters } from '../../src/session/cluster-plan/hardware.ts';
import { cable, installRacks, type Rack } from '../../src/session/cluster-plan/racks.ts';

const RACKS = 8;
const HOSTS_PER_RACK = 4;

/** Returns the sandbox's NLB design, extended to the maximum of 32 hosts with a switch in each rack. */
export function createNlbFarmSession(): Session {
  const hostRacks = Array.from(
    { length: RACKS },
    (_, rack): Rack => [
      { name: `LAN-SW${rack + 2}`, model: 'lan-switch-16', uplink: true },
      ...Array.from({ length: HOSTS_PER_RACK }, (_, index) => ({
        name: `WEB${rack * HOSTS_PER_RACK + index + 1}`,
        model: 'server-2u' as const,
      })),
    ],
  );
  const frontEnds = hostRacks.flatMap(([, ...hosts]) => hosts.map(({ name }) => name));
  const cluster = completeDescription({
    ...templateDescriptions.nlb,
    frontEnds: frontEnds.map((name) => ({ name })),
  });
  const { setup } = createTemplateLevel('nlb');
  // The template's first rack stays as it is.
  const added = installRacks([[[], ...hostRacks]], 2);
  const farm = {
    ...setup,
    devices: [
      ...setup.devices.filter(({ rack }) => rack === 'A'),
      ...added.devices.filter(({ rack }) => rack !== 'A'),
    ],
    cables: [
      ...setup.cables.filter(({ from, to }) => ![from, to].some((port) => port.startsWith('WEB'))),
      ...added.cables,
      ...hostRacks.flatMap(([lanSwitch, ...hosts], rack) => [
        cable('lan', `${lanSwitch?.name}/16`, `LAN-SW1/${16 - rack}`),
        ...hosts.map(({ name }, index) => cable('lan', `${name}/nic1`, `${lanSwitch?.name}/${index + 1}`)),
      ]),
    ],
    ...createDomainSetup(cluster, [...cluster.nodes.map(({ name }) => name), ...frontEnds]),
    frontEnds,
  };
  const session = createSession({
    level: createFreePlayLevel(farm, listClusterCommands(planAdapters(cluster))),
    seed: 1,
  });
  session.advanceTo(ms(60_000));
  return session;
}
