import { type CSSProperties, useCallback, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import type { Game } from '../game/game.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import type { PlayScreenPaneId } from '../rack-room/view.ts';
import { announce } from '../shell/announcements.ts';
import { measureSurroundings } from './bubble-surroundings.ts';
import { useWalkthroughPauses } from './failover-walkthrough.ts';
import { elementBounds, type Guidance } from './guidance.ts';
import { nextGuidance } from './next-guidance.ts';
import { type PageRect, placeBubble } from './place-bubble.ts';
import './coach.css';

/** How often the highlighted control is located again, because windows move and wizard pages change. */
const POLL_MS = 200;
/** How long to wait for a window to open before showing a text-only instruction. */
const TARGET_TIMEOUT_MS = 1500;
/** How long the target blinks before "Show me" activates it. */
const SHOW_MS = 700;
/** The key that moves focus to the highlighted control. No console or browser uses it within a page. */
const JUMP_KEY = 'F9';

/** Highlights the next control to use, with an instruction and a reason. */
export function Coach(props: {
  readonly game: Game;
  readonly room: { readonly current: RoomHandle | null };
  readonly onView: (view: PlayScreenPaneId) => void;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('coach');
  const { game, room, onView } = props;
  const guidance = useGuidance(game, room);
  const [isShowing, setShowing] = useState(false);
  const jump = useCallback(() => {
    const target = nextGuidance(game, room.current);
    const control = document.querySelector<HTMLElement>('.coach-continue') ?? target.element;
    if (control !== null) return focusOn(control);
    if (target.boxes.length === 0) return;
    // The wiring list makes every port and button accessible by keyboard.
    onView('wiring');
    // Wait for the list to render.
    setTimeout(() => {
      const { element } = nextGuidance(game, room.current);
      if (element !== null) focusOn(element);
    }, POLL_MS);
  }, [game, room, onView]);
  useJumpKey(jump);
  useWalkthroughPauses(game);
  usePreserveFocus();
  useInitialAnnouncement(guidance);
  const show = () => {
    setShowing(true);
    setTimeout(() => {
      setShowing(false);
      nextGuidance(game, room.current).perform?.();
    }, SHOW_MS);
  };
  // Everything behind a modal dialog is inert, so the coach renders inside the dialog.
  const host = document.querySelector('dialog:modal') ?? document.querySelector('.play');
  if (host === null) return null;
  return createPortal(
    // The attribute stops open menus and lists from treating a click on the coach as an outside click.
    <div className="coach" data-showing={isShowing} data-react-aria-top-layer="true">
      {guidance.boxes.map((box, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the first place stays the first
        <span key={index} className="coach-mark" style={boxStyle(box)} aria-hidden="true" />
      ))}
      <Bubble guidance={guidance}>
        <PerformButton guidance={guidance} isShowing={isShowing} onShow={show} />
        {guidance.boxes.length > 0 && (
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

/** Performs the instruction for the trainee, or resumes the simulation after an explanation. */
function PerformButton(props: {
  readonly guidance: Guidance;
  readonly isShowing: boolean;
  readonly onShow: () => void;
}) {
  const { t } = useTranslation('coach');
  const { perform, isContinuation } = props.guidance;
  if (perform === undefined) return null;
  return isContinuation === true ? (
    <button
      type="button"
      className="app-button coach-continue"
      data-size="small"
      data-kind="primary"
      onClick={perform}
    >
      {t('continue')}
    </button>
  ) : (
    <button
      type="button"
      className="app-button"
      data-size="small"
      disabled={props.isShowing}
      onClick={props.onShow}
    >
      {t('show')}
    </button>
  );
}

function Bubble({ guidance, children }: { readonly guidance: Guidance; readonly children: React.ReactNode }) {
  const { t } = useTranslation('coach');
  const box = useRef<HTMLElement>(null);
  const [place, setPlace] = useState<PageRect | null>(null);
  useLayoutEffect(() => {
    const update = () => {
      if (box.current === null) return;
      const { width, height } = elementBounds(box.current);
      const size = { width, height };
      const view = { width: innerWidth, height: innerHeight };
      const next = placeBubble(measureSurroundings(guidance, size), size, view);
      setPlace((now) => (now !== null && isSame(now, next) ? now : next));
    };
    update();
    // Menus and notices can appear while the guidance stays the same.
    const timer = setInterval(update, POLL_MS);
    return () => clearInterval(timer);
  }, [guidance]);
  return (
    <section
      ref={box}
      className="coach-bubble"
      aria-label={t('title')}
      style={place === null ? { visibility: 'hidden' } : { left: place.left, top: place.top }}
    >
      <div aria-live="polite" aria-atomic="true">
        <p className="coach-what">{guidance.what}</p>
        <p className="coach-why">{guidance.why}</p>
      </div>
      <div className="coach-row">{children}</div>
    </section>
  );
}

/** Returns the current guidance. Its identity is stable until its content changes. */
function useGuidance(game: Game, room: { readonly current: RoomHandle | null }): Guidance {
  const [guidance, setGuidance] = useState(() => nextGuidance(game, room.current));
  useEffect(() => {
    let vagueSince: number | null = null;
    const look = () => {
      const next = nextGuidance(game, room.current);
      if (next.isVague !== true) vagueSince = null;
      else vagueSince ??= performance.now();
      if (vagueSince !== null && performance.now() - vagueSince < TARGET_TIMEOUT_MS) return;
      setGuidance((now) => (isSameGuidance(now, next) ? now : next));
    };
    const timer = setInterval(look, POLL_MS);
    return () => clearInterval(timer);
  }, [game, room]);
  const { element } = guidance;
  useEffect(() => {
    if (element !== null) element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [element]);
  return guidance;
}

/**
 * Announces the first instruction and the shortcut, because screen readers skip a live region's initial text.
 */
function useInitialAnnouncement({ what, why, boxes }: Guidance): void {
  const { t } = useTranslation('coach');
  const first = useRef(boxes.length === 0 ? [what, why] : [what, why, t('keyLeads', { key: JUMP_KEY })]);
  useEffect(() => announce(first.current.join(' ')), []);
}

/** Prevents a click on the bubble from closing a menu or moving focus out of a field. */
function usePreserveFocus(): void {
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

const boxStyle = ({ left, top, width, height }: PageRect): CSSProperties => ({ left, top, width, height });

const isSame = (a: PageRect, b: PageRect): boolean =>
  a.left === b.left && a.top === b.top && a.width === b.width && a.height === b.height;

function isSameGuidance(a: Guidance, b: Guidance): boolean {
  const isSameText =
    a.what === b.what && a.why === b.why && a.element === b.element && a.isContinuation === b.isContinuation;
  const isSamePlace =
    a.boxes.length === b.boxes.length && a.boxes.every((box, index) => isSame(box, b.boxes[index] ?? box));
  return isSameText && isSamePlace;
}
