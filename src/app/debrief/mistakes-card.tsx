import { useTranslation } from 'react-i18next';
import { describeCommand } from '#content';
import type { DowntimeKind, ScoreReport, World } from '#domain';
import { formatNumber, translate } from '#i18n';
import type { Mistake } from '#session';
import { formatSimulatedClock } from '../play/clock-text.ts';
import { USER_MS_PER_MINUTE } from '../shell/user-minutes.ts';
import { listProcessNotes } from './process-notes.ts';
import type { CounterfactualSearchState } from './use-replays.ts';
import './avoidable-downtime.css';
import './case-cards.css';

interface Props {
  readonly search: CounterfactualSearchState;
  readonly world: World;
  readonly report: ScoreReport;
  /** Moves the debrief's timeline to the given time. */
  readonly onSeek: (at: number) => void;
}

/** The number of mistakes that are listed. The downtime table shows the cost of the others. */
const MAX_LISTED = 3;

const formatMinutes = (value: number) => formatNumber(value, value < 10 ? 1 : 0);

/** Shows the trainee's actions that added downtime, costliest first. */
export function MistakesCard(props: Props) {
  const { t } = useTranslation('debrief');
  const { search } = props;
  const mistakes = search.kind === 'found' ? search.mistakes.slice(0, MAX_LISTED) : [];
  return (
    <section className="app-card debrief-card case-card" aria-labelledby="mistakes-title">
      <h2 id="mistakes-title">
        {mistakes.length === 0 ? t('mistakes.neutralTitle') : t('mistakes.title', { count: mistakes.length })}
      </h2>
      {search.kind === 'failed' && <p className="app-text">{t('spared.failed')}</p>}
      {search.kind === 'searching' && (
        <div role="status" className="spared-search">
          <p className="app-text">{t('spared.searching')}</p>
          <progress value={search.share} aria-label={t('spared.searching')} />
        </div>
      )}
      {search.kind === 'found' && mistakes.length === 0 && <NoMistakes report={props.report} />}
      {mistakes.length > 0 && (
        <ol className="spared-list">
          {mistakes.map((mistake) => (
            <MistakeItem
              key={`${mistake.at} ${JSON.stringify(mistake.command)}`}
              {...props}
              mistake={mistake}
            />
          ))}
        </ol>
      )}
      {mistakes.length > 0 && <p className="debrief-when">{t('mistakes.aboutReplay')}</p>}
      {search.kind === 'found' && <ProcessNotes {...props} />}
    </section>
  );
}

const minutesOf = ({ causes }: ScoreReport, ...kinds: readonly DowntimeKind[]): number =>
  causes.reduce((sum, { kind, userMs }) => sum + (kinds.includes(kind) ? userMs : 0), 0) / USER_MS_PER_MINUTE;

const isOverPar = ({ lostUserMs, floorUserMs }: ScoreReport): boolean =>
  lostUserMs > (floorUserMs ?? 0) + USER_MS_PER_MINUTE;

/** Accounts for the downtime of a run in which no action could simply have been left out. */
function NoMistakes({ report }: Pick<Props, 'report'>) {
  const { t } = useTranslation('debrief');
  const own = minutesOf(report, 'ownAction');
  if (report.dataLoss && report.outcome !== 'running') return <p>{t('mistakes.lostMail')}</p>;
  if (report.lostUserMs === 0) return <p>{t('ledger.none')}</p>;
  if (own === 0) return <p>{t('mistakes.none')}</p>;
  const key = isOverPar(report) ? 'mistakes.ownOverPar' : 'mistakes.ownWithinPar';
  return <p>{t(key, { minutes: formatMinutes(own) })}</p>;
}

/** Reports slow diagnosis and other lapses that are not a single costly action. */
function ProcessNotes({ report, world }: Pick<Props, 'report' | 'world'>) {
  const { t } = useTranslation('debrief');
  const waiting = isOverPar(report) ? minutesOf(report, 'diagnosis', 'repair') : 0;
  const slow = waiting > 0 ? [t('mistakes.waiting', { minutes: formatMinutes(waiting) })] : [];
  return [...slow, ...listProcessNotes(world)].map((note) => <p key={note}>{note}</p>);
}

function MistakeItem({ mistake, world, onSeek }: Props & { readonly mistake: Mistake }) {
  const { t } = useTranslation('debrief');
  const { together = [], lostUserMinutes: lost, without } = mistake;
  const time = (at: number) => t('mistakes.at', { time: formatSimulatedClock(world, at) });
  return (
    <li className="spared-line">
      {[mistake, ...together].map(({ command, at }) => (
        <p key={`${at} ${JSON.stringify(command)}`}>
          <strong>{describeCommand(command, translate)}</strong>{' '}
          <span className="debrief-when">{time(at)}</span>
        </p>
      ))}
      <p>
        {t('mistakes.without', {
          count: 1 + together.length,
          without: formatMinutes(without),
          lost: formatMinutes(lost),
        })}
      </p>
      <div className="spared-bar" aria-hidden="true">
        <span style={{ inlineSize: `${(100 * without) / lost}%` }} />
      </div>
      <div className="app-row">
        <button type="button" className="app-button" data-size="small" onClick={() => onSeek(mistake.at)}>
          {t('mistakes.show')}
        </button>
      </div>
    </li>
  );
}
