import { type CableKind, faultSpecs, type PortKind } from '#domain';
import { findClosestMatch } from '#kernel';
import { checkChallenge } from './challenge/compile-challenge.ts';
import { checkHardwareNames } from './check-hardware-names.ts';
import { checkParts, listPartNames } from './check-parts.ts';
import { findDeviceModel } from './device-models.ts';
import type { LevelErrorCollector, LevelValuePath } from './level-error.ts';
import type { LevelFile } from './level-schema.ts';
import { levelSizeLimits } from './size-limits.ts';
import { durationToMs } from './units.ts';
import { checkVariants, listFaultsAndColleagueActions, listLevelFaults } from './variants.ts';

type Step = string | number;

/**
 * Checks the rules for `level.yaml` that the schema cannot express: unique and known names, ports, cables,
 * rack positions, objective order, variants and faults.
 */
export function checkLevelConsistency(level: LevelFile, errors: LevelErrorCollector): void {
  const at = (...steps: Step[]): LevelValuePath => ['level', ...steps];
  checkUsers(level, errors, at);
  checkNames(level, errors, at);
  checkRackPositions(level, errors, at);
  checkCables(level, errors, at);
  checkDisksAndComputers(level, errors, at);
  for (const [index, name] of (level.frontEnds ?? []).entries()) {
    const names = level.computers.map((computer) => computer.name);
    checkKnownName(name, names, 'computer', at('frontEnds', index), errors);
  }
  for (const [index, constraint] of (level.constraints ?? []).entries())
    if ('node' in constraint)
      checkKnownName(
        constraint.node,
        computerNames(level),
        'computer',
        at('constraints', index, 'node'),
        errors,
      );
  checkSites(level, errors, at);
  checkShelf(level, errors, at);
  checkParts(level, errors);
  checkObjectives(level, errors, at);
  checkChallenge(level, errors);
  checkVariants(level, errors);
  checkSchedules(level, errors);
  checkFaults(level, errors);
  checkHardwareNames(level, errors);
}

type PathBuilder = (...steps: Step[]) => LevelValuePath;

/** Returns true if `name` is in `names`. Otherwise, reports an error and returns false. */
function checkKnownName(
  name: string,
  names: readonly string[],
  what: string,
  path: LevelValuePath,
  errors: LevelErrorCollector,
): boolean {
  if (names.includes(name)) return true;
  const meant = findClosestMatch(name, names);
  if (meant === null) errors.add(path, 'name.unknown', { name, what, known: names.join(', ') });
  else errors.add(path, 'name.unknownMeant', { name, what, meant });
  return false;
}

function checkUsers({ users, mailUsers }: LevelFile, errors: LevelErrorCollector, at: PathBuilder): void {
  if (users === undefined && mailUsers === undefined) errors.add(at(), 'key.missing', { key: 'users' });
  if (users !== undefined && mailUsers !== undefined)
    errors.add(at('mailUsers'), 'name.duplicate', { name: 'users' });
}

function checkNames(level: LevelFile, errors: LevelErrorCollector, at: PathBuilder): void {
  const lists = {
    devices: 'name',
    computers: 'name',
    accounts: 'name',
    objectives: 'id',
  } as const;
  for (const [list, key] of Object.entries(lists)) {
    const seen = new Set<string>();
    const entries = level[list as keyof typeof lists] as readonly Record<string, unknown>[];
    for (const [index, entry] of entries.entries()) {
      const name = String(entry[key]);
      if (seen.has(name.toLowerCase())) errors.add(at(list, index, key), 'name.duplicate', { name });
      seen.add(name.toLowerCase());
    }
  }
}

function checkRackPositions(level: LevelFile, errors: LevelErrorCollector, at: PathBuilder): void {
  const taken = new Map<string, string>();
  for (const [index, device] of level.devices.entries()) {
    const height = findDeviceModel(device.model)?.heightUnits ?? 1;
    for (let unit = device.unit; unit < device.unit + height; unit++) {
      const place = `${device.rack}${unit}`;
      const other = taken.get(place);
      if (other !== undefined || unit > 42) {
        errors.add(at('devices', index, 'unit'), 'device.place', {
          place,
          other: other ?? '',
          name: device.name,
        });
        break;
      }
      taken.set(place, device.name);
    }
  }
}

/** Returns a port's connector type, or null if the level has no such port. */
export function portKindOf(level: LevelFile, port: string): PortKind | null {
  const [deviceName = '', portName = ''] = port.split('/');
  const device = level.devices.find((candidate) => candidate.name === deviceName);
  const model = device === undefined ? undefined : findDeviceModel(device.model);
  return model?.ports.find((candidate) => candidate.name === portName)?.portKind ?? null;
}

function checkPort(
  level: LevelFile,
  port: string,
  path: LevelValuePath,
  errors: LevelErrorCollector,
): PortKind | null {
  const kind = portKindOf(level, port);
  if (kind !== null) return kind;
  const [deviceName = ''] = port.split('/');
  const device = level.devices.find((candidate) => candidate.name === deviceName);
  if (device === undefined) {
    const names = level.devices.map((candidate) => candidate.name);
    checkKnownName(deviceName, names, 'device', path, errors);
    return null;
  }
  const ports = (findDeviceModel(device.model)?.ports ?? []).map(
    (candidate) => `${deviceName}/${candidate.name}`,
  );
  const meant = findClosestMatch(port, ports);
  if (meant === null)
    errors.add(path, 'port.unknown', { port, model: device.model, known: ports.join(', ') });
  else errors.add(path, 'port.unknownMeant', { port, model: device.model, meant });
  return null;
}

const connectorsByCable: Readonly<Record<CableKind, readonly (readonly [PortKind, PortKind])[]>> = {
  lan: [['rj45', 'rj45']],
  crossover: [['rj45', 'rj45']],
  fc: [['fc', 'fc']],
  scsi: [['scsi', 'scsi']],
  power: [
    ['outlet', 'inlet'],
    ['inlet', 'outlet'],
  ],
};

function checkCables(level: LevelFile, errors: LevelErrorCollector, at: PathBuilder): void {
  const used = new Set<string>();
  for (const [index, cable] of level.cables.entries()) {
    for (const end of ['from', 'to'] as const) {
      const port = cable[end];
      if (used.has(port)) errors.add(at('cables', index, end), 'port.occupied', { port });
      used.add(port);
    }
    const from = checkPort(level, cable.from, at('cables', index, 'from'), errors);
    const to = checkPort(level, cable.to, at('cables', index, 'to'), errors);
    if (from === null || to === null) continue;
    if (!connectorsByCable[cable.kind].some(([a, b]) => a === from && b === to)) {
      const params = { kind: cable.kind, from: cable.from, to: cable.to };
      errors.add(at('cables', index), 'port.doesNotFit', params);
    }
  }
}

function checkDevice(
  level: LevelFile,
  name: string,
  kinds: readonly string[],
  path: LevelValuePath,
  errors: LevelErrorCollector,
): void {
  const names = level.devices.map((device) => device.name);
  if (!checkKnownName(name, names, 'device', path, errors)) return;
  const model = level.devices.find((device) => device.name === name)?.model ?? '';
  const kind = findDeviceModel(model)?.deviceKind ?? '';
  if (!kinds.includes(kind)) errors.add(path, 'device.kind', { name, kind, expected: kinds.join(', ') });
}

function checkDisksAndComputers(level: LevelFile, errors: LevelErrorCollector, at: PathBuilder): void {
  const numbers = new Set<number>();
  for (const [index, disk] of level.disks.entries()) {
    checkDevice(level, disk.array, ['storageArray'], at('disks', index, 'array'), errors);
    if (numbers.has(disk.number)) {
      errors.add(at('disks', index, 'number'), 'name.duplicate', { name: String(disk.number) });
    }
    numbers.add(disk.number);
  }
  const usedDevices = new Set<string>();
  for (const [index, computer] of level.computers.entries()) {
    checkDevice(level, computer.device, ['server'], at('computers', index, 'device'), errors);
    if (usedDevices.has(computer.device)) {
      errors.add(at('computers', index, 'device'), 'name.duplicate', { name: computer.device });
    }
    usedDevices.add(computer.device);
  }
  checkDevice(level, level.directory.controller, ['domainController'], at('directory', 'controller'), errors);
  for (const [index, { device }] of (level.directory.otherControllers ?? []).entries())
    checkDevice(
      level,
      device,
      ['domainController'],
      at('directory', 'otherControllers', index, 'device'),
      errors,
    );
}

/**
 * Checks that the parts shelf has no duplicates, that only storage arrays have disks,
 * and that the installed devices fit the rack height.
 */
function checkShelf({ shelf, devices }: LevelFile, errors: LevelErrorCollector, at: PathBuilder): void {
  if (shelf === undefined) return;
  const seen = new Set<string>();
  for (const [index, { model, disks }] of shelf.devices.entries()) {
    const path = at('shelf', 'devices', index, 'model');
    const kind = findDeviceModel(model)?.deviceKind ?? '';
    if (seen.has(model)) errors.add(path, 'name.duplicate', { name: model });
    seen.add(model);
    if (disks.length > 0 && kind !== 'storageArray')
      errors.add(path, 'device.kind', { name: model, kind, expected: 'storageArray' });
  }
  for (const [index, { card }] of shelf.cards.entries()) {
    if (seen.has(card)) errors.add(at('shelf', 'cards', index, 'card'), 'name.duplicate', { name: card });
    seen.add(card);
  }
  for (const device of devices) {
    const top = device.unit + (findDeviceModel(device.model)?.heightUnits ?? 1) - 1;
    if (top > shelf.units)
      errors.add(at('shelf', 'units'), 'device.place', {
        place: `${device.rack}${top}`,
        other: '',
        name: device.name,
      });
  }
}

/** Checks that site names differ by more than their case, and that no rack is at two sites. */
function checkSites({ sites = {} }: LevelFile, errors: LevelErrorCollector, at: PathBuilder): void {
  const [names, racks] = [new Set<string>(), new Set<string>()];
  for (const [site, letters] of Object.entries(sites)) {
    if (names.has(site.toLowerCase())) errors.add(at('sites', site), 'name.duplicate', { name: site });
    names.add(site.toLowerCase());
    for (const [index, rack] of letters.entries()) {
      if (racks.has(rack)) errors.add(at('sites', site, index), 'name.duplicate', { name: rack });
      racks.add(rack);
    }
  }
}

const computerNames = (level: LevelFile): readonly string[] => level.computers.map(({ name }) => name);

function checkCondition(
  level: LevelFile,
  need: NonNullable<LevelFile['objectives'][number]['steps']>[number]['need'],
  path: LevelValuePath,
  errors: LevelErrorCollector,
): void {
  if (need.kind === 'groupOnline')
    for (const [index, node] of (need.on ?? []).entries())
      checkKnownName(node, computerNames(level), 'computer', [...path, 'on', index], errors);
  if ('whileDown' in need && need.whileDown !== undefined)
    checkKnownName(need.whileDown, computerNames(level), 'computer', [...path, 'whileDown'], errors);
  if ('node' in need) checkKnownName(need.node, computerNames(level), 'computer', [...path, 'node'], errors);
  if ('part' in need) checkKnownName(need.part, listPartNames(level), 'part', [...path, 'part'], errors);
  if (need.kind === 'causeFixed') {
    const causes = (level.causes ?? []).flatMap(({ id, fixed }) => (fixed.length > 0 ? id : []));
    checkKnownName(need.cause, causes, 'cause', [...path, 'cause'], errors);
  }
  if (!('fault' in need)) return;
  const faults = listLevelFaults(level).map(({ fault }) => fault.id);
  checkKnownName(need.fault, faults, 'fault', [...path, 'fault'], errors);
}

function checkObjectives(level: LevelFile, errors: LevelErrorCollector, at: PathBuilder): void {
  const ids = level.objectives.map((objective) => objective.id);
  const faults = listLevelFaults(level).map(({ fault }) => fault.id);
  for (const [index, objective] of level.objectives.entries()) {
    checkCondition(level, objective.need, at('objectives', index, 'need'), errors);
    for (const [place, fault] of (objective.despite ?? []).entries())
      checkKnownName(fault, faults, 'fault', at('objectives', index, 'despite', place), errors);
    const steps = objective.steps ?? [];
    for (const [place, { id, need }] of steps.entries()) {
      const path = at('objectives', index, 'steps', place);
      checkCondition(level, need, [...path, 'need'], errors);
      if (steps.findIndex((step) => step.id === id) < place)
        errors.add([...path, 'id'], 'name.duplicate', { name: id });
    }
    for (const [place, other] of objective.after.entries()) {
      const path = at('objectives', index, 'after', place);
      if (!checkKnownName(other, ids, 'objective', path, errors)) continue;
      // An objective can depend only on earlier ones. This prevents cycles and keeps the list in task order.
      if (ids.indexOf(other) >= index) errors.add(path, 'objective.cycle', { name: objective.id, other });
    }
  }
}

function checkSchedules(level: LevelFile, errors: LevelErrorCollector): void {
  for (const { trouble, path } of listFaultsAndColleagueActions(level)) {
    const [low, high] = trouble.delay;
    if (durationToMs(low) > durationToMs(high)) errors.add([...path, 'delay'], 'fault.window', { low, high });
    if (trouble.when !== undefined) checkCondition(level, trouble.when, [...path, 'when'], errors);
  }
}

/** The shortest failed or healthy phase of an intermittent fault. Shorter ones would only add load. */
const MIN_FLAPPING_PHASE = '1s';

/**
 * Checks an intermittent fault: its phases must be long enough, and its kind must be one that a technician
 * repairs, because nothing else would end the cycle.
 */
function checkFlapping(
  { deadline }: LevelFile,
  { kind, flapping }: LevelFile['faults'][number],
  path: LevelValuePath,
  errors: LevelErrorCollector,
): void {
  if (flapping === undefined) return;
  const allowed = Object.entries(faultSpecs).flatMap(([name, { visitMs }]) =>
    // Nobody in the room can end a utility failure, so it needs a duration.
    visitMs === undefined && name !== 'utility' ? [] : name,
  );
  if (!allowed.includes(kind)) errors.add(path, 'fault.flapping', { kind, allowed: allowed.join(', ') });
  for (const key of ['bad', 'good'] as const)
    if (durationToMs(flapping[key]) < durationToMs(MIN_FLAPPING_PHASE))
      errors.add([...path, key], 'value.range', {
        bound: '≥',
        limit: MIN_FLAPPING_PHASE,
        found: flapping[key],
      });
  const cycleMs = Math.max(1, durationToMs(flapping.bad) + durationToMs(flapping.good));
  if (flapping.times === undefined && durationToMs(deadline) / cycleMs > levelSizeLimits.faultCycles)
    errors.add(path, 'fault.cycles', { limit: levelSizeLimits.faultCycles });
}

function checkFaults(level: LevelFile, errors: LevelErrorCollector): void {
  for (const { fault, path: place } of listLevelFaults(level)) {
    checkFlapping(level, fault, [...place, 'flapping'], errors);
    const { target } = fault;
    const path = [...place, 'target'];
    if ('node' in target && target.node !== undefined)
      checkKnownName(target.node, computerNames(level), 'computer', [...path, 'node'], errors);
    if (target.kind === 'port') checkPort(level, target.port, [...path, 'port'], errors);
    if (target.kind === 'part')
      checkKnownName(target.part, listPartNames(level), 'part', [...path, 'part'], errors);
    if (target.kind === 'site')
      checkKnownName(target.site, Object.keys(level.sites ?? {}), 'site', [...path, 'site'], errors);
    if ('between' in target)
      for (const [side, names] of (target.between ?? []).entries())
        for (const [place, name] of names.entries())
          checkKnownName(name, computerNames(level), 'computer', [...path, 'between', side, place], errors);
    if (target.kind === 'device') {
      checkKnownName(
        target.device,
        level.devices.map((device) => device.name),
        'device',
        [...path, 'device'],
        errors,
      );
    }
    const { hits, needs = [] } = faultSpecs[fault.kind];
    for (const field of needs) if (!(field in target)) errors.add(path, 'key.missing', { key: field });
    if (!hits.includes(target.kind)) {
      const params = { kind: fault.kind, target: target.kind, allowed: hits.join(', ') };
      errors.add(path, 'fault.target', params);
    }
  }
}
