import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { describeWeakness, localizeEnumValue } from '#content';
import { translate } from '#i18n';
import { allowsUndo, canPlanHelp, type EarlyTest, findPointBefore, reviewEarlyTest } from '#session';
import type { Game } from '../../../game/game.ts';
import { getAdvisor } from '../../../game/help/advisor.ts';
import { revealHints } from '../../../game/help/hint-requests.ts';
import { useSessionValue } from '../../../game/use-frame.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { formatPartName } from '../../rack-room/part-text.ts';
import { formatSimulatedClock } from '../clock-text.ts';
import { RetreatOffer, ReturnButton } from './retreat-offer.tsx';

/** More weaknesses would push the room off a small screen. */
const MAX_WEAKNESSES = 2;

/** Says unasked that the run can no longer be completed (H4). */
export function DeadEndBanner({ game }: { readonly game: Game }) {
  const step = useStore(getAdvisor(game));
  if ((step?.kind !== 'undo' && step?.kind !== 'restart') || !canPlanHelp(game.session)) return null;
  return (
    <p className="app-notice setback" role="status">
      <RetreatOffer game={game} retreat={step} />
    </p>
  );
}

/** Explains a test that came before the trainee was ready, and offers the repair or a second try. */
export function EarlyTestBanner(props: {
  readonly game: Game;
  readonly test: EarlyTest;
  readonly onHint: () => void;
}) {
  const { t } = useTranslation(['hints', 'app']);
  const { game, test } = props;
  const { session, director } = game;
  const [isClosed, setClosed] = useState(false);
  const eventCount = useSessionValue(session, ({ events }) => events.length);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the review changes only with an event
  const { weaknesses, users } = useMemo(() => reviewEarlyTest(session, test), [session, test.at, eventCount]);
  if (isClosed) return null;
  const { world } = session.frame();
  const point = allowsUndo(world) && !game.isLed.get() ? findPointBefore(session, test) : undefined;
  const sentences = [
    t('early.failure', {
      time: formatSimulatedClock(world, test.at),
      fault: localizeEnumValue('faultKind', test.faultKind, translate),
      subject: formatPartName(test.hit),
    }),
    ...weaknesses.slice(0, MAX_WEAKNESSES).map((one) => `${describeWeakness(one, translate)}.`),
    weaknesses.length > MAX_WEAKNESSES
      ? t('early.others', {
          subjects: [...new Set(weaknesses.slice(MAX_WEAKNESSES).map(({ subject }) => subject))].join(', '),
        })
      : '',
    users > 0 ? t('early.lost', { count: users }) : '',
  ];
  const showRepair = () => {
    setClosed(true);
    revealHints(game, director.current(), 3);
    props.onHint();
  };
  return (
    <p className="app-notice setback" role="status">
      <span>
        <strong>{t('early.title')}</strong> {sentences.join(' ')}
      </span>
      <ActionButton size="small" onPress={showRepair}>
        {t('early.repair')}
      </ActionButton>
      {point !== undefined && <ReturnButton game={game} point={point} />}
      <ActionButton size="small" kind="quiet" onPress={() => setClosed(true)}>
        {t('app:shell.close')}
      </ActionButton>
    </p>
  );
}
