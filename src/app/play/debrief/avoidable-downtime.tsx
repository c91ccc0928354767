import { useTranslation } from 'react-i18next';
import { describeWeakness, translateFor } from '#content';
import type { FixableWeaknessId, World } from '#domain';
import { formatNumber, translate } from '#i18n';
import {
  type AllFixesCounterfactual,
  type ExistingWeakness,
  forkWithFixes,
  type Session,
  type SingleFixCounterfactual,
} from '#session';
import { continueInSolo } from '../../game/solo-run.ts';
import { useServices } from '../../platform/services.ts';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { formatSimulatedClock } from '../room/clock-text.ts';
import type { CounterfactualSearchState } from './use-replays.ts';
import './avoidable-downtime.css';

/** The view in which the trainee could have noticed each weakness. */
const weaknessLocations: Readonly<
  Record<FixableWeaknessId, 'cluster' | 'room' | 'services' | 'prompt' | 'setup'>
> = {
  nodePaused: 'cluster',
  nodeOff: 'room',
  serviceStopped: 'cluster',
  exchangeMissing: 'services',
  exchangeVersion: 'setup',
  ownerExcluded: 'cluster',
  protocolDisabled: 'services',
  singleFeed: 'room',
  singlePath: 'room',
  heartbeatsOff: 'cluster',
  restartOff: 'cluster',
  groupUnaffected: 'cluster',
  failoverOff: 'cluster',
  noAntiAffinity: 'prompt',
  failbackAtOnce: 'cluster',
};

interface Props {
  readonly search: CounterfactualSearchState;
  readonly session: Session;
  readonly world: World;
  /** Whether the run can be continued in this browser. */
  readonly canFork: boolean;
  /** Moves the debrief's timeline to the given time. */
  readonly onSeek: (at: number) => void;
}

/** Shows which weaknesses added downtime, and how much downtime there would have been without them. */
export function AvoidableDowntimeCard(props: Props) {
  const { t } = useTranslation('debrief');
  const list = props.search.kind === 'found' ? props.search.spared : [];
  const singles = list.filter((one) => one.weakness !== 'all');
  const all = list.find((one) => one.weakness === 'all');
  if (all === undefined) return null;
  return (
    <SectionCard className="debrief-card spared" title={t('spared.title')}>
      <ol className="spared-list">
        {singles.map((one) => (
          <SavingItem
            key={`${one.weakness} ${one.subject} ${one.since}`}
            {...props}
            saving={one}
            parts={[one]}
          />
        ))}
        {all.parts.length > 1 && <SavingItem {...props} saving={all} parts={all.parts} />}
      </ol>
      <p className="debrief-when">{t('spared.about')}</p>
    </SectionCard>
  );
}

function SavingItem(
  props: Props & {
    readonly saving: SingleFixCounterfactual | AllFixesCounterfactual;
    readonly parts: readonly ExistingWeakness[];
  },
) {
  const { t } = useTranslation('debrief');
  const services = useServices();
  const { session, world, saving, parts } = props;
  const retryWithFixes = () => continueInSolo(services, forkWithFixes(session, parts));
  const minutes = (value: number) => formatNumber(value, value < 10 ? 1 : 0);
  return (
    <li className="spared-line">
      {parts.length > 1 && <p className="spared-together">{t('spared.together')}</p>}
      {parts.map((part) => (
        <p key={`${part.weakness} ${part.subject}`} className="spared-what">
          <strong>{describeWeakness(part, translate)}</strong>{' '}
          {part.since <= 0
            ? t('spared.always')
            : t('spared.since', { time: formatSimulatedClock(world, part.since) })}{' '}
          <span className="debrief-when">
            <CodeText
              text={translateFor(world, translate)(
                `debrief:spared.place.${weaknessLocations[part.weakness]}`,
                {},
              )}
            />
          </span>
        </p>
      ))}
      <p>
        {t('spared.without', {
          without: minutes(saving.without),
          lost: minutes(saving.lostUserMinutes),
        })}
      </p>
      <div className="spared-bar" aria-hidden="true">
        <span style={{ inlineSize: `${(100 * saving.without) / saving.lostUserMinutes}%` }} />
      </div>
      <div className="app-row">
        {props.canFork && (
          <ActionButton onPress={() => void retryWithFixes()}>{t('spared.try')}</ActionButton>
        )}
        <ActionButton kind="quiet" onPress={() => props.onSeek(Math.max(saving.since, saving.outage - 1))}>
          {t('spared.show')}
        </ActionButton>
      </div>
    </li>
  );
}
