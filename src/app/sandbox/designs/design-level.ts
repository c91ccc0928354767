import { defaultTiming, exchangePrerequisiteComponents, type WorldSetup, windowsEditions } from '#domain';
import { type CompiledLevel, consoleIds, levelHashOf } from '#levels';
import { createSession, type Session } from '#session';
import { type DesignId, toSandboxLevelId } from '../../routes/sandbox-designs.ts';
import { type Design, designs, listDevices, listOtherControllers } from './catalog.ts';
import {
  createCables,
  createDevices,
  DATA_DISK_MB,
  fullShelf,
  LOG_DISK_MB,
  QUORUM_DISK_MB,
} from './hardware.ts';
import { addressOf, evsName, listSetupCommands, site } from './setup-commands.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** The engine requires a deadline. This one takes more than a year to reach at the highest speed. */
const DEADLINE_MS = 36_500 * DAY_MS;
const USERS_PER_EVS = 300;

/** Every run of a design uses the same seed, so that a demonstration can be rehearsed. */
export const SANDBOX_SEED = 1;

/** Returns a design as a level with all consoles, no objectives and no planned faults. */
export function createDesignLevel(id: DesignId, texts: CompiledLevel['texts'] = {}): CompiledLevel {
  const steps = listSetupCommands(designs[id]).map((command, index, all) => ({
    name: '',
    // System Manager accepts the move while the server is still starting, but the move would then fail.
    // Likewise, service pack Setup must finish and restart its node before the next step.
    waitMs:
      command.type === 'setStorageGroupPaths' || all[index - 1]?.type === 'installExchangeServicePack'
        ? HOUR_MS
        : 0,
    patienceMs: 2 * HOUR_MS,
    untilObjective: null,
    command,
  }));
  const setup = createSetup(toSandboxLevelId(id), designs[id]);
  const rules = { setup, horizonMs: DAY_MS, past: { steps, lengthMs: DAY_MS } };
  return {
    id: setup.levelId,
    hash: levelHashOf(rules),
    ...rules,
    tools: consoleIds,
    objectives: [],
    certification: [],
    showsInternals: true,
    reference: [],
    texts,
  };
}

/** Starts a run of a design. Works without a browser, for tests, screenshots and benchmarks. */
export function createDesignSession(id: DesignId): Session {
  return createSession({ level: createDesignLevel(id), seed: SANDBOX_SEED });
}

function createSetup(levelId: string, design: Design): WorldSetup {
  const frontEnds = listDevices(design, 'WEB');
  const diskSizes = design.hasShelf ? [] : [QUORUM_DISK_MB, ...design.evsOwners.map(() => DATA_DISK_MB)];
  const otherControllers = listOtherControllers(design).map((name, index) => ({
    device: `dev:${name}` as const,
    address: addressOf.otherController(index),
  }));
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
    directory: {
      domain: site.domain,
      netbiosName: 'CORP',
      controller: 'dev:DC1',
      controllerAddress: site.dns,
      ...(otherControllers.length === 0 ? {} : { otherControllers }),
      gateway: site.gateway,
      forestPrepared: true,
      domainPrepared: true,
      administrativeGroups: [site.administrativeGroup],
      routingGroups: [site.routingGroup],
    },
    windowsCds: windowsEditions,
    servicePacks: [1, 2],
    accounts: [
      {
        name: site.account,
        displayName: 'Cluster Service',
        password: site.password,
        passwordNeverExpires: true,
        mustChangePassword: false,
      },
    ],
    mailUsers: design.hasShelf ? USERS_PER_EVS : 0,
    mailboxes: Object.fromEntries(
      design.evsOwners.map((_, index) => [evsName(index), { users: USERS_PER_EVS, storageGroups: 1 }]),
    ),
    ...(frontEnds.length === 0 ? {} : { frontEnds, clients: { outlook: 1, owa: 3 } }),
    objectives: [],
    deadlineMs: DEADLINE_MS,
    faults: [],
  };
}
