import { defaultTiming, type WorldSetup } from '#domain';
import { exchangePrerequisiteComponents, windowsEditions } from '#domain/selectors';
import { HOUR_MS } from '#kernel';
import type { CompiledLevel } from '#levels';
import {
  createDomainSetup,
  createFreePlayLevel,
  createRaidDisks,
  createSession,
  evsName,
  freePlayGoal,
  listDiskSizesMb,
  type Session,
  unlimitedSpares,
} from '#session';
import { type SandboxTemplateId, toSandboxLevelId } from '../../platform/routes/sandbox-ids.ts';
import { listDevices, type SandboxTemplate, sandboxTemplates } from './catalog.ts';
import { createCables, createDevices, fullShelf, LOG_DISK_MB } from './hardware.ts';
import { listSetupCommands } from './setup-commands.ts';

const USERS_PER_EVS = 300;

/** Every run of a template uses the same seed, so that a demonstration can be rehearsed. */
export const SANDBOX_SEED = 1;

/** Returns a template as a level with all consoles, no objectives and no planned faults. */
export function createTemplateLevel(
  id: SandboxTemplateId,
  texts: CompiledLevel['texts'] = {},
): CompiledLevel {
  const setup = createSetup(toSandboxLevelId(id), sandboxTemplates[id]);
  return { ...createFreePlayLevel(setup, listSetupCommands(sandboxTemplates[id])), texts };
}

/** Starts a run of a template. Works without a browser, for tests, screenshots and benchmarks. */
export function createTemplateSession(id: SandboxTemplateId): Session {
  return createSession({ level: createTemplateLevel(id), seed: SANDBOX_SEED });
}

function createSetup(levelId: string, template: SandboxTemplate): WorldSetup {
  const frontEnds = listDevices(template, 'WEB');
  const diskSizes = template.hasShelf ? [] : [...listDiskSizesMb(template.evsOwners.length)];
  if (template.hasLogDrive) diskSizes.push(LOG_DISK_MB);
  return {
    levelId,
    startsAtMs: 9 * HOUR_MS,
    timing: defaultTiming,
    devices: createDevices(template),
    ...(template.hasShelf ? { shelf: fullShelf } : {}),
    ...(template.isMultiSite ? { sites: { London: ['A'], Leeds: ['B'] } } : {}),
    cables: createCables(template),
    disks: createRaidDisks('ARRAY1', diskSizes, true),
    spares: unlimitedSpares,
    computers: [...listDevices(template, 'NODE'), ...frontEnds].map((name) => ({
      name,
      device: name,
      edition: 'enterprise',
      windowsComponents: exchangePrerequisiteComponents,
    })),
    ...createDomainSetup(listDevices(template, 'DC')),
    windowsCds: windowsEditions,
    servicePacks: [1, 2],
    mailUsers: template.hasShelf ? USERS_PER_EVS : 0,
    mailboxes: Object.fromEntries(
      template.evsOwners.map((_, index) => [evsName(index), { users: USERS_PER_EVS, storageGroups: 1 }]),
    ),
    ...(frontEnds.length === 0 ? {} : { frontEnds, clients: { outlook: 1, owa: 3 } }),
    ...freePlayGoal,
  };
}
