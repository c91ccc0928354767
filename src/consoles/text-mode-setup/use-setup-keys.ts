import { type RefObject, useEffect, useEffectEvent } from 'react';
import type { SetupKeyboardKey, TextModePageId } from './setup-pages.ts';

const keyNames: Readonly<Record<string, SetupKeyboardKey>> = { Enter: 'enter', F2: 'f2', F3: 'f3' };

/**
 * Focuses each text-mode Setup page as it appears and handles its keys. It does not take the focus from a
 * field or dialog elsewhere in the app.
 */
export function useSetupKeys(
  screen: RefObject<HTMLElement | null>,
  page: TextModePageId,
  press: (key: SetupKeyboardKey) => void,
): void {
  const onPress = useEffectEvent(press);
  // biome-ignore lint/correctness/useExhaustiveDependencies: refocus whenever the page changes
  useEffect(() => {
    const { current } = screen;
    if (current === null || !canTakeFocus(current)) return;
    (current.querySelector<HTMLElement>('input:checked, input') ?? current).focus();
  }, [screen, page]);
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const { target } = event;
      const { current } = screen;
      const key = keyNames[event.key];
      if (current === null || key === undefined || !(target instanceof Element)) return;
      if (!current.contains(target) && !target.contains(current)) return;
      if (key === 'enter' && target.closest('button') !== null) return;
      event.preventDefault();
      onPress(key);
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [screen]);
}

/** Whether nothing has the focus, or the focus is within the screen or its surrounding controls. */
function canTakeFocus(screen: HTMLElement): boolean {
  const { activeElement } = document;
  const container = screen.closest('[data-window]') ?? screen;
  return activeElement === null || activeElement.contains(screen) || container.contains(activeElement);
}
