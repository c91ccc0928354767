import { memoizeByText } from './tables.ts';

/**
 * Parses an IPv4 address into octets, or returns null. Rejects leading zeros, which Windows sometimes treats
 * as octal.
 */
export function parseIpv4(text: string): readonly [number, number, number, number] | null {
  const parts = text.split('.');
  if (parts.length !== 4) return null;
  const numbers: number[] = [];
  for (const part of parts) {
    if (!/^(0|[1-9][0-9]{0,2})$/.test(part)) return null;
    const value = Number(part);
    if (value > 255) return null;
    numbers.push(value);
  }
  return numbers as unknown as readonly [number, number, number, number];
}

/** Returns an address as an unsigned number, or null if it is malformed. */
export const addressToBits = memoizeByText((text) => {
  const quad = parseIpv4(text);
  return quad === null ? null : ((quad[0] << 24) | (quad[1] << 16) | (quad[2] << 8) | quad[3]) >>> 0;
});

export function bitsToAddress(bits: number): string {
  return [bits >>> 24, (bits >>> 16) & 255, (bits >>> 8) & 255, bits & 255].join('.');
}

/** Whether this is a class A, B or C address that the TCP/IP property sheet accepts. Loopback is excluded. */
export function isValidUnicastAddress(text: string): boolean {
  const bits = addressToBits(text);
  if (bits === null) return false;
  const first = bits >>> 24;
  return first >= 1 && first <= 223 && first !== 127;
}

/** Whether this is a contiguous subnet mask that allows at least two hosts. */
export function isValidMask(text: string): boolean {
  const bits = addressToBits(text);
  if (bits === null || bits === 0) return false;
  const hosts = ~bits >>> 0;
  return hosts >= 3 && (hosts & (hosts + 1)) === 0;
}

/**
 * Applies the mask to the address, so `10.0.0.7` and `255.0.0.0` give `10.0.0.0`. Returns an empty string for
 * malformed input.
 */
export function networkAddress(address: string, mask: string): string {
  const host = addressToBits(address);
  const bits = addressToBits(mask);
  return host === null || bits === null ? '' : bitsToAddress((host & bits) >>> 0);
}

/** Whether the address is neither the subnet's network address nor its broadcast address. */
export function isUsableHostAddress(address: string, mask: string): boolean {
  const host = addressToBits(address);
  const bits = addressToBits(mask);
  if (host === null || bits === null) return false;
  const part = (host & ~bits) >>> 0;
  return part !== 0 && part !== ~bits >>> 0;
}

/** Whether two addresses are in the same subnet under the given mask. */
export function sameSubnet(a: string, b: string, mask: string): boolean {
  const [hostA, hostB, bits] = [addressToBits(a), addressToBits(b), addressToBits(mask)];
  if (hostA === null || hostB === null || bits === null) return false;
  return ((hostA ^ hostB) & bits) === 0;
}
