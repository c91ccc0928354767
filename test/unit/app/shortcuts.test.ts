import { describe, expect, it } from 'vitest';
import {
  defaultShortcuts,
  findShortcutAction,
  isBindableKey,
  parseShortcuts,
  remapShortcut,
  shortcutActions,
} from '../../../src/app/platform/store/shortcuts.ts';

describe('single-key shortcuts', () => {
  it('have no conflicts by default', () => {
    expect(new Set(Object.values(defaultShortcuts)).size).toBe(shortcutActions.length);
  });

  it('are case-insensitive', () => {
    expect(findShortcutAction(defaultShortcuts, 'W')).toBe('wiring');
    expect(findShortcutAction(defaultShortcuts, ' ')).toBe('pause');
    expect(findShortcutAction(defaultShortcuts, 'x')).toBeUndefined();
  });

  it('swap keys if the new key is already assigned', () => {
    const remapped = remapShortcut(defaultShortcuts, 'wiring', 'K');
    expect(remapped.wiring).toBe('k');
    expect(remapped.kvm).toBe('w');
    expect(new Set(Object.values(remapped)).size).toBe(shortcutActions.length);
  });

  it('reject reserved keys', () => {
    for (const key of ['Tab', 'Enter', 'Escape', 'ArrowUp', '']) {
      expect(isBindableKey(key)).toBe(false);
      expect(remapShortcut(defaultShortcuts, 'pause', key)).toEqual(defaultShortcuts);
    }
  });

  it('load stored keys and use defaults for invalid ones', () => {
    expect(parseShortcuts({ wiring: 'x', kvm: 'Escape', help: 7 })).toEqual({
      ...defaultShortcuts,
      wiring: 'x',
    });
    expect(parseShortcuts(null)).toEqual(defaultShortcuts);
  });

  it('keeps stored keys and gives a new action a spare key if its default is in use', () => {
    const { paceQuarter, step, ...released } = defaultShortcuts;
    expect(parseShortcuts(released)).toEqual(defaultShortcuts);
    const stored = { ...released, wiring: step, kvm: paceQuarter, plan: '4' };
    expect(parseShortcuts(stored)).toEqual({ ...stored, paceQuarter: '5', step: '6' });
  });
});
