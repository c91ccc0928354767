import { ms } from '#kernel';
import { levelHashOf } from '#levels';
import { createSession, type Session } from '#session';
import {
  listDevices,
  type SandboxTemplate,
  sandboxTemplates,
} from '../../src/app/sandbox/templates/catalog.ts';
import { createCables, createDevices } from '../../src/app/sandbox/templates/hardware.ts';
import { listSetupCommands } from '../../src/app/sandbox/templates/setup-commands.ts';
import { createTemplateLevel } from '../../src/app/sandbox/templates/template-level.ts';

const RACKS = 8;
const HOSTS_PER_RACK = 4;

/** Returns the sandbox's NLB design, extended to the maximum of 32 hosts with a switch in each rack. */
export function createNlbFarmSession(): Session {
  const hostRacks = Array.from({ length: RACKS }, (_, rack) => [
    `LAN-SW${rack + 2}`,
    ...Array.from({ length: HOSTS_PER_RACK }, (_, index) => `WEB${rack * HOSTS_PER_RACK + index + 1}`),
  ]);
  const design: SandboxTemplate = {
    ...sandboxTemplates.nlb,
    racks: [...sandboxTemplates.nlb.racks.slice(0, 1), ...hostRacks],
  };
  const { setup, past, ...level } = createTemplateLevel('nlb');
  const [step, computer] = [past?.steps[0], setup.computers[0]];
  if (past == null || step === undefined || computer === undefined) throw new Error('Empty design');
  const frontEnds = listDevices(design, 'WEB');
  const lan = (from: string, to: string) => ({ cableKind: 'lan', from, to }) as const;
  const cables = [
    ...createCables(design).filter(({ from }) => !from.startsWith('WEB')),
    ...hostRacks.flatMap(([lanSwitch, ...hosts], rack) => [
      lan(`${lanSwitch}/16`, `LAN-SW1/${16 - rack}`),
      ...hosts.map((host, index) => lan(`${host}/nic1`, `${lanSwitch}/${index + 1}`)),
    ]),
  ];
  const computers = [...listDevices(design, 'NODE'), ...frontEnds].map((name) => ({
    ...computer,
    name,
    device: name,
  }));
  const rules = {
    horizonMs: level.horizonMs,
    setup: { ...setup, devices: createDevices(design), cables, computers, frontEnds },
    past: { ...past, steps: listSetupCommands(design).map((command) => ({ ...step, command })) },
  };
  const session = createSession({
    level: { ...level, ...rules, hash: levelHashOf(rules) },
    seed: 1,
  });
  session.advanceTo(ms(60_000));
  return session;
}
