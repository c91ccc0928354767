// The form's values as they are typed. An empty one takes its default.
import {
  type ClusterDescription,
  completeDescription,
  type DescribedCluster,
  getDefaultServiceName,
  type LevelError,
  quorumsByGeneration,
} from '#levels';

export type ListName = 'nodes' | 'services' | 'controllers' | 'frontEnds';
export type RowField = 'name' | 'address' | 'heartbeatAddress' | 'site' | 'users';

export interface Row extends Readonly<Partial<Record<RowField, string>>> {
  /** Identifies the row while its name changes. */
  readonly key: number;
  /** The keys of a service's owners. Empty if the builder chooses them. */
  readonly owners?: readonly number[];
}

/** Each is the path of its key in a description, and so of its errors. */
const fieldPaths = [
  'generation',
  'domain',
  'netbiosName',
  'network.subnet',
  'network.gateway',
  'heartbeat',
  'cluster.name',
  'cluster.address',
  'cluster.quorum',
  'cluster.account',
  'redundancy.powerFeeds',
  'redundancy.storagePaths',
  'redundancy.switches',
  'servicePack',
  'logDrive',
] as const;

export type FieldPath = (typeof fieldPaths)[number];

export interface Draft extends Readonly<Record<ListName, readonly Row[]>> {
  readonly fields: Readonly<Partial<Record<FieldPath, string>>>;
}

const FIELDS_OF_2003: readonly FieldPath[] = ['cluster.account', 'servicePack', 'logDrive'];

export const getGeneration = ({ fields }: Draft) => (fields.generation === 'current' ? 'current' : '2003');

/** Shows the default names as values, so that they can be edited. */
export function toDraft(description: ClusterDescription): Draft {
  const cluster = completeDescription(description);
  const toRows = (list: ListName): readonly Row[] =>
    cluster[list].map(({ name }, key) => {
      const {
        owners = [],
        users,
        ...written
      } = { owners: undefined, users: undefined, ...description[list]?.[key] };
      const ownerKeys = owners.map((owner: string) => cluster.nodes.findIndex((node) => node.name === owner));
      return { ...(written as Partial<Row>), name, key, users: String(users ?? ''), owners: ownerKeys };
    });
  const read = (path: string) =>
    path.split('.').reduce<unknown>((value, key) => Object(value)[key], description);
  return {
    fields: Object.fromEntries(fieldPaths.map((path) => [path, String(read(path) ?? '')])),
    nodes: toRows('nodes'),
    services: toRows('services'),
    controllers: toRows('controllers'),
    frontEnds: toRows('frontEnds'),
  };
}

const listOwnerNames = ({ nodes }: Draft, owners: readonly number[] = []): readonly string[] =>
  owners.flatMap((key) => nodes.find((node) => node.key === key)?.name ?? []);

/** Returns the value that a file with the same entries would have. It still needs to be validated. */
export function toWrittenDescription(draft: Draft): unknown {
  const is2003 = getGeneration(draft) === '2003';
  const written: Record<string, unknown> = {};
  for (const path of fieldPaths.filter((one) => is2003 || !FIELDS_OF_2003.includes(one))) {
    const [key = '', inner] = path.split('.');
    const value = draft.fields[path]?.trim();
    if (value) written[key] = inner === undefined ? value : { ...Object(written[key]), [inner]: value };
  }
  const hasHeartbeat = draft.fields.heartbeat !== 'none';
  const toEntry = ({ key: _, name = '', owners, heartbeatAddress, ...others }: Row) => {
    const names = listOwnerNames(draft, owners);
    const values = Object.entries({ ...others, ...(hasHeartbeat && { heartbeatAddress }) });
    return {
      name,
      ...Object.fromEntries(values.filter(([, value]) => value?.trim())),
      ...(names.length > 0 && { owners: names }),
    };
  };
  const lists: readonly ListName[] = [
    'controllers',
    'nodes',
    'services',
    ...(is2003 && draft.frontEnds.length > 0 ? (['frontEnds'] as const) : []),
  ];
  return { ...written, ...Object.fromEntries(lists.map((list) => [list, draft[list].map(toEntry)])) };
}

/** Derives the values that the empty fields would take. A draft can have errors, and its malformed values are ignored. */
export function deriveDefaults(draft: Draft, errors: readonly LevelError[]): DescribedCluster {
  const malformed = new Set(errors.filter(({ code }) => code.startsWith('value.')).map(({ path }) => path));
  const read = (path: string, text = '') => (malformed.has(path) ? undefined : text.trim() || undefined);
  const field = (path: FieldPath) => read(path, draft.fields[path]);
  const toName = (text = '') => text.trim().toUpperCase();
  const hosts = (list: ListName) =>
    draft[list].map((row, index) => ({
      name: toName(row.name),
      address: read(`${list}[${index}].address`, row.address),
      heartbeatAddress: read(`${list}[${index}].heartbeatAddress`, row.heartbeatAddress),
      owners: row.owners?.length ? listOwnerNames(draft, row.owners).map(toName) : undefined,
    }));
  const generation = getGeneration(draft);
  return completeDescription({
    generation,
    domain: field('domain'),
    network: { subnet: field('network.subnet'), gateway: field('network.gateway') },
    heartbeat: field('heartbeat'),
    cluster: { address: field('cluster.address') },
    nodes: hosts('nodes'),
    services: hosts('services'),
    controllers: hosts('controllers'),
    frontEnds: generation === '2003' ? hosts('frontEnds') : [],
  });
}

/** A change of generation also replaces the quorum and the default service names that do not fit the new one. */
export function withField(draft: Draft, path: FieldPath, value: string): Draft {
  const next = { ...draft, fields: { ...draft.fields, [path]: value } };
  if (path !== 'generation') return next;
  const quorums: readonly unknown[] = quorumsByGeneration[getGeneration(next)];
  const quorum = draft.fields['cluster.quorum'] ?? '';
  const rename = (row: Row, index: number) =>
    row.name === getDefaultServiceName(index, getGeneration(draft))
      ? { ...row, name: getDefaultServiceName(index, getGeneration(next)) }
      : row;
  return {
    ...next,
    fields: { ...next.fields, 'cluster.quorum': quorums.includes(quorum) ? quorum : '' },
    services: draft.services.map(rename),
  };
}

export const withRow = (draft: Draft, list: ListName, row: Row): Draft => ({
  ...draft,
  [list]: draft[list].map((one) => (one.key === row.key ? row : one)),
});

/** Continues the numbering of the last name, so that LON-MBX-02 is followed by LON-MBX-03. */
function suggestName(draft: Draft, list: ListName): string {
  const first = {
    nodes: 'NODE1',
    services: getDefaultServiceName(0, getGeneration(draft)),
    controllers: 'DC1',
    frontEnds: 'WEB1',
  };
  const last = draft[list].at(-1)?.name;
  if (last === undefined) return first[list];
  return /\d$/.test(last)
    ? last.replace(/\d+$/, (digits) => String(Number(digits) + 1).padStart(digits.length, '0'))
    : `${last}2`;
}

export function withAddedRow(draft: Draft, list: ListName): Draft {
  const rows = draft[list];
  const key = Math.max(-1, ...rows.map((row) => row.key)) + 1;
  return {
    ...draft,
    [list]: [...rows, { key, name: suggestName(draft, list), site: rows.at(-1)?.site ?? '' }],
  };
}

export function withoutRow(draft: Draft, list: ListName, key: number): Draft {
  const services = draft.services.map((row) => ({
    ...row,
    owners: row.owners?.filter((one) => list !== 'nodes' || one !== key) ?? [],
  }));
  const next = { ...draft, services };
  return { ...next, [list]: next[list].filter((row) => row.key !== key) };
}
