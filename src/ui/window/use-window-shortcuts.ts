import { useEffect, useRef } from 'react';
import { useWindowElement } from './window-context.ts';

/** Keyboard shortcuts for a window. `key` is a name such as `F3`, `Shift+F3` or `Control+f`. */
export type WindowShortcuts = readonly { readonly key: string; readonly onPress: () => void }[];

/**
 * Registers shortcuts for the enclosing window. They are ignored inside its dialogs. Nothing has focus for a
 * moment while a menu closes, so keys pressed then go to the active window.
 */
export function useWindowShortcuts(keys: WindowShortcuts): void {
  const windowElement = useWindowElement();
  const latest = useRef(keys);
  useEffect(() => {
    latest.current = keys;
  });
  useEffect(() => {
    if (windowElement === null) return;
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.altKey || !(event.target instanceof Element)) return;
      const isHere =
        event.target === document.body
          ? windowElement.classList.contains('is-active')
          : windowElement.contains(event.target) && event.target.closest('.c-dialog') === null;
      if (!isHere) return;
      const name = `${event.ctrlKey ? 'Control+' : ''}${event.shiftKey ? 'Shift+' : ''}${event.key}`;
      const found = latest.current.find(({ key }) => key === name);
      if (found === undefined) return;
      event.preventDefault();
      found.onPress();
    };
    document.addEventListener('keydown', onKeyDown, true);
    return () => document.removeEventListener('keydown', onKeyDown, true);
  }, [windowElement]);
}
