import { listPartNames } from './check-parts.ts';
import { findDeviceModel } from './device-models.ts';
import type { LevelFile } from './level-schema.ts';

type NameNormalizer = (name: string) => string;
type StepCondition = NonNullable<LevelFile['objectives'][number]['steps']>[number]['need'];
type Fault = LevelFile['faults'][number];
type Target = Fault['target'];

/**
 * Returns a function that restores a name's declared case. Unknown names are left unchanged and reported
 * later.
 */
function createNormalizer(names: readonly string[]): NameNormalizer {
  const known = new Map(names.map((name) => [name.toLowerCase(), name]));
  return (name) => known.get(name.toLowerCase()) ?? name;
}

/**
 * Rewrites device, computer and port references to their declared case. As in Windows, names are
 * case-insensitive.
 */
export function normalizeNameCase(level: LevelFile): LevelFile {
  const device = createNormalizer(level.devices.map(({ name }) => name));
  const computer = createNormalizer(level.computers.map(({ name }) => name));
  const port = createPortNormalizer(level, device);
  const disks = level.disks.map((disk) => ({ ...disk, array: device(disk.array) }));
  const part = createNormalizer(listPartNames({ ...level, disks }));
  const normalizeTrigger = <T extends Pick<Fault, 'when'>>(one: T): T =>
    one.when === undefined ? one : { ...one, when: normalizeCondition(one.when, computer) };
  const normalizeIncidents = ({ faults, colleagues }: Pick<LevelFile, 'faults' | 'colleagues'>) => ({
    faults: faults.map((one) => ({
      ...normalizeTrigger(one),
      target: normalizeTarget(one.target, { computer, device, port, part }),
    })),
    colleagues: colleagues.map(normalizeTrigger),
  });
  return {
    ...level,
    ...(level.frontEnds === undefined ? {} : { frontEnds: level.frontEnds.map(computer) }),
    cables: level.cables.map((cable) => ({ ...cable, from: port(cable.from), to: port(cable.to) })),
    disks,
    computers: level.computers.map((one) => ({ ...one, device: device(one.device) })),
    directory: {
      ...level.directory,
      controller: device(level.directory.controller),
      ...(level.directory.otherControllers && {
        otherControllers: level.directory.otherControllers.map((one) => ({
          ...one,
          device: device(one.device),
        })),
      }),
    },
    objectives: level.objectives.map(({ steps, ...one }) => ({
      ...one,
      need: normalizeCondition(one.need, computer),
      ...(steps === undefined
        ? {}
        : { steps: steps.map((step) => ({ ...step, need: normalizeCondition(step.need, computer) })) }),
    })),
    ...normalizeIncidents(level),
    ...(level.twists === undefined
      ? {}
      : {
          twists: level.twists.map((pool) => ({
            ...pool,
            from: pool.from.map((twist) => ({ ...twist, ...normalizeIncidents(twist) })),
          })),
        }),
  };
}

function createPortNormalizer({ devices }: LevelFile, device: NameNormalizer): NameNormalizer {
  return (text) => {
    const [owner = '', socket = ''] = text.split('/');
    const name = device(owner);
    const model = devices.find((one) => one.name === name)?.model;
    const ports = model === undefined ? [] : (findDeviceModel(model)?.ports ?? []);
    return `${name}/${createNormalizer(ports.map((one) => one.name))(socket)}`;
  };
}

function normalizeCondition<N extends StepCondition>(need: N, computer: NameNormalizer): N {
  if (need.kind === 'groupOnline' && need.on !== undefined) return { ...need, on: need.on.map(computer) };
  return 'node' in need ? { ...need, node: computer(need.node) } : need;
}

function normalizeTarget(
  target: Target,
  normalize: Readonly<Record<'computer' | 'device' | 'port' | 'part', NameNormalizer>>,
): Target {
  if ('node' in target && target.node !== undefined)
    return { ...target, node: normalize.computer(target.node) };
  if (target.kind === 'device') return { ...target, device: normalize.device(target.device) };
  if (target.kind === 'part') return { ...target, part: normalize.part(target.part) };
  if ('between' in target && target.between !== undefined)
    return { ...target, between: target.between.map((side) => side.map(normalize.computer)) };
  return target.kind === 'port' ? { ...target, port: normalize.port(target.port) } : target;
}
