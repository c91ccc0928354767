import { type ReactNode, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import {
  describeCommand,
  describeSafePractice,
  describeUnsafeAct,
  describeWeakness,
  describeWeaknessFix,
} from '#content';
import type { DowntimeCauseRow, ScoreReport, World } from '#domain';
import { formatNumber, translate } from '#i18n';
import {
  explainsExcessDowntime,
  findClosedLogGap,
  findFutileMove,
  findVersionMismatch,
  findWaiting,
  listMailLossCauses,
  type Mistake,
  type Session,
  sumLoss,
  type TimedCommand,
} from '#session';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { USER_MS_PER_MINUTE } from '../../shell/user-minutes.ts';
import { formatSimulatedClock } from '../room/clock-text.ts';
import { listProcessNotes } from './process-notes.ts';
import { useRequiredDowntime } from './required-downtime.ts';
import type { CounterfactualSearchState } from './use-replays.ts';
import { formatFinding } from './verdict-text.ts';
import './avoidable-downtime.css';
import './case-cards.css';

interface Props {
  readonly session: Session;
  readonly search: CounterfactualSearchState;
  readonly world: World;
  readonly report: ScoreReport;
  /** Moves the debrief's timeline to the given time. */
  readonly onSeek: (at: number) => void;
}

/** The number of mistakes that are listed besides unsafe acts and weaknesses. The downtime table shows the cost of the others. */
const MAX_LISTED = 3;

const formatMinutes = (value: number) => formatNumber(value, value < 10 ? 1 : 0);

/** Shows the trainee's actions that lost mail, and then those that added downtime, costliest first. */
export function MistakesCard(props: Props) {
  const { t } = useTranslation('debrief');
  const { session, search, report } = props;
  const lossCauses = useMemo(() => (report.dataLoss ? listMailLossCauses(session) : []), [session, report]);
  const {
    mistakes: found = [],
    needlessChanges = [],
    isSearchCutShort = false,
  } = search.kind === 'found' ? search : {};
  // An unsafe act that lost mail is explained once, by that loss.
  const mistakes = found
    .filter(({ rule, weaknesses }, index) => (rule ?? weaknesses) !== undefined || index < MAX_LISTED)
    .filter(
      ({ at, command, weaknesses }) =>
        weaknesses !== undefined ||
        !lossCauses.some((one) => one.at === at && one.command.type === command.type),
    );
  const required = useRequiredDowntime(session, report);
  const requiredMinutes = sumLoss(required) / USER_MS_PER_MINUTE;
  const count = lossCauses.length + mistakes.length;
  return (
    <SectionCard
      className="debrief-card case-card"
      title={count === 0 ? t('mistakes.neutralTitle') : t('mistakes.title', { count })}
    >
      {search.kind === 'failed' && <p className="app-text">{t('spared.failed')}</p>}
      {search.kind === 'searching' && (
        <div role="status" className="spared-search">
          <p className="app-text">{t('spared.searching')}</p>
          <progress value={search.share} aria-label={t('spared.searching')} />
        </div>
      )}
      {isSearchCutShort && <p className="app-notice">{t('spared.cutShort')}</p>}
      {search.kind === 'found' && !isSearchCutShort && count === 0 && (
        <NoMistakes world={props.world} report={report} required={required} />
      )}
      {count > 0 && (
        <ol className="spared-list">
          {lossCauses.map((cause) => (
            <ActionItem key={cause.kind} {...props} actions={[cause]}>
              <p>
                <CodeText text={t(`mistakes.lossCause.${cause.kind}`)} />
              </p>
            </ActionItem>
          ))}
          {mistakes.map((mistake) => (
            <MistakeItem
              key={`${mistake.at} ${JSON.stringify(mistake.command)}`}
              {...props}
              mistake={mistake}
            />
          ))}
        </ol>
      )}
      {mistakes.some(({ without, lostUserMinutes }) => without < lostUserMinutes) && (
        <p className="debrief-when">{t('mistakes.aboutReplay')}</p>
      )}
      {report.dataLoss && report.outcome !== 'running' && <p>{t('mistakes.lostMail')}</p>}
      {requiredMinutes > 0 && (
        <p>{t('mistakes.requiredDismount', { minutes: formatMinutes(requiredMinutes) })}</p>
      )}
      {search.kind === 'found' && <ProcessNotes {...props} costliest={mistakes[0]} />}
      {needlessChanges.length > 0 && (
        <>
          <h3>{t('mistakes.needless')}</h3>
          <ul className="case-steps">
            {needlessChanges.map(({ together = [], ...first }) => (
              <li key={`${first.at} ${JSON.stringify(first.command)}`}>
                {[first, ...together].map(({ command }) => describeCommand(command, translate)).join('; ')}
              </li>
            ))}
          </ul>
        </>
      )}
    </SectionCard>
  );
}

const isOverPar = ({ lostUserMs, floorUserMs }: ScoreReport): boolean =>
  lostUserMs > (floorUserMs ?? 0) + USER_MS_PER_MINUTE;

/** Accounts for the downtime of a run in which no action could simply have been left out. */
function NoMistakes({
  world,
  report,
  required,
}: Pick<Props, 'world' | 'report'> & { readonly required: readonly DowntimeCauseRow[] }) {
  const { t } = useTranslation('debrief');
  const own = report.causes
    .filter((row) => row.kind === 'ownAction' && !required.includes(row))
    .reduce((sum, { userMs, incidentUserMs = 0 }) => sum + userMs - incidentUserMs, 0);
  if (report.dataLoss && report.outcome !== 'running') return null;
  if (report.lostUserMs === 0) return <p>{t('ledger.none')}</p>;
  // The process notes explain these lapses, and an all-clear would contradict them.
  const hasLapse = (findFutileMove(world) ?? findVersionMismatch(world)) !== undefined;
  const hasAvoidable = sumLoss(report.assessment?.downtime?.avoidable ?? []) >= USER_MS_PER_MINUTE;
  // An outage that began as the run ended has cost nothing yet.
  const isOwnOutageOpen = Object.values(world.ledger.open).some(({ kind }) => kind === 'ownAction');
  if (own === 0 && isOwnOutageOpen && required.length === 0) return <p>{t('mistakes.ownAtEnd')}</p>;
  if (own === 0) return hasLapse || hasAvoidable ? null : <p>{t('mistakes.none')}</p>;
  const key = (report.assessment === undefined ? isOverPar(report) : hasAvoidable)
    ? 'mistakes.ownOverPar'
    : 'mistakes.ownWithinPar';
  return <p>{t(key, { minutes: formatMinutes(own / USER_MS_PER_MINUTE) })}</p>;
}

/** Reports slow diagnosis and other lapses that are not a single costly action. */
function ProcessNotes({
  session,
  report,
  world,
  costliest,
}: Pick<Props, 'session' | 'report' | 'world'> & { readonly costliest: Mistake | undefined }) {
  const { t } = useTranslation('debrief');
  const gap = useMemo(() => findClosedLogGap(session), [session]);
  const unprotected =
    gap && t('mistakes.unprotected', { subject: gap.subject, time: formatSimulatedClock(world, gap.at) });
  const isUnexplained = isOverPar(report) && !explainsExcessDowntime(costliest, report);
  const waiting = isUnexplained ? findWaiting(session, report) : null;
  const slow = waiting && formatFinding(waiting, { world, titleOf: String, nameCause: String });
  return listProcessNotes(world)
    .concat(unprotected ?? [], slow ?? [])
    .map((note) => <p key={note}>{note}</p>);
}

function MistakeItem({ mistake, ...props }: Props & { readonly mistake: Mistake }) {
  const { t } = useTranslation('debrief');
  const { together = [], weaknesses = [], lostUserMinutes, without, rule, subject = '' } = mistake;
  return (
    <ActionItem {...props} actions={[mistake, ...together]}>
      {rule !== undefined && (
        <p>
          {describeUnsafeAct({ ...mistake, rule, subject }, translate)}{' '}
          <CodeText text={describeSafePractice({ ...mistake, rule }, translate)} />
        </p>
      )}
      {weaknesses.map((one) => (
        <p key={`${one.weakness} ${one.subject}`}>
          {t('handover.left', { weakness: describeWeakness(one, translate) })}{' '}
          <CodeText text={describeWeaknessFix(one, translate)} />
        </p>
      ))}
      {without < lostUserMinutes && (
        <>
          <p>
            {mistake.outage === undefined
              ? t('mistakes.without', {
                  count: 1 + together.length,
                  without: formatMinutes(without),
                  lost: formatMinutes(lostUserMinutes),
                })
              : t(`mistakes.outage.${mistake.outage}`, { minutes: formatMinutes(lostUserMinutes - without) })}
          </p>
          <div className="spared-bar" aria-hidden="true">
            <span style={{ inlineSize: `${(100 * without) / lostUserMinutes}%` }} />
          </div>
        </>
      )}
    </ActionItem>
  );
}

interface ActionItemProps extends Pick<Props, 'world' | 'onSeek'> {
  readonly actions: readonly [TimedCommand, ...TimedCommand[]];
  /** The consequence of the actions. */
  readonly children: ReactNode;
}

function ActionItem({ actions: [first, ...related], children, world, onSeek }: ActionItemProps) {
  const { t } = useTranslation('debrief');
  const time = (at: number) => t('mistakes.at', { time: formatSimulatedClock(world, at) });
  return (
    <li className="spared-line">
      <p>
        <strong>{describeCommand(first.command, translate)}</strong>{' '}
        <span className="debrief-when">{time(first.at)}</span>
      </p>
      {related.map(({ command, at }) => (
        <p key={`${at} ${JSON.stringify(command)}`} className="debrief-when">
          {t('mistakes.alsoOmitted', { action: describeCommand(command, translate), time: time(at) })}
        </p>
      ))}
      {children}
      <div className="app-row">
        <ActionButton size="small" onPress={() => onSeek(first.at)}>
          {t('mistakes.show')}
        </ActionButton>
      </div>
    </li>
  );
}
