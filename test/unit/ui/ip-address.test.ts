import { describe, expect, it } from 'vitest';
import {
  EMPTY_OCTETS,
  editOctet,
  isCompleteIp,
  joinOctets,
  type Octets,
  parseOctets,
} from '../../../src/ui/fields/ip-address.ts';

/** Simulates typing into the field one key at a time and returns the resulting value. */
function type(text: string): string {
  let octets: Octets = EMPTY_OCTETS;
  let at = 0;
  for (const key of text) {
    if (key === '.') {
      if (octets[at] !== '') at = Math.min(3, at + 1);
      continue;
    }
    const current = octets[at] ?? '';
    const result = editOctet(octets, at, current.length === 3 ? key : current + key);
    octets = result.octets;
    at = result.focus ?? at;
  }
  return joinOctets(octets);
}

describe('IP address field', () => {
  it.each(['10.0.0.1', '192.168.100.254', '255.255.255.0', '1.2.3.4'])('accepts %s as typed', (address) => {
    expect(type(address)).toBe(address);
  });

  it('moves to the next octet after three digits', () => {
    expect(editOctet(EMPTY_OCTETS, 0, '192').focus).toBe(1);
    expect(editOctet(EMPTY_OCTETS, 0, '19').focus).toBeNull();
    expect(editOctet(['1', '2', '3', '19'], 3, '192').focus).toBeNull();
  });

  it('distributes a pasted address across the octets', () => {
    const pasted = editOctet(['9', '9', '', ''], 2, ' 10.20.30.40 ');
    expect(joinOctets(pasted.octets)).toBe('10.20.30.40');
    expect(pasted.focus).toBe(3);
    expect(joinOctets(editOctet(['9', '', '', ''], 1, '8.7').octets)).toBe('9.8.7.');
  });

  it('clamps an octet to 255, reports the rejected value and keeps focus', () => {
    const result = editOctet(EMPTY_OCTETS, 0, '300');
    expect(result).toEqual({ octets: ['255', '', '', ''], focus: null, rejected: '300' });
  });

  it('drops letters and keeps unfinished values', () => {
    expect(parseOctets('10.x1..')).toEqual(['10', '1', '', '']);
    expect(joinOctets(parseOctets('10..'))).toBe('10...');
    expect(joinOctets(EMPTY_OCTETS)).toBe('');
  });

  it('detects whether an address is complete', () => {
    expect(isCompleteIp('10.0.0.1')).toBe(true);
    for (const wrong of ['', '10.0.0.', '10.0.0', '10.0.0.256', '10.0.0.1.1', '10.0.0.a']) {
      expect(isCompleteIp(wrong), wrong).toBe(false);
    }
  });
});
