import { describe, expect, it } from 'vitest';
import { isValidMask, isValidUnicastAddress, networkAddress } from '#domain/selectors';
import { isUsableHostAddress, sameSubnet } from '../../../../src/domain/core/addresses.ts';

describe('IP address handling', () => {
  it.each(['10.1.0.11', '1.0.0.1', '223.255.255.254', '192.168.0.255'])('accepts %s', (text) => {
    expect(isValidUnicastAddress(text)).toBe(true);
  });

  it.each([
    '',
    '10.1.0',
    '10.1.0.0.1',
    '10.1.0.256',
    '10.1.0.-1',
    '10.1.0.1 ',
    '10.01.0.1',
    'a.b.c.d',
    '0.1.2.3',
    '127.0.0.1',
    '224.0.0.1',
    '1e1.0.0.1',
  ])('rejects "%s"', (text) => {
    expect(isValidUnicastAddress(text)).toBe(false);
  });

  it.each(['255.0.0.0', '255.255.0.0', '255.255.255.252', '128.0.0.0'])(
    'accepts the subnet mask %s',
    (text) => {
      expect(isValidMask(text)).toBe(true);
    },
  );

  it.each(['0.0.0.0', '255.255.255.255', '255.255.255.254', '255.0.255.0', '0.255.0.0', '255.255', ''])(
    'rejects the subnet mask "%s"',
    (text) => {
      expect(isValidMask(text)).toBe(false);
    },
  );

  it('computes network addresses and compares subnets', () => {
    expect(networkAddress('10.1.2.3', '255.255.0.0')).toBe('10.1.0.0');
    expect(networkAddress('200.1.2.200', '255.255.255.128')).toBe('200.1.2.128');
    expect(networkAddress('nonsense', '255.0.0.0')).toBe('');
    expect(sameSubnet('10.1.2.3', '10.1.9.9', '255.255.0.0')).toBe(true);
    expect(sameSubnet('10.1.2.3', '10.2.2.3', '255.255.0.0')).toBe(false);
    expect(sameSubnet('x', 'x', '255.255.0.0')).toBe(false);
  });

  it('distinguishes host addresses from network and broadcast addresses', () => {
    expect(isUsableHostAddress('10.1.0.1', '255.255.0.0')).toBe(true);
    expect(isUsableHostAddress('10.1.0.0', '255.255.0.0')).toBe(false);
    expect(isUsableHostAddress('10.1.255.255', '255.255.0.0')).toBe(false);
  });
});
