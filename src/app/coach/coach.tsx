import { type CSSProperties, useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { Game } from '../game/game.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import type { View } from '../rack-room/view.ts';
import { announce } from '../shell/announcements.ts';
import { type Box, boxAround, cornersOf, placeBubble } from './place-bubble.ts';
import { pointAtNext } from './point.ts';
import { boxOf, type Pointer } from './pointer.ts';
import './coach.css';

/** The target is located repeatedly because windows move and wizard pages change. */
const LOOK_EVERY_MS = 200;
/** How long to wait for a window to open before showing a text-only instruction. */
const PATIENCE_MS = 1500;
/** How long the target blinks before "Show me" activates it. */
const SHOW_MS = 700;
/** Moves focus to the highlighted control. No console or browser uses this key within a page. */
const JUMP_KEY = 'F9';

/** Highlights the next control to use, with an instruction and a reason. */
export function Coach(props: {
  readonly game: Game;
  readonly room: { readonly current: RoomHandle | null };
  readonly onView: (view: View) => void;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('coach');
  const { game, room, onView } = props;
  const pointer = usePointer(game, room);
  const [isShowing, setShowing] = useState(false);
  const jump = useCallback(() => {
    const aimed = pointAtNext(game, room.current);
    if (aimed.element !== null) return focusOn(aimed.element);
    if (aimed.boxes.length === 0) return;
    // The wiring list makes every port and button accessible by keyboard.
    onView('wiring');
    // Wait for the list to render.
    setTimeout(() => {
      const { element } = pointAtNext(game, room.current);
      if (element !== null) focusOn(element);
    }, LOOK_EVERY_MS);
  }, [game, room, onView]);
  useJumpKey(jump);
  useLightTouch();
  useFirstWords(pointer);
  const show = () => {
    setShowing(true);
    setTimeout(() => {
      setShowing(false);
      pointAtNext(game, room.current).perform?.();
    }, SHOW_MS);
  };
  // Everything behind a modal dialog is inert, so the coach renders inside the dialog.
  const host = document.querySelector('dialog:modal') ?? document.querySelector('.play');
  if (host === null) return null;
  return createPortal(
    // The attribute stops open menus and lists from treating a click on the coach as an outside click.
    <div className="coach" data-showing={isShowing} data-react-aria-top-layer="true">
      {pointer.boxes.map((box, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the first place stays the first
        <span key={index} className="coach-mark" style={placed(box)} aria-hidden="true" />
      ))}
      <Bubble pointer={pointer}>
        {pointer.perform !== undefined && (
          <button type="button" className="app-button" data-size="small" disabled={isShowing} onClick={show}>
            {t('show')}
          </button>
        )}
        {pointer.boxes.length > 0 && (
          <button type="button" className="app-button" data-size="small" data-kind="quiet" onClick={jump}>
            {t('jump')} <kbd>{JUMP_KEY}</kbd>
          </button>
        )}
        <button
          type="button"
          className="app-button coach-close"
          data-size="small"
          data-kind="quiet"
          aria-label={t('switchOff')}
          title={t('switchOff')}
          onClick={props.onClose}
        >
          ✕
        </button>
      </Bubble>
    </div>,
    host,
  );
}

function Bubble({ pointer, children }: { readonly pointer: Pointer; readonly children: React.ReactNode }) {
  const { t } = useTranslation('coach');
  const box = useRef<HTMLElement>(null);
  const [place, setPlace] = useState<Box | null>(null);
  useLayoutEffect(() => {
    if (box.current === null) return;
    const { width, height } = boxOf(box.current);
    const around = pointer.element?.closest('dialog, .c-dialog, .c-window, .c-popover, .wiring-panel, .top');
    const target = pointer.boxes.length === 0 ? [] : [boxAround(pointer.boxes)];
    const needed = around ? [...target, boxOf(around)] : target;
    const size = { width, height };
    const next = placeBubble(needed, quietPlaces(pointer, size), size, {
      width: innerWidth,
      height: innerHeight,
    });
    setPlace((now) => (now !== null && isSame(now, next) ? now : next));
  }, [pointer]);
  return (
    <section
      ref={box}
      className="coach-bubble"
      aria-label={t('title')}
      style={place === null ? { visibility: 'hidden' } : { left: place.left, top: place.top }}
    >
      <div aria-live="polite" aria-atomic="true">
        <p className="coach-what">{pointer.what}</p>
        <p className="coach-why">{pointer.why}</p>
      </div>
      <div className="coach-row">{children}</div>
    </section>
  );
}

/** Returns the corners of the rack room, or only the top corners while a panel covers the room. */
function quietPlaces({ element, boxes }: Pointer, size: { readonly width: number; readonly height: number }) {
  const picture = document.querySelector('.room-canvas');
  if (picture === null || (element !== null && boxes.length > 0)) return [];
  const corners = cornersOf(boxOf(picture), size);
  const isCovered = document.querySelector('.play:is([data-view=kvm], [data-view=wiring])') !== null;
  return isCovered ? corners.slice(2) : corners;
}

/** Returns the current guidance. Its identity is stable until its content changes. */
function usePointer(game: Game, room: { readonly current: RoomHandle | null }): Pointer {
  const [pointer, setPointer] = useState(() => pointAtNext(game, room.current));
  useEffect(() => {
    let vagueSince: number | null = null;
    const look = () => {
      const next = pointAtNext(game, room.current);
      if (next.isVague !== true) vagueSince = null;
      else vagueSince ??= performance.now();
      if (vagueSince !== null && performance.now() - vagueSince < PATIENCE_MS) return;
      setPointer((now) => (isSamePointer(now, next) ? now : next));
    };
    const timer = setInterval(look, LOOK_EVERY_MS);
    return () => clearInterval(timer);
  }, [game, room]);
  const { element } = pointer;
  useEffect(() => {
    if (element !== null) element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [element]);
  return pointer;
}

/**
 * Announces the first instruction and the shortcut, because screen readers skip a live region's initial text.
 */
function useFirstWords({ what, why, boxes }: Pointer): void {
  const { t } = useTranslation('coach');
  const first = useRef(boxes.length === 0 ? [what, why] : [what, why, t('keyLeads', { key: JUMP_KEY })]);
  useEffect(() => announce(first.current.join(' ')), []);
}

/** Prevents a click on the bubble from closing a menu or moving focus out of a field. */
function useLightTouch(): void {
  useEffect(() => {
    const kinds = ['pointerdown', 'mousedown', 'touchstart'] as const;
    const onPress = (event: Event) => {
      if (!(event.target instanceof Element) || event.target.closest('.coach') === null) return;
      event.stopPropagation();
      if (event.type === 'mousedown') event.preventDefault();
    };
    for (const kind of kinds) globalThis.addEventListener(kind, onPress, true);
    return () => {
      for (const kind of kinds) globalThis.removeEventListener(kind, onPress, true);
    };
  }, []);
}

function useJumpKey(jump: () => void): void {
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== JUMP_KEY || event.ctrlKey || event.altKey || event.metaKey) return;
      event.preventDefault();
      event.stopPropagation();
      jump();
    };
    document.addEventListener('keydown', onKeyDown, true);
    return () => document.removeEventListener('keydown', onKeyDown, true);
  }, [jump]);
}

function focusOn(element: HTMLElement): void {
  element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  element.focus();
}

const placed = ({ left, top, width, height }: Box): CSSProperties => ({ left, top, width, height });

const isSame = (a: Box, b: Box): boolean =>
  a.left === b.left && a.top === b.top && a.width === b.width && a.height === b.height;

function isSamePointer(a: Pointer, b: Pointer): boolean {
  const isSameText = a.what === b.what && a.why === b.why && a.element === b.element;
  const isSamePlace =
    a.boxes.length === b.boxes.length && a.boxes.every((box, index) => isSame(box, b.boxes[index] ?? box));
  return isSameText && isSamePlace;
}
