import { memo, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type PagerSeverity, toCalendarDate } from '#content';
import type { World } from '#domain';
import { formatCalendarDate, formatClock } from '#i18n';
import { getLevelActivity } from '#session';
import type { Game } from '../../game/game.ts';
import { getLocalizedLevelText } from '../../game/level-text.ts';
import { isOnCallLevel } from '../../game/pager/calls.ts';
import { findOutdatedMessages } from '../../game/pager/outdated-messages.ts';
import type { PagerMessage } from '../../game/pager/pager-messages.ts';
import { sortMessagesForDisplay } from '../../game/pager/sort-messages.ts';
import { useSettings } from '../../platform/services.ts';
import { announce } from '../../shell/announcements.ts';
import { PlainButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { CheckboxField } from '../../shell/controls/choice.tsx';
import { type StatusTone, ToneIcon } from '../../shell/tone.tsx';
import { Portrait } from '../office/portrait.tsx';
import { PagerReply } from './incident/status-update.tsx';
import { useFittingCards } from './use-fitting-cards.ts';
import { usePagerMessages } from './use-pager-messages.ts';
import './pager.css';

/** The share of the sidebar's height that the messages can use until the list is expanded. */
const HEIGHT_SHARE = { normal: 0.3, onCall: 0.55, compact: 0.15 };
const tones: Readonly<Record<PagerSeverity, StatusTone>> = {
  alarm: 'alarm',
  warning: 'warning',
  good: 'good',
  info: 'neutral',
};

/** Lists alerts and calls, newest first. */
export function PagerPanel(props: {
  readonly game: Game;
  readonly world: World;
  /** Shows fewer messages, to leave room for the inspector. */
  readonly isCompact: boolean;
  /** Actions to show beside the heading. */
  readonly children?: ReactNode;
}) {
  const { game, world } = props;
  const { level } = game.session;
  const { t } = useTranslation('room');
  const messages = usePagerMessages(world, game.session);
  useAnnounceMessages(messages);
  const outdated = useMemo(() => findOutdatedMessages(messages, world), [messages, world]);
  const updates = isOnCallLevel(level) ? world.goal.incident?.updates : undefined;
  const newest = sortMessagesForDisplay(messages, (message) => !outdated.has(message), updates);
  const [{ planOpen }] = useSettings();
  const scroll = useRef<HTMLDivElement>(null);
  const share =
    HEIGHT_SHARE[planOpen || props.isCompact ? 'compact' : isOnCallLevel(level) ? 'onCall' : 'normal'];
  const { height, overflowCount } = useFittingCards(scroll, share);
  const [wantsAll, setWantsAll] = useState(false);
  const isExpanded = wantsAll && overflowCount > 0;
  const latest = messages.at(-1)?.id;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new message or collapsing resets the scroll
  useEffect(() => {
    if (scroll.current !== null) scroll.current.scrollTop = 0;
  }, [latest, isExpanded]);
  return (
    <section className="side-pager" aria-labelledby="pager-title">
      <div className="pager-head">
        <h2 className="app-eyebrow" id="pager-title">
          {t('pager.title')}
        </h2>
        {props.children}
        {newest.length === 0 && <p className="side-quiet">{t('pager.empty')}</p>}
        {isOnCallLevel(level) && <MuteManager />}
      </div>
      <div
        className="pager-scroll"
        ref={scroll}
        style={isExpanded ? undefined : { maxHeight: height }}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be keyboard focusable
        tabIndex={0}
        role="group"
        aria-labelledby="pager-title"
        hidden={newest.length === 0}
      >
        <ul className="pager">
          {newest.map((message) => (
            <Message
              key={message.id}
              game={game}
              message={message}
              isOutdated={outdated.has(message)}
              startsAtMs={world.startsAtMs}
            />
          ))}
        </ul>
      </div>
      {overflowCount > 0 && (
        <PlainButton
          className="pager-more"
          aria-expanded={isExpanded}
          onPress={() => setWantsAll(!isExpanded)}
        >
          {isExpanded ? t('pager.fewer') : t('pager.more', { count: overflowCount })}
        </PlainButton>
      )}
    </section>
  );
}

function MuteManager() {
  const { t } = useTranslation('room');
  const [{ managerMuted }, change] = useSettings();
  return (
    <CheckboxField
      className="pager-mute"
      size="small"
      checked={managerMuted}
      onChange={() => change({ managerMuted: !managerMuted })}
    >
      {t('pager.muteManager')}
    </CheckboxField>
  );
}

const formatDayAndTime = (clockMs: number): string =>
  `${formatCalendarDate(toCalendarDate(clockMs), { month: 'short', day: 'numeric' })} ${formatClock(clockMs).slice(0, 5)}`;

interface MessageProps {
  readonly game: Game;
  readonly message: PagerMessage;
  readonly isOutdated: boolean;
  readonly startsAtMs: number;
}

/** One pager message card. It is memoized because the world changes often, but messages never do. */
const Message = memo(function Message({ game, message, isOutdated, startsAtMs }: MessageProps) {
  const { t, i18n } = useTranslation('room');
  const formatTime = getLevelActivity(game.session.level).isLongRun ? formatDayAndTime : formatClock;
  const lang = message.isTicket ? getLocalizedLevelText(game.session.level, i18n.language)?.lang : undefined;
  return (
    <Card as="li" className="pager-message" data-tone={isOutdated ? 'outdated' : message.tone}>
      {message.sender !== undefined && <Portrait character={message.sender} />}
      <header>
        <h3>
          <ToneIcon tone={isOutdated ? 'neutral' : tones[message.tone]} />
          {isOutdated && <span className="pager-earlier">{t('pager.earlier')}: </span>}
          <span lang={lang}>{message.title}</span>
        </h3>
        <span className="pager-time">{formatTime(startsAtMs + message.at)}</span>
      </header>
      <p>
        <span className="u-hidden">{t(`pager.kind.${message.tone}`)}: </span>
        <span lang={lang}>{message.body}</span>
      </p>
      {message.repeats !== undefined && (
        <p className="pager-time">
          {t('pager.repeated', {
            count: message.repeats.count,
            time: formatTime(startsAtMs + message.repeats.lastAt),
          })}
        </p>
      )}
      {message.request !== undefined && (
        <PagerReply
          session={game.session}
          canReply={game.can.controls && !isOutdated}
          request={message.request}
          message={message}
        />
      )}
    </Card>
  );
});

/** Announces new messages to screen readers. Skips those that existed on mount. */
function useAnnounceMessages(messages: readonly PagerMessage[]): void {
  const known = useRef<Set<string> | null>(null);
  useEffect(() => {
    const before = known.current;
    known.current = new Set(messages.map((message) => message.id));
    if (before === null) return;
    for (const message of messages) {
      if (!before.has(message.id)) announce(`${message.title}. ${message.body}`);
    }
  }, [messages]);
}
