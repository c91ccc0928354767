import { useTranslation } from 'react-i18next';
import { describeCommand, translateFor } from '#content';
import type { FixableWeaknessId } from '#domain';
import { translate } from '#i18n';
import { type Finding, forkWithFixes, withoutAnswers } from '#session';
import { type CounterfactualSearchState, getAnalysis } from '../../game/history/use-replays.ts';
import { continueInSolo } from '../../game/solo-run.ts';
import { useServices } from '../../platform/services.ts';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { SectionCard } from '../../shell/controls/card.tsx';
import { formatSimulatedClock } from '../room/clock-text.ts';
import { ActionNotes } from './action-notes.tsx';
import { formatFinding, type JudgedRun } from './verdict-text.ts';
import './findings-card.css';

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
  readonly run: JudgedRun;
  readonly search: CounterfactualSearchState;
  /** Whether the run can be continued in this browser. */
  readonly canFork: boolean;
  /** Moves the debrief's timeline to the given time. */
  readonly onSeek: (at: number) => void;
}

/** Lists every finding of a run, with the downtime that a replay without it saves. */
export function FindingsCard(props: Props) {
  const { t } = useTranslation('debrief');
  const { run, search } = props;
  const { findings = [] } = getAnalysis(search);
  const isRunning = run.report.outcome === 'running';
  const items = isRunning ? withoutAnswers(findings, run.world.goal.incident !== undefined) : findings;
  return (
    <SectionCard
      className="debrief-card case-card"
      title={t(items.length === 0 ? 'mistakes.neutralTitle' : 'finding.title')}
    >
      {search.kind === 'failed' && <p className="app-text">{t('spared.failed')}</p>}
      {search.kind === 'searching' && (
        <div role="status" className="findings-search">
          <p className="app-text">{t('spared.searching')}</p>
          <progress value={search.share} aria-label={t('spared.searching')} />
        </div>
      )}
      {search.kind === 'found' && search.isSearchCutShort && (
        <p className="app-notice">{t('spared.cutShort')}</p>
      )}
      {items.length > 0 && (
        <ol className="findings-list">
          {items.map((item) => (
            <FindingItem key={formatFinding(item, run)} {...props} finding={item} />
          ))}
        </ol>
      )}
      {items.some(({ cost }) => cost !== undefined) && (
        <p className="debrief-when">{t('finding.aboutReplays')}</p>
      )}
      <ActionNotes run={run} search={search} blamesAction={items.some(({ action }) => action !== null)} />
    </SectionCard>
  );
}

function FindingItem(props: Props & { readonly finding: Finding }) {
  const { t } = useTranslation('debrief');
  const services = useServices();
  const { run, finding } = props;
  const { at, cost, related = [] } = finding;
  const fixes = cost?.weaknesses ?? [];
  const [fix] = fixes;
  return (
    <li>
      <p>
        <CodeText text={formatFinding(finding, run)} />
      </p>
      {fix !== undefined && (
        <p className="debrief-when">
          <CodeText
            text={translateFor(run.world, translate)(
              `debrief:spared.place.${weaknessLocations[fix.weakness]}`,
              {},
            )}
          />
        </p>
      )}
      {related.map(({ command, at }) => (
        <p key={`${at} ${JSON.stringify(command)}`} className="debrief-when">
          {t('finding.related', {
            action: describeCommand(command, translate),
            time: formatSimulatedClock(run.world, at),
          })}
        </p>
      ))}
      {cost && (
        <div className="findings-bar" aria-hidden="true">
          <span style={{ inlineSize: `${100 - (100 * cost.userMs) / run.report.lostUserMs}%` }} />
        </div>
      )}
      {at !== null && (
        <div className="app-row">
          {props.canFork && fix !== undefined && (
            <ActionButton
              size="small"
              onPress={() => void continueInSolo(services, forkWithFixes(run.session, fixes))}
            >
              {t('finding.tryFix')}
            </ActionButton>
          )}
          <ActionButton size="small" onPress={() => props.onSeek(at)}>
            {t('finding.show')}
          </ActionButton>
        </div>
      )}
    </li>
  );
}
