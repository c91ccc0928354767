import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { getRunPermissions } from '../../game/modes.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton, LinkButton, ToggleButton } from '../../shell/controls/button.tsx';
import { followCourse } from './course-access.ts';
import { LabGradingStatus } from './lab-status.tsx';
import type { ActiveSeat } from './seat-request.ts';
import { SyncStatusLine } from './sync-status.tsx';
import { TraineeName } from './trainee-name.tsx';

/**
 * The class side panel, with the sync status, the raise-hand button and instructor messages. It never blocks
 * the game.
 */
export function TraineeClassPanel({ activeSeat }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const isRaised = useStore(activeSeat.instructorChannel.isHandRaised);
  return (
    <section className="side-part class-strip" aria-labelledby="class-strip">
      <h2 className="app-eyebrow" id="class-strip">
        {t('strip.title')}: {activeSeat.seat.settings.title}
      </h2>
      <TraineeName activeSeat={activeSeat} />
      <SyncStatusLine activeSeat={activeSeat} />
      <LabGradingStatus activeSeat={activeSeat} />
      <DisabledAids activeSeat={activeSeat} />
      <ToggleButton
        size="small"
        isSelected={isRaised}
        onPress={() => activeSeat.instructorChannel.raiseHand(!isRaised)}
      >
        {t(isRaised ? 'strip.handUp' : 'strip.hand')}
      </ToggleButton>
      <CourseLink activeSeat={activeSeat} />
      <ControlNotice activeSeat={activeSeat} />
      <MessageHistory activeSeat={activeSeat} />
    </section>
  );
}

/** In a lab, links to the course and follows the instructor to the next lab. */
function CourseLink({ activeSeat: { seat, game } }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const { storage } = useServices();
  const coursePin = seat.settings.parent?.coursePin;
  const labPin = game.key;
  useEffect(() => {
    if (coursePin !== undefined) followCourse(storage, coursePin, labPin);
  }, [storage, coursePin, labPin]);
  if (coursePin === undefined) return null;
  return (
    <LinkButton size="small" href={hrefOf({ screen: 'class', pin: coursePin })}>
      {t('course.overview')}
    </LinkButton>
  );
}

/** While the instructor has control of the desk, lets the trainee take it back. */
function ControlNotice({ activeSeat: { instructorChannel } }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  if (!useStore(instructorChannel.isLent)) return null;
  return (
    <div className="app-notice">
      <p>{t('follow.lent')}</p>
      <ActionButton size="small" onPress={() => instructorChannel.lend(false)}>
        {t('follow.takeBack')}
      </ActionButton>
    </div>
  );
}

/** Lets the trainee reread the instructor's messages. */
function MessageHistory({ activeSeat }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const messages = useStore(activeSeat.instructorChannel.messages);
  if (messages.length === 0) return null;
  return (
    <details className="class-said">
      <summary>{t('strip.history', { total: messages.length })}</summary>
      <ol>
        {messages.map(({ n, say }) => (
          <li key={n}>{say}</li>
        ))}
      </ol>
    </details>
  );
}

/** Names the aids that the instructor turned off, so that the trainee does not look for them. */
function DisabledAids({ activeSeat: { game } }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const offered = getRunPermissions(game.mode, game.session.level);
  const aids = (['hints', 'coach', 'clusterView'] as const).filter((aid) => offered[aid] && !game.can[aid]);
  if (aids.length === 0) return null;
  const list = aids.map((aid) => t(`strip.aid.${aid}`)).join(', ');
  return <p className="class-quiet">{t('strip.aidsOff', { list })}</p>;
}
