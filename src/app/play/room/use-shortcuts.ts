import { useEffect, useRef } from 'react';
import type { Settings } from '../../platform/store/settings.ts';
import { findShortcutAction, type ShortcutAction } from '../../platform/store/shortcuts.ts';

/**
 * Matches elements that handle keys themselves, such as server screens. Shortcuts are ignored inside them.
 */
const IGNORED_TARGETS = [
  // The speed control and other option buttons use only the arrow keys.
  'input:not([type=radio])',
  'textarea',
  'select',
  'dialog',
  '[contenteditable=true]',
  '[role=listbox]',
  // The wiring list uses only navigation keys, so shortcuts still work there.
  '[role=grid]:not(.wiring-grid)',
  '[role=treegrid]',
  '[role=tree]',
  '[role=menu]',
  '[role=menubar]',
  '[role=dialog]',
  '.kvm-panel',
].join(', ');

/** Matches elements that Space and Enter must still activate. */
const PRESSABLE_TARGETS = 'button, a[href], summary, input:not(:checked)';

/** Calls `run` for a single-key shortcut, unless the focused element needs the key. */
export function useShortcuts(settings: Settings, run: (action: ShortcutAction) => void): void {
  const latest = useRef({ settings, run });
  latest.current = { settings, run };
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const current = latest.current;
      if (!current.settings.shortcutsOn || event.defaultPrevented || event.repeat) return;
      if (event.ctrlKey || event.altKey || event.metaKey) return;
      const target = event.target instanceof Element ? event.target : null;
      if (target?.closest(IGNORED_TARGETS) !== null && target !== null) return;
      if ((event.key === ' ' || event.key === 'Enter') && target?.closest(PRESSABLE_TARGETS) != null) return;
      const action = findShortcutAction(current.settings.shortcuts, event.key);
      if (action === undefined) return;
      event.preventDefault();
      current.run(action);
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, []);
}
