import {
  type DeviceSetup,
  defaultTiming,
  type InitialComputerConfig,
  type InitialMailboxLayout,
  type Shelf,
  type WorldSetup,
} from '#domain';
import { exchangePrerequisiteComponents } from '#domain/selectors';
import { MINUTE_MS } from '#kernel';
import { type CompiledScriptStep, findDeviceModel, msToDuration, timingKeys, weekdays } from '#levels';

const DAY_MINUTES = 24 * 60;

type Entries = Readonly<Record<string, unknown>>;

const withoutUndefined = (entries: Entries): Entries =>
  Object.fromEntries(Object.entries(entries).filter(([, value]) => value !== undefined));

const toSize = (mb: number): string => (mb % 1024 === 0 ? `${mb / 1024}GB` : `${mb}MB`);
const toDriveSize = (gb: number): string => `${gb}GB`;
const toDeviceName = (id: string): string => id.replace(/^dev:/, '');
const hasAllPrerequisites = (components: readonly string[]): boolean =>
  exchangePrerequisiteComponents.every((component) => components.includes(component));

/**
 * Converts the environment in a setup to the keys of `level.yaml`. This reverses `toSetup` in the level compiler,
 * except for the ID, the deadline, the objectives, the constraints and the planned incidents.
 */
export function setupToLevelFile(setup: WorldSetup): Entries {
  const minutes = Math.floor(setup.startsAtMs / MINUTE_MS);
  const timeOfDay = [Math.floor(minutes / 60) % 24, minutes % 60];
  const timing = timingKeys.flatMap((key) => {
    const value = setup.timing[key];
    return value === undefined || value === defaultTiming[key] ? [] : [[key, msToDuration(value)]];
  });
  const mailboxes = Object.entries(setup.mailboxes ?? {}).map(([name, one]) => [name, toMailboxes(one)]);
  return withoutUndefined({
    weekday: weekdays[Math.floor(minutes / DAY_MINUTES) % weekdays.length],
    starts: timeOfDay.map((part) => String(part).padStart(2, '0')).join(':'),
    generation: setup.generation,
    mailUsers: setup.mailUsers,
    mailboxes: mailboxes.length === 0 ? undefined : Object.fromEntries(mailboxes),
    backups: setup.backupPolicy,
    clients: setup.clients,
    frontEnds: setup.frontEnds,
    webAccess: setup.webAccess,
    timing: timing.length === 0 ? undefined : Object.fromEntries(timing),
    sites: setup.sites,
    devices: setup.devices.map(toDevice),
    shelf: setup.shelf && toShelf(setup.shelf),
    cables: setup.cables.map(({ cableKind, ...ends }) => ({ kind: cableKind, ...ends })),
    disks: setup.disks.map(toDisk),
    spares: setup.spares && toSpares(setup.spares),
    computers: setup.computers.map(toComputer),
    directory: toDirectory(setup.directory),
    accounts: setup.accounts,
    windowsCds: setup.windowsCds,
    servicePacks: setup.servicePacks,
    goexchange: setup.boughtLicences,
  });
}

/** Converts a compiled setup step to its form in a level file. */
export const stepToLevelFile = ({ waitMs, patienceMs, command }: CompiledScriptStep): Entries =>
  withoutUndefined({
    wait: waitMs === 0 ? undefined : msToDuration(waitMs),
    patience: patienceMs === 0 ? undefined : msToDuration(patienceMs),
    do: command,
  });

function toDevice(device: DeviceSetup): Entries {
  const { name, model, rack, unit, switchedOn, uplink, hotSparesGb, zonesByWwn, ratingWatts } = device;
  const hasDefaultUplink = uplink === findDeviceModel(model)?.uplink;
  return withoutUndefined({
    name,
    model,
    rack,
    unit,
    on: switchedOn,
    uplink: hasDefaultUplink ? undefined : uplink,
    hotSpares: hotSparesGb?.map(toDriveSize),
    zoning: zonesByWwn ? 'wwn' : undefined,
    rating: ratingWatts,
  });
}

const toDisk = ({ sizeMb, raid, ...disk }: WorldSetup['disks'][number]): Entries => ({
  ...disk,
  size: toSize(sizeMb),
  ...(raid && { raid: { level: raid.level, drives: raid.drives, size: toDriveSize(raid.driveGb) } }),
});

const toSpares = ({ stock, isSelfService }: NonNullable<WorldSetup['spares']>): Entries =>
  withoutUndefined({
    stock: stock.map(({ kind, sizeGb, left }) =>
      withoutUndefined({ part: kind, size: sizeGb && toDriveSize(sizeGb), count: left ?? undefined }),
    ),
    selfService: isSelfService,
  });

function toMailboxes({ storeMb, logsFromMs, backupPolicy, ...counts }: InitialMailboxLayout): Entries {
  return withoutUndefined({
    ...counts,
    storeSize: storeMb === undefined ? undefined : toSize(storeMb),
    backups: backupPolicy,
    logsSince: logsFromMs === undefined ? undefined : msToDuration(-logsFromMs),
  });
}

function toComputer(computer: InitialComputerConfig): Entries {
  const { windowsComponents = [], outsideDomain, clockOffsetMs = 0, ...rest } = computer;
  const offset = msToDuration(Math.abs(clockOffsetMs));
  return withoutUndefined({
    ...rest,
    ...(hasAllPrerequisites(windowsComponents)
      ? { exchangePrerequisites: true }
      : { components: windowsComponents }),
    domain: outsideDomain === true ? 'none' : undefined,
    clock: clockOffsetMs === 0 ? undefined : { [clockOffsetMs > 0 ? 'ahead' : 'behind']: offset },
  });
}

function toDirectory(directory: WorldSetup['directory']): Entries {
  const { forestPrepared, domainPrepared, controller, otherControllers, ...rest } = directory;
  return withoutUndefined({
    ...rest,
    controller: toDeviceName(controller),
    otherControllers: otherControllers?.map((one) => ({ ...one, device: toDeviceName(one.device) })),
    exchangePrepared: forestPrepared && domainPrepared,
  });
}

function toShelf({ units, devices, cards }: Shelf): Entries {
  return {
    units,
    devices: devices.map(({ model, left, edition, windowsComponents, disksMb, ratingWatts }) =>
      withoutUndefined({
        model,
        count: left ?? undefined,
        rating: ratingWatts,
        edition,
        exchangePrerequisites: hasAllPrerequisites(windowsComponents),
        disks: disksMb.map(toSize),
      }),
    ),
    cards: cards.map(({ card, left }) => withoutUndefined({ card, count: left ?? undefined })),
  };
}
