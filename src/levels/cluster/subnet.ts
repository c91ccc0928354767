import { addressToBits, bitsToAddress, networkAddress } from '#domain/selectors';

export interface Subnet {
  /** The network address and the prefix length, as in `10.1.0.0/16`. */
  readonly text: string;
  readonly address: string;
  readonly mask: string;
  /** The number of usable addresses. */
  readonly hosts: number;
}

export const prefixLengths = { min: 8, max: 30 } as const;

/** Accepts any address in the subnet, as `ipconfig` shows it. Returns null if there is no such subnet. */
export function parseSubnet(text: string): Subnet | null {
  const [member = '', prefix] = text.split('/');
  const length = Number(prefix);
  if (!(length >= prefixLengths.min && length <= prefixLengths.max)) return null;
  const mask = bitsToAddress(-1 << (32 - length));
  const address = networkAddress(member, mask);
  return address === ''
    ? null
    : { text: `${address}/${length}`, address, mask, hosts: (1 << (32 - length)) - 2 };
}

/** Returns the address of a host, counting from 1. */
export const getHostAddress = ({ address }: Subnet, host: number): string =>
  bitsToAddress((addressToBits(address) ?? 0) + host);

export function isHostAddress(subnet: Subnet, address: string): boolean {
  const host = (addressToBits(address) ?? 0) - (addressToBits(subnet.address) ?? 0);
  return host >= 1 && host <= subnet.hosts;
}

export const overlaps = (a: Subnet, b: Subnet): boolean =>
  networkAddress(a.address, b.mask) === b.address || networkAddress(b.address, a.mask) === a.address;

/**
 * Returns a function that hands out the addresses that are not `taken`. It returns the wanted host's if that is
 * free, or else the first free one, or else an empty string.
 */
export function createAddressPool(subnet: Subnet, taken: readonly (string | undefined)[]) {
  const used = new Set(taken);
  return (wanted: number): string => {
    const others = Array.from({ length: used.size + 1 }, (_, index) => index + 1);
    const address = [wanted, ...others]
      .filter((host) => host <= subnet.hosts)
      .map((host) => getHostAddress(subnet, host))
      .find((one) => !used.has(one));
    used.add(address);
    return address ?? '';
  };
}
