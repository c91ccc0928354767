/**
 * Returns the default subnet mask for a class A, B or C address, or an empty string for any other address.
 */
export function defaultSubnetMask(address: string): string {
  const first = Number.parseInt(address, 10);
  if (Number.isNaN(first) || first < 1 || first > 223 || first === 127) return '';
  if (first < 128) return '255.0.0.0';
  return first < 192 ? '255.255.0.0' : '255.255.255.0';
}
