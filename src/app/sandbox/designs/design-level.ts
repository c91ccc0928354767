import { defaultTiming, exchangePrerequisiteComponents, type WorldSetup, windowsEditions } from '#domain';
import type { CompiledLevel } from '#levels';
import {
  createDomainSetup,
  createFreePlayLevel,
  createSession,
  evsName,
  freePlayGoal,
  listDiskSizesMb,
  type Session,
} from '#session';
import { type DesignId, toSandboxLevelId } from '../../platform/routes/sandbox-designs.ts';
import { type Design, designs, listDevices } from './catalog.ts';
import { createCables, createDevices, fullShelf, LOG_DISK_MB } from './hardware.ts';
import { listSetupCommands } from './setup-commands.ts';

const HOUR_MS = 3_600_000;
const USERS_PER_EVS = 300;

/** Every run of a design uses the same seed, so that a demonstration can be rehearsed. */
export const SANDBOX_SEED = 1;

/** Returns a design as a level with all consoles, no objectives and no planned faults. */
export function createDesignLevel(id: DesignId, texts: CompiledLevel['texts'] = {}): CompiledLevel {
  const setup = createSetup(toSandboxLevelId(id), designs[id]);
  return { ...createFreePlayLevel(setup, listSetupCommands(designs[id])), texts };
}

/** Starts a run of a design. Works without a browser, for tests, screenshots and benchmarks. */
export function createDesignSession(id: DesignId): Session {
  return createSession({ level: createDesignLevel(id), seed: SANDBOX_SEED });
}

function createSetup(levelId: string, design: Design): WorldSetup {
  const frontEnds = listDevices(design, 'WEB');
  const diskSizes = design.hasShelf ? [] : [...listDiskSizesMb(design.evsOwners.length)];
  if (design.hasLogDrive) diskSizes.push(LOG_DISK_MB);
  return {
    levelId,
    startsAtMs: 9 * HOUR_MS,
    timing: defaultTiming,
    devices: createDevices(design),
    ...(design.hasShelf ? { shelf: fullShelf } : {}),
    ...(design.isMultiSite ? { sites: { London: ['A'], Leeds: ['B'] } } : {}),
    cables: createCables(design),
    disks: diskSizes.map((sizeMb, index) => ({ array: 'ARRAY1', number: index + 1, sizeMb })),
    computers: [...listDevices(design, 'NODE'), ...frontEnds].map((name) => ({
      name,
      device: name,
      edition: 'enterprise',
      windowsComponents: exchangePrerequisiteComponents,
    })),
    ...createDomainSetup(listDevices(design, 'DC')),
    windowsCds: windowsEditions,
    servicePacks: [1, 2],
    mailUsers: design.hasShelf ? USERS_PER_EVS : 0,
    mailboxes: Object.fromEntries(
      design.evsOwners.map((_, index) => [evsName(index), { users: USERS_PER_EVS, storageGroups: 1 }]),
    ),
    ...(frontEnds.length === 0 ? {} : { frontEnds, clients: { outlook: 1, owa: 3 } }),
    ...freePlayGoal,
  };
}
