import { type CSSProperties, useCallback, useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { toPlainText } from '#kernel';
import type { Game } from '../../game/game.ts';
import { continueLesson } from '../../game/lesson.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { useMessageHost } from '../messages/message.tsx';
import { dismissMessagesAbove } from '../messages/message-queue.ts';
import { isDefinitionOpen, isSameRect, type PageRect } from '../messages/page-geometry.ts';
import type { RoomHandle } from '../rack-room/room-pane.tsx';
import type { PlayScreenPaneId } from '../rack-room/view.ts';
import { AskColleagueButton } from './ask-colleague-button.tsx';
import { CoachBubble } from './coach-bubble.tsx';
import { type Guidance, POLL_MS } from './guidance.ts';
import { holdClockForLesson } from './lesson-clock.ts';
import { nextGuidance } from './next-guidance.ts';
import { useNextStep } from './use-next-step.ts';
import './coach.css';

/** How long to wait for a window to open before showing a text-only instruction. */
const TARGET_TIMEOUT_MS = 1500;
/** How long the target blinks before "Show me" activates it. */
const SHOW_MS = 700;
/** Screen readers skip a live region's initial text, so an instruction is inserted after this delay. */
const SPEAK_MS = 400;
/** The key that moves focus to the highlighted control. No console or browser uses it within a page. */
const JUMP_KEY = 'F9';

interface CoachProps {
  readonly game: Game;
  readonly room: { readonly current: RoomHandle | null };
  /** Whether the simple diagram stands in for the cluster view. */
  readonly isSimple: boolean;
  readonly onView: (view: PlayScreenPaneId) => void;
  readonly onClose: () => void;
}

/** Highlights the next control to use, with a goal, an instruction and a reason. */
export function Coach(props: CoachProps) {
  const { t, i18n } = useTranslation(['coach', 'room']);
  const { game, room, onView, isSimple } = props;
  const { language } = i18n;
  const [showsClicks, setShowsClicks] = useState(false);
  const [guidedTask, setGuidedTask] = useState<string | null>(null);
  const read = useCallback(
    () => nextGuidance(game, room.current, { language, showsClicks, guidedTask, isSimple }),
    [game, room, language, showsClicks, guidedTask, isSimple],
  );
  useEffect(() => holdClockForLesson(game, isSimple), [game, isSimple]);
  useNextStep(game);
  const guidance = useGuidance(read);
  const [isShowing, setShowing] = useState(false);
  const jump = useCallback(() => {
    dismissMessagesAbove('coach');
    const target = read();
    const control =
      document.querySelector<HTMLElement>(
        '.coach-continue:not([aria-disabled]), .coach-ask, .coach-guide, .coach-offer',
      ) ?? target.element;
    if (control !== null) return focusOn(control);
    if (target.perform === undefined) return;
    // The wiring list makes every port and button accessible by keyboard.
    onView('wiring');
    // Wait for the list to render.
    setTimeout(() => {
      const { element } = read();
      if (element !== null) focusOn(element);
    }, POLL_MS);
  }, [read, onView]);
  useJumpKey(jump);
  const show = () => {
    setShowing(true);
    setTimeout(() => {
      setShowing(false);
      read().perform?.();
    }, SHOW_MS);
  };
  if (guidance === null) return null;
  const { soloTask, offeredObjective, offer } = guidance;
  return (
    <>
      <Highlights boxes={guidance.boxes} isShowing={isShowing} />
      <SpokenInstruction {...guidance} />
      <CoachBubble guidance={guidance} onClose={props.onClose}>
        <ContinueButton game={game} />
        {guidance.perform !== undefined && (
          <ActionButton size="small" isDisabled={isShowing} onPress={show}>
            {t('show')}
          </ActionButton>
        )}
        {offer !== undefined && (
          <ActionButton className="coach-offer" size="small" onPress={offer.perform}>
            {offer.label}
          </ActionButton>
        )}
        {offeredObjective !== undefined && (
          <AskColleagueButton className="coach-ask" game={game} objective={offeredObjective} />
        )}
        {soloTask !== undefined && (
          <ActionButton className="coach-guide" size="small" onPress={() => setGuidedTask(soloTask)}>
            {t('room:coach.guide')}
          </ActionButton>
        )}
        {guidance.perform !== undefined && (
          <ActionButton size="small" kind="quiet" onPress={jump}>
            {t('jump')} <kbd>{JUMP_KEY}</kbd>
          </ActionButton>
        )}
        {guidance.summary !== undefined && (
          <ActionButton size="small" kind="quiet" onPress={() => setShowsClicks(!showsClicks)}>
            {t(showsClicks ? 'showSummary' : 'showClicks')}
          </ActionButton>
        )}
      </CoachBubble>
    </>
  );
}

/** Lets the clock run to the next step of a failover. Between steps, it stays while it has the focus. */
function ContinueButton({ game }: { readonly game: Game }) {
  const { t } = useTranslation('room');
  const pause = useStore(game.lesson.pause);
  const [hasFocus, setHasFocus] = useState(false);
  if (pause === null && !hasFocus) return null;
  return (
    <ActionButton
      className="coach-continue"
      size="small"
      kind="primary"
      isDisabled={pause === null}
      onFocus={() => setHasFocus(true)}
      onBlur={() => setHasFocus(false)}
      onPress={({ pointerType }) => pause && continueLesson(pause, pointerType)}
    >
      {t('clock.continue')}
    </ActionButton>
  );
}

/** Outlines the places to act on. The outlines stay while the instruction waits for another message. */
function Highlights({ boxes, isShowing }: Pick<Guidance, 'boxes'> & { readonly isShowing: boolean }) {
  const host = useMessageHost();
  if (host === null) return null;
  return createPortal(
    boxes.map((box, index) => (
      <span
        // biome-ignore lint/suspicious/noArrayIndexKey: the first place stays the first
        key={index}
        className="coach-mark"
        data-showing={isShowing}
        style={boxStyle(box)}
        aria-hidden="true"
      />
    )),
    host,
  );
}

/** Returns the current guidance, or null until the first is ready. Its identity is stable until its content changes. */
function useGuidance(read: () => Guidance): Guidance | null {
  const [guidance, setGuidance] = useState<Guidance | null>(null);
  useEffect(() => {
    let vagueSince: number | null = null;
    const look = () => {
      if (isDefinitionOpen()) return;
      const next = read();
      if (next.isVague !== true) vagueSince = null;
      else vagueSince ??= performance.now();
      const isWaiting = vagueSince !== null && performance.now() - vagueSince < TARGET_TIMEOUT_MS;
      setGuidance((now) => {
        // The previous text stays, but its control might be gone.
        const shown = isWaiting ? now && { ...now, boxes: [] } : next;
        return now && shown && isSameGuidance(now, shown) ? now : shown;
      });
    };
    look();
    const timer = setInterval(look, POLL_MS);
    return () => clearInterval(timer);
  }, [read]);
  const element = guidance?.element ?? null;
  useEffect(() => {
    if (element !== null) element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [element]);
  return guidance;
}

/**
 * Speaks each instruction as plain text. The bubble cannot be the live region, because Orca leaves out its
 * glossary terms, which are buttons, and repeats it for every paragraph that changes.
 */
function SpokenInstruction({ goal, what, values = [], why, boxes, soloTask }: Guidance) {
  const { t } = useTranslation('coach');
  const host = useMessageHost();
  const region = useRef<HTMLParagraphElement>(null);
  const shortcut = soloTask !== undefined ? 'keyGuide' : boxes.length > 0 ? 'keyLeads' : null;
  const keyHelp = useRef(shortcut && t(shortcut, { key: JUMP_KEY }));
  const parts = [goal && `${goal}.`, what, ...values.map(({ label, value }) => `${label} ${value}.`), why];
  const text = toPlainText(parts.filter(Boolean).join(' '));
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new host has a new, empty live region
  useEffect(() => {
    const timer = setTimeout(() => {
      region.current?.replaceChildren([text, keyHelp.current].filter(Boolean).join(' '));
      keyHelp.current = null;
    }, SPEAK_MS);
    return () => clearTimeout(timer);
  }, [text, host]);
  if (host === null) return null;
  return createPortal(
    <p ref={region} className="u-hidden coach-spoken" aria-live="polite" data-react-aria-top-layer="true" />,
    host,
  );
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

const serializeText = ({ goal, what, values, why }: Guidance): string =>
  JSON.stringify([goal, what, values, why]);

function isSameGuidance(a: Guidance, b: Guidance): boolean {
  const isSamePlace =
    a.boxes.length === b.boxes.length &&
    a.boxes.every((box, index) => isSameRect(box, b.boxes[index] ?? box));
  return a.element === b.element && isSamePlace && serializeText(a) === serializeText(b);
}
