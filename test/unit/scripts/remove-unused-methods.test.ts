import { expect, it } from 'vitest';
import { removeUnusedMethods } from '../../../scripts/vite/remove-unused-methods.ts';

const LIBRARY = `new Class({
  initialize: function () { this.reset(); },
  reset: function () {},
  draw: function () { this.flush(); this[queue('wake')](); },
  flush: function () {},
  wake: function () {},
  rotate: function () { this.rotate(); this.invert(); },
  width: { get: function () { return this.measure(); } },
  measure: function () {},
  invert: function () {}
})`;

const listMembers = (callers: string): readonly string[] =>
  Object.keys(
    new Function('Class', `return ${removeUnusedMethods(LIBRARY, callers)}`)(Object) as Record<
      string,
      unknown
    >,
  );

it('keeps only the methods that constructors, accessors and callers can reach', () => {
  expect(listMembers('')).toEqual(['initialize', 'reset', 'width', 'measure']);
});

it('follows calls by property and by string', () => {
  expect(listMembers('image.draw()')).toEqual([
    'initialize',
    'reset',
    'draw',
    'flush',
    'wake',
    'width',
    'measure',
  ]);
});
