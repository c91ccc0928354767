import type { CommandOf } from '#domain';
import type { NetshValues } from './netsh-arguments.ts';

export type ConnectionSettings = CommandOf<'configureConnection'>;

/** A `netsh interface ip` command that changes a connection. */
interface Change {
  /** The parameters that follow the connection name, in the order in which they can be given without tags. */
  readonly tags: readonly string[];
  /** Returns the settings to change, or null if the values are invalid. */
  readonly apply: (current: ConnectionSettings, values: NetshValues) => Partial<ConnectionSettings> | null;
}

const orEmpty = (address: string): string => (address === 'none' ? '' : address);

const setAddress: Change = {
  tags: ['source', 'addr', 'mask', 'gateway', 'gwmetric'],
  apply: (current, { source, addr, mask, gateway }) => {
    if (source === 'dhcp') return { address: '', mask: '', gateway: '', moreAddresses: [] };
    const route = { gateway: orEmpty(gateway ?? current.gateway) };
    if (source === undefined && addr === undefined) return gateway === undefined ? null : route;
    if ((source ?? 'static') !== 'static' || addr === undefined || mask === undefined) return null;
    return { address: addr, mask, moreAddresses: [], ...route };
  },
};

const addAddress: Change = {
  tags: ['addr', 'mask', 'gateway', 'gwmetric'],
  apply: ({ moreAddresses = [] }, { addr, mask, gateway }) => {
    const route = gateway === undefined ? null : { gateway };
    if (addr === undefined) return route;
    return mask === undefined
      ? null
      : { moreAddresses: [...moreAddresses, { address: addr, mask }], ...route };
  },
};

const deleteAddress: Change = {
  tags: ['addr', 'gateway'],
  apply: (current, { addr, gateway }) => {
    const route = gateway === 'all' || gateway === current.gateway ? { gateway: '' } : null;
    if (addr === undefined) return route;
    const bound = [{ address: current.address, mask: current.mask }, ...(current.moreAddresses ?? [])];
    const [first, ...moreAddresses] = bound.filter(({ address }) => address !== addr);
    const exists = bound.some(({ address }) => address === addr);
    return first === undefined || !exists ? null : { ...first, moreAddresses, ...route };
  },
};

/** Returns the `set`, `add` and `delete` commands for a list of name servers. */
function nameServerChanges(list: 'dns' | 'wins'): readonly (readonly [string, Change])[] {
  const set: Change = {
    tags: list === 'dns' ? ['source', 'addr', 'register'] : ['source', 'addr'],
    apply: (_, { source, addr, register }) => {
      if (register !== undefined && !['none', 'primary', 'both'].includes(register)) return null;
      const registration = register === undefined ? {} : { registerInDns: register !== 'none' };
      if (source === 'dhcp') return { [list]: [], ...registration };
      if (source !== 'static' || addr === undefined) return null;
      return { [list]: addr === 'none' ? [] : [addr], ...registration };
    },
  };
  const add: Change = {
    tags: ['addr', 'index'],
    apply: (current, { addr, index }) => {
      const others = (current[list] ?? []).filter((server) => server !== addr);
      const position = Number(index ?? others.length + 1);
      if (addr === undefined || !Number.isInteger(position) || position < 1) return null;
      return { [list]: others.toSpliced(position - 1, 0, addr) };
    },
  };
  const remove: Change = {
    tags: ['addr'],
    apply: (current, { addr = '' }) => {
      const servers = current[list] ?? [];
      if (addr === 'all') return { [list]: [] };
      return servers.includes(addr) ? { [list]: servers.filter((server) => server !== addr) } : null;
    },
  };
  return [
    [`set ${list}`, set],
    [`add ${list}`, add],
    [`delete ${list}`, remove],
  ];
}

/** The commands that change a connection, keyed by verb and noun. */
export const connectionChanges: ReadonlyMap<string, Change> = new Map([
  ['set address', setAddress],
  ['add address', addAddress],
  ['delete address', deleteAddress],
  ...nameServerChanges('dns'),
  ...nameServerChanges('wins'),
]);
