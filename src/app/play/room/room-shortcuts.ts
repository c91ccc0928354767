import type { RefObject } from 'react';
import type { Game } from '../../game/game.ts';
import { useSettings } from '../../platform/services.ts';
import type { Settings } from '../../platform/store/settings.ts';
import type { ShortcutAction } from '../../platform/store/shortcuts.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import type { PlayScreenPaneId } from '../rack-room/view.ts';
import { toggleClock } from './clock/clock-controls.tsx';
import { useShortcuts } from './use-shortcuts.ts';

/** The state and callbacks that the keyboard shortcuts operate on. */
export interface PlayScreenShortcutOptions {
  readonly game: Game;
  readonly room: RefObject<RoomHandle | null>;
  readonly view: PlayScreenPaneId;
  readonly show: (view: PlayScreenPaneId) => void;
  readonly onHelp: () => void;
  /** Disables the shortcuts while a dialog is open. */
  readonly isOff: boolean;
}

type ShortcutHandler = (
  targets: PlayScreenShortcutOptions,
  settings: Settings,
  change: (change: Partial<Settings>) => void,
) => void;

const handlers: Readonly<Record<ShortcutAction, ShortcutHandler>> = {
  pause: ({ game }) => toggleClock(game),
  paceQuarter: ({ game }) => game.pacer.setPace(0.25),
  pace1: ({ game }) => game.pacer.setPace(1),
  pace10: ({ game }) => game.pacer.setPace(10),
  pace60: ({ game }) => game.pacer.setPace(60),
  step: ({ game }) => game.pacer.setPace('step'),
  nextEvent: ({ game }) => {
    const lesson = game.lesson.pause.get();
    if (lesson !== null) lesson.proceed();
    else if (game.pacer.pace() !== 'nextEvent') game.pacer.skip();
  },
  flip: ({ room }) => room.current?.flip(),
  fit: ({ room }) => room.current?.fit(),
  wiring: ({ view, show }) => show(view === 'wiring' ? 'room' : 'wiring'),
  kvm: ({ view, show }) => show(view === 'kvm' ? 'room' : 'kvm'),
  plan: (_, { planOpen }, change) => change({ planOpen: !planOpen }),
  help: ({ onHelp }) => onHelp(),
};

/** Binds the play screen's single-key shortcuts. */
export function usePlayScreenShortcuts(targets: PlayScreenShortcutOptions): void {
  const [settings, change] = useSettings();
  useShortcuts(settings, (action) => {
    if (!targets.isOff) handlers[action](targets, settings, change);
  });
}
