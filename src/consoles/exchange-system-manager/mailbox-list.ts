import type { World } from '#domain';
import {
  findEvsByName,
  findStoreByName,
  listExchangeVirtualServers,
  listJobsByKind,
  storesOf,
} from '#domain/selectors';
import type { TreeLocation } from './tree-location.ts';

type StoreRef = Pick<TreeLocation, 'server' | 'storageGroup' | 'store'>;

/** Relative sizes [SIM]. No two combinations have the same sum, so a move's size identifies its departments. */
const DEPARTMENT_SIZES = { sales: 24, production: 19, support: 11, accounting: 7, purchasing: 3 } as const;

type DepartmentId = keyof typeof DEPARTMENT_SIZES;

const departmentIds = Object.keys(DEPARTMENT_SIZES) as readonly DepartmentId[];

const FIRST_NAMES =
  'Anna Ben Carla David Elena Felix Grace Hugo Ines Jonas Kim Leo Maria Nils Olga Paul Rita Sam Tina Victor Wendy Yusuf Zoe'.split(
    ' ',
  );
const LAST_NAMES =
  'Adams Bauer Chen Diaz Evans Fischer Garcia Hansen Ito Jones Khan Lopez Meyer Novak Okafor Patel Quinn Rossi Smith Tanaka Urban Vogel Weber Young Zhang'.split(
    ' ',
  );

interface ListedMailbox {
  readonly id: string;
  readonly name: string;
  readonly department: DepartmentId;
}

interface Department {
  readonly id: DepartmentId;
  readonly mailboxes: readonly ListedMailbox[];
}

const toKey = ({ server, storageGroup, store }: StoreRef): string =>
  `${server}|${storageGroup}|${store}`.toLowerCase();

function countMailboxes(world: World, { server, storageGroup, store }: StoreRef): number {
  const evs = findEvsByName(world, server);
  return (evs && findStoreByName(evs, storageGroup, store)?.store.mailboxes) ?? 0;
}

/** Sales uses the first server's default store, and has it to itself if other stores there have mailboxes. */
function listInitialDepartments(
  world: World,
  { server, store }: StoreRef,
  countInitial: (store: StoreRef) => number,
): readonly DepartmentId[] {
  const [evs] = listExchangeVirtualServers(world);
  if (evs?.name !== server || store !== `Mailbox Store (${server})`)
    return departmentIds.filter((id) => id !== 'sales');
  const hasOtherStores = storesOf(evs).some(
    (other) =>
      other.store.name !== store &&
      countInitial({ server, storageGroup: other.group.name, store: other.store.name }) > 0,
  );
  return hasOtherStores ? ['sales'] : departmentIds;
}

/** Invents the mailboxes that a store had before any move. */
function createMailboxes(
  key: string,
  departments: readonly DepartmentId[],
  count: number,
): readonly ListedMailbox[] {
  const shares = departments.flatMap((id) => Array<DepartmentId>(DEPARTMENT_SIZES[id]).fill(id));
  const offset = [...key].reduce((hash, letter) => (hash * 31 + letter.charCodeAt(0)) % 9973, 0);
  // The two lengths have no common factor, so a name recurs only after all combinations are used.
  const combinations = FIRST_NAMES.length * LAST_NAMES.length;
  return Array.from({ length: count }, (_, index) => {
    const [first, last] = [FIRST_NAMES, LAST_NAMES].map((names) => names[(offset + index) % names.length]);
    const suffix = index < combinations ? '' : ` (${Math.floor(index / combinations) + 1})`;
    const department = shares[Math.floor((index * shares.length) / count)] ?? 'production';
    return { id: `${key}|${index}`, name: `${last}, ${first}${suffix}`, department };
  });
}

const groupByDepartment = (mailboxes: readonly ListedMailbox[]): readonly Department[] =>
  departmentIds
    .map((id) => ({ id, mailboxes: mailboxes.filter(({ department }) => department === id) }))
    .filter((department) => department.mailboxes.length > 0);

/** Returns the departments that have `count` mailboxes in total or, if there are none, the first mailboxes. */
function inferSelection(mailboxes: readonly ListedMailbox[], count: number): readonly ListedMailbox[] {
  const combinations: (readonly ListedMailbox[])[] = [[]];
  for (const department of groupByDepartment(mailboxes))
    combinations.push(...combinations.map((one) => [...one, ...department.mailboxes]));
  return combinations.find(({ length }) => length === count) ?? mailboxes.slice(0, count);
}

/**
 * Lists a store's mailboxes by department. The engine only counts mailboxes, so their names are generated, and
 * the run's moves are applied to them.
 */
export function listDepartments(world: World, store: StoreRef): readonly Department[] {
  const moves = listJobsByKind(world, 'moveMailboxes').map(({ payload }) => ({
    ...payload,
    target: { server: payload.toServer, storageGroup: payload.toStorageGroup, store: payload.toStore },
  }));
  const byStore = new Map<string, readonly ListedMailbox[]>();
  const countInitial = (ref: StoreRef): number => {
    const movedAt = (end: StoreRef, moved: number) => (toKey(end) === toKey(ref) ? moved : 0);
    const count = moves.reduce(
      (sum, move) => sum + movedAt(move, move.moved) - movedAt(move.target, move.moved),
      countMailboxes(world, ref),
    );
    return Math.max(0, count);
  };
  const getMailboxes = (ref: StoreRef): readonly ListedMailbox[] =>
    byStore.get(toKey(ref)) ??
    createMailboxes(toKey(ref), listInitialDepartments(world, ref, countInitial), countInitial(ref));
  for (const move of moves) {
    const source = getMailboxes(move);
    const moved = new Set(inferSelection(source, move.mailboxes).slice(0, move.moved));
    byStore.set(
      toKey(move),
      source.filter((mailbox) => !moved.has(mailbox)),
    );
    byStore.set(toKey(move.target), [...getMailboxes(move.target), ...moved]);
  }
  const listed = getMailboxes(store).slice(0, countMailboxes(world, store));
  return groupByDepartment(listed.toSorted((a, b) => a.name.localeCompare(b.name, 'en')));
}
