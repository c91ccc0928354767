import { type ReactNode, type RefObject, useEffect, useEffectEvent, useRef, useState } from 'react';
import { Button, MenuTrigger } from 'react-aria-components';
import { Icon } from '../icon/icon.tsx';
import { DesktopPopover } from '../popover/desktop-popover.tsx';
import { useTranslator } from '../use-text.ts';
import { MenuList } from './menu-list.tsx';
import type { MenuEntry } from './menu-model.ts';

export interface StartMenuProps {
  readonly entries: readonly MenuEntry[];
  /** The computer name, shown vertically in the side banner. */
  readonly machineName: string;
}

/** The Start button and Start menu. */
export function StartMenu({ entries, machineName }: StartMenuProps): ReactNode {
  const t = useTranslator();
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const stayClosed = useCloseOnOutsidePress(button, isOpen, () => setOpen(false));
  return (
    <MenuTrigger isOpen={isOpen} onOpenChange={(next) => setOpen(next && !stayClosed.current)}>
      <Button ref={button} className="c-start-button">
        <Icon name="start" />
        <span>{t('ui:taskbar.start')}</span>
      </Button>
      <DesktopPopover className="c-start-popover" placement="top start" offset={2} isNonModal>
        <div className="c-start-band" aria-hidden="true">
          <span>{machineName}</span>
        </div>
        <MenuList entries={entries} label={t('ui:taskbar.start')} onClose={() => setOpen(false)} />
      </DesktopPopover>
    </MenuTrigger>
  );
}

/**
 * Closes the non-modal menu on an outside press without blocking the click. If the press is on the Start
 * button, the returned ref stays true until release, so that the same press does not reopen the menu.
 */
function useCloseOnOutsidePress(
  button: RefObject<HTMLButtonElement | null>,
  isOpen: boolean,
  close: () => void,
): RefObject<boolean> {
  const stayClosed = useRef(false);
  const onClose = useEffectEvent(close);
  useEffect(() => {
    if (!isOpen) return;
    const onPointerDown = ({ target, pointerType }: PointerEvent) => {
      if (!(target instanceof Element)) return;
      // Like React Aria's own menus, stay open for a press on an overlay such as the coach.
      if (target.closest('.c-popover, [data-react-aria-top-layer]') !== null) return;
      const isButton = button.current?.contains(target) === true;
      if (isButton && pointerType === 'touch') return; // Touch presses are handled on release.
      stayClosed.current = isButton;
      document.addEventListener('pointerup', () => (stayClosed.current = false), { once: true });
      onClose();
    };
    document.addEventListener('pointerdown', onPointerDown, true);
    return () => document.removeEventListener('pointerdown', onPointerDown, true);
  }, [button, isOpen]);
  return stayClosed;
}
