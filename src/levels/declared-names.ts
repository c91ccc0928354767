import { deviceModel } from './device-models.ts';
import type { LevelFile } from './level-schema.ts';

type Spell = (name: string) => string;
type StepNeed = NonNullable<LevelFile['objectives'][number]['steps']>[number]['need'];
type Fault = LevelFile['faults'][number];
type Target = Fault['target'];

/**
 * Returns a function that restores a name's declared case. Unknown names are left unchanged and reported
 * later.
 */
function spelling(names: readonly string[]): Spell {
  const known = new Map(names.map((name) => [name.toLowerCase(), name]));
  return (name) => known.get(name.toLowerCase()) ?? name;
}

/**
 * Rewrites device, computer and port references to their declared case. As in Windows, names are
 * case-insensitive.
 */
export function withDeclaredNames(level: LevelFile): LevelFile {
  const device = spelling(level.devices.map(({ name }) => name));
  const computer = spelling(level.computers.map(({ name }) => name));
  const port = portSpelling(level, device);
  const moment = <T extends Pick<Fault, 'when'>>(one: T): T =>
    one.when === undefined ? one : { ...one, when: needWith(one.when, computer) };
  const troubles = ({ faults, colleagues }: Pick<LevelFile, 'faults' | 'colleagues'>) => ({
    faults: faults.map((one) => ({
      ...moment(one),
      target: targetWith(one.target, { computer, device, port }),
    })),
    colleagues: colleagues.map(moment),
  });
  return {
    ...level,
    ...(level.frontEnds === undefined ? {} : { frontEnds: level.frontEnds.map(computer) }),
    cables: level.cables.map((cable) => ({ ...cable, from: port(cable.from), to: port(cable.to) })),
    disks: level.disks.map((disk) => ({ ...disk, array: device(disk.array) })),
    computers: level.computers.map((one) => ({ ...one, device: device(one.device) })),
    directory: { ...level.directory, controller: device(level.directory.controller) },
    objectives: level.objectives.map(({ steps, ...one }) => ({
      ...one,
      need: needWith(one.need, computer),
      ...(steps === undefined
        ? {}
        : { steps: steps.map((step) => ({ ...step, need: needWith(step.need, computer) })) }),
    })),
    ...troubles(level),
    ...(level.twists === undefined
      ? {}
      : {
          twists: level.twists.map((pool) => ({
            ...pool,
            from: pool.from.map((twist) => ({ ...twist, ...troubles(twist) })),
          })),
        }),
  };
}

function portSpelling({ devices }: LevelFile, device: Spell): Spell {
  return (text) => {
    const [owner = '', socket = ''] = text.split('/');
    const name = device(owner);
    const model = devices.find((one) => one.name === name)?.model;
    const ports = model === undefined ? [] : (deviceModel(model)?.ports ?? []);
    return `${name}/${spelling(ports.map((one) => one.name))(socket)}`;
  };
}

function needWith<N extends StepNeed>(need: N, computer: Spell): N {
  if (need.kind === 'groupOnline' && need.on !== undefined) return { ...need, on: need.on.map(computer) };
  return 'node' in need ? { ...need, node: computer(need.node) } : need;
}

function targetWith(target: Target, spell: Readonly<Record<'computer' | 'device' | 'port', Spell>>): Target {
  if (target.kind === 'node') return { ...target, node: spell.computer(target.node) };
  if (target.kind === 'device') return { ...target, device: spell.device(target.device) };
  if (target.kind === 'network' && target.between !== undefined)
    return { ...target, between: target.between.map((side) => side.map(spell.computer)) };
  return target.kind === 'port' ? { ...target, port: spell.port(target.port) } : target;
}
