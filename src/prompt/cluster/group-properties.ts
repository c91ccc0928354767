import type { CommandOf, FailbackPolicy, Group, World } from '#domain';
import { listGroupResources } from '#domain/selectors';
import {
  definePersistentStateProperty,
  findStoredValue,
  type PropertySpec,
  storedDword,
} from './properties.ts';
import { type CommandFields, storeCommands } from './property-commands.ts';
import { maxDword } from './property-values.ts';

export type GroupPatch = Partial<Omit<CommandOf<'setGroupProperties'>, 'type' | 'group' | 'failback'>> & {
  readonly failbackType?: number;
  readonly windowStart?: number;
  readonly windowEnd?: number;
};

const hourOf = (value: number): number | null => (value === maxDword || value <= 23 ? value : null);
const windowProperties = ['FailbackWindowStart', 'FailbackWindowEnd'] as const;

/** Returns the failback hours. Hours that do not form a window yet are kept as stored properties. */
function windowOf(world: World, { name, failback }: Group): readonly number[] {
  if (failback.kind === 'window') return [failback.from, failback.to];
  return windowProperties.map((hour) =>
    Number(findStoredValue(world, { kind: 'group', name }, 'common', hour) ?? maxDword),
  );
}

/** A group's common properties (P-1 to P-6, G-11). */
export const groupProperties: readonly PropertySpec<Group, GroupPatch>[] = [
  { name: 'Name', format: 'string', read: (_, group) => group.name },
  {
    name: 'Description',
    format: 'string',
    read: (_, group) => group.description,
    write: (description: string) => ({ description }),
    usual: '',
  },
  definePersistentStateProperty(
    (world, group) =>
      group.persistentState ?? listGroupResources(world, group).some(({ wantOnline }) => wantOnline === true),
  ),
  {
    name: 'FailoverThreshold',
    format: 'dword',
    read: (_, group) => group.failoverThreshold,
    write: (failoverThreshold: number) => ({ failoverThreshold }),
    usual: 10,
  },
  {
    name: 'FailoverPeriod',
    format: 'dword',
    read: (_, group) => group.failoverPeriodHours,
    write: (failoverPeriodHours: number) => ({ failoverPeriodHours }),
    usual: 6,
  },
  {
    name: 'AutoFailbackType',
    format: 'dword',
    read: (_, { failback }) => Number(failback.kind !== 'prevent'),
    write: (failbackType: number) => (failbackType <= 1 ? { failbackType } : null),
    usual: 0,
  },
  {
    name: 'FailbackWindowStart',
    format: 'dword',
    read: (world, group) => windowOf(world, group)[0] ?? maxDword,
    write: (hour: number) => (hourOf(hour) === null ? null : { windowStart: hour }),
    usual: maxDword,
  },
  {
    name: 'FailbackWindowEnd',
    format: 'dword',
    read: (world, group) => windowOf(world, group)[1] ?? maxDword,
    write: (hour: number) => (hourOf(hour) === null ? null : { windowEnd: hour }),
    usual: maxDword,
  },
  {
    name: 'AntiAffinityClassNames',
    format: 'multiString',
    read: (_, group) => group.antiAffinityClasses,
    write: (antiAffinityClasses: string[]) => ({ antiAffinityClasses }),
    usual: [],
  },
  storedDword('LoadBalState', 1, 1),
];

/**
 * Converts a patch to commands. Failback is restricted to a window only after it has been allowed and both
 * hours have been set, in any order (P-3, P-4).
 */
export function groupPatchToCommands(
  world: World,
  group: Group,
  patch: GroupPatch,
): readonly CommandFields[] {
  const { failbackType, windowStart, windowEnd, ...fields } = patch;
  const command = { type: 'setGroupProperties', group: group.name, ...fields };
  if (failbackType === undefined && windowStart === undefined && windowEnd === undefined)
    return Object.keys(fields).length === 0 ? [] : [command];
  const [start = maxDword, end = maxDword] = windowOf(world, group);
  const [from, to] = [windowStart ?? start, windowEnd ?? end];
  const isAllowed = (failbackType ?? Number(group.failback.kind !== 'prevent')) === 1;
  const isWindow = isAllowed && from !== maxDword && to !== maxDword;
  const failback: FailbackPolicy = isWindow
    ? { kind: 'window', from, to }
    : { kind: isAllowed ? 'immediate' : 'prevent' };
  const object = { kind: 'group', name: group.name } as const;
  const stored = windowProperties.flatMap((name, index) => {
    const hour = index === 0 ? from : to;
    const value = isWindow || hour === maxDword ? null : hour;
    const isUnchanged = value === (findStoredValue(world, object, 'common', name) ?? null);
    return isUnchanged ? [] : [{ scope: 'common', name, format: 'dword', value } as const];
  });
  return [{ ...command, failback }, ...storeCommands(object, stored)];
}
