import { useTranslation } from 'react-i18next';
import type { Design, DesignScores, World } from '#domain';
import { formatDuration, formatNumber } from '#i18n';
import type { CompiledLevel } from '#levels';
import { getDefaultServiceName } from '#levels';
import { countTrials, readAddressPlan } from '#report';
import {
  awardDesignMedal,
  estimateRecovery,
  getBill,
  getChallengeRules,
  getSiteFailover,
  type RatedTrial,
} from '#session';
import type { DesignTest } from '../../game/design-scores/design-tests.ts';
import { getLocalizedLevelText } from '../../game/level-text.ts';
import { describePart, describeResult, formatPart } from '../../play/failure-test/trial-text.ts';
import { AddressPlan } from '../../play/print/address-plan.tsx';
import { CablingDiagram } from '../../play/print/cabling-diagram.tsx';
import { SheetSection, StepList } from '../../play/print/sheet-section.tsx';
import {
  formatAvailability,
  formatDollars,
  formatDowntime,
  formatMinutes,
} from '../../shell/design-scores-text.ts';
import { describeBillLine, getDesignCabling } from './describe-built-design.ts';
import { explainMedal } from './design-verdict.ts';
import { explainRisk, formatFailureRate, listHarmfulTrials, listRisks } from './largest-risk.ts';
import { LargestRiskNote } from './largest-risk-note.tsx';

export interface DesignReportProps {
  readonly level: CompiledLevel;
  readonly design: Design;
  readonly test: DesignTest;
  /** Replaces the title “Design report”. */
  readonly title?: string;
}

/** The report explains this many accepted risks. The failure table lists them all. */
const MAX_EXPLAINED_RISKS = 10;

/** The printed report of a design. It is empty unless the design was built and tested to the end. */
export function DesignReport({ level, design, test, title }: DesignReportProps) {
  const { t, i18n } = useTranslation(['design-results', 'handout']);
  const text = getLocalizedLevelText(level, i18n.language);
  const world = test.states[0]?.fork;
  if (world === undefined || test.scores === null) return null;
  return (
    <article className="handout-sheet design-report">
      <header>
        <p className="handout-context">
          <span>Cluster Room</span>
          <strong>{title ?? t('report.title')}</strong>
        </p>
        <h2 lang={text?.lang}>{text?.title ?? level.id}</h2>
        <p className="handout-small">{t('modelValues')}</p>
      </header>
      <SheetSection title={t('report.summary')}>
        <Summary level={level} scores={test.scores} />
        <LargestRiskNote test={test} />
      </SheetSection>
      <SheetSection title={t('handout:diagram.title')}>
        <CablingDiagram cabling={getDesignCabling(level, design)} />
      </SheetSection>
      <Configuration level={level} design={design} />
      <PartsList level={level} design={design} />
      <AddressPlan rows={readAddressPlan(world)} />
      <Failures world={world} trials={test.trials} />
      <RecoveryMetrics test={test} />
      <AcceptedRisks test={test} />
    </article>
  );
}

function Summary({ level, scores }: { readonly level: CompiledLevel; readonly scores: DesignScores }) {
  const { t } = useTranslation(['design-results', 'app']);
  const rules = getChallengeRules(level);
  const minutes = scores.downtimeMinutes ?? 0;
  const lines = [
    [t('cost'), formatDollars(scores.cost), formatDollars(rules.budget)],
    [t('downtime'), formatDowntime(minutes), formatDowntime(rules.targetMinutes)],
    [t('brief.availability'), formatAvailability(minutes), formatAvailability(rules.targetMinutes)],
  ];
  return (
    <>
      <Table columns={[t('report.score'), t('plot.kind.current'), t('report.required')]} lines={lines} />
      <p>
        <strong>{t(`app:medal.${awardDesignMedal(rules, scores)}`)}.</strong> {explainMedal(rules, scores)}
      </p>
    </>
  );
}

/** A table whose first column identifies each line. */
function Table(props: {
  readonly columns: readonly string[];
  readonly lines: readonly (readonly string[])[];
  readonly className?: string;
}) {
  return (
    <table className={props.className}>
      <thead>
        <tr>
          {props.columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {props.lines.map(([name, ...cells]) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            {cells.map((cell, index) => (
              <td key={props.columns[index + 1]} data-label={props.columns[index + 1]}>
                {cell}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Configuration({ level, design: { sheet } }: Omit<DesignReportProps, 'test'>) {
  const { t } = useTranslation('design-results');
  const notes = [
    t('report.users', { users: formatNumber(level.setup.mailUsers) }),
    ...Object.entries(level.setup.sites ?? {}).map(([site, racks]) =>
      t('report.site', { site, racks: racks.join(', '), count: racks.length }),
    ),
    t(`report.quorum.${sheet.quorum}`),
    sheet.mirror === null ? '' : t('report.mirror', { name: sheet.mirror }),
    sheet.raid === undefined ? '' : t('report.raid', { level: sheet.raid }),
    sheet.hasHotSpare ? t('report.hotSpare') : '',
    t(sheet.allowsFailback ? 'report.failback' : 'report.noFailback', { threshold: sheet.failoverThreshold }),
    sheet.consoleChanges.length === 0 ? '' : t('report.changes', { count: sheet.consoleChanges.length }),
  ];
  return (
    <SheetSection title={t('report.configuration')}>
      <Table
        columns={[t('report.virtualServer'), t('report.activeNode'), t('report.standbyNodes')]}
        lines={sheet.virtualServers.map(({ activeNode, standbyNodes }, index) => [
          getDefaultServiceName(index),
          activeNode,
          standbyNodes.join(', ') || t('report.none'),
        ])}
      />
      <p>{notes.join(' ')}</p>
    </SheetSection>
  );
}

function PartsList({ level, design }: Omit<DesignReportProps, 'test'>) {
  const { t } = useTranslation('design-results');
  const { lines, total } = getBill(level, design);
  const owned = level.setup.devices.map(({ name }) => name);
  return (
    <SheetSection title={t('report.parts')}>
      <Table
        className="design-report-parts handout-stacked"
        columns={[t('report.part'), t('report.quantity'), t('report.unitPrice'), t('report.price')]}
        lines={[
          ...lines.map((line) => [
            describeBillLine(line),
            formatNumber(line.quantity),
            formatDollars(line.unitPrice),
            formatDollars(line.quantity * line.unitPrice),
          ]),
          [t('report.total'), '', '', formatDollars(total)],
        ]}
      />
      {owned.length > 0 && <p>{t('report.owned', { devices: owned.join(', ') })}</p>}
    </SheetSection>
  );
}

function Failures({ world, trials }: { readonly world: World; readonly trials: readonly RatedTrial[] }) {
  const { t } = useTranslation(['design-results', 'failure-test']);
  const harmful = listHarmfulTrials(trials);
  const harmfulParts = new Set(harmful.map(({ part }) => formatPart(world, part)));
  const harmless = new Map(trials.map(({ part }) => [formatPart(world, part), part]));
  for (const name of harmfulParts) harmless.delete(name);
  const cables = [...harmless.values()].filter(({ kind }) => kind === 'cable').length;
  const names = [...harmless.values()].flatMap((part) =>
    part.kind === 'cable' ? [] : describePart(world, part).text,
  );
  return (
    <SheetSection title={t('failure-test:title')} canSplit>
      <p>{t('failure-test:summary', countTrials(trials))}.</p>
      <Table
        className="design-report-failures handout-stacked"
        columns={[
          t('failure-test:column.failure'),
          t('failure-test:column.result'),
          t('report.rate'),
          t('report.repair'),
          t('trials.minutes'),
        ]}
        lines={harmful.map((trial) => [
          [
            formatPart(world, trial.part),
            trial.maintenance && `(${t('trials.maintenance', { device: trial.maintenance.device })})`,
          ].join(' '),
          describeResult(world, trial).text,
          formatFailureRate(trial.failuresPerYear),
          formatDuration(trial.repairMs),
          formatMinutes(trial.minutesPerYear),
        ])}
      />
      {harmless.size > 0 && (
        <p>
          {t('report.harmless', {
            parts: [...names, ...(cables > 0 ? [t('report.cables', { count: cables })] : [])].join(', '),
          })}
        </p>
      )}
    </SheetSection>
  );
}

function RecoveryMetrics({ test: { states, trials } }: Pick<DesignReportProps, 'test'>) {
  const { t } = useTranslation(['design-results', 'debrief']);
  const estimate = estimateRecovery(states, trials);
  if (estimate === null) return null;
  return (
    <SheetSection title={t('debrief:metrics.title')}>
      <Table
        columns={[t('report.score'), t('recovery.estimate')]}
        lines={[
          [t('debrief:metrics.longest'), formatDuration(estimate.longestMs)],
          [t('debrief:metrics.mttr'), formatDuration(estimate.mttrMs)],
          [t('debrief:metrics.mtbf'), formatDuration(estimate.mtbfMs)],
        ]}
      />
      <p>{t('recovery.objectives')}</p>
      <p>{t(`recovery.site.${getSiteFailover(trials)}`)}</p>
    </SheetSection>
  );
}

function AcceptedRisks({ test }: Pick<DesignReportProps, 'test'>) {
  const { t } = useTranslation('design-results');
  const accepted = listRisks(test.trials.filter(({ recovered }) => !recovered));
  const rest = accepted.slice(MAX_EXPLAINED_RISKS);
  const restMinutes = rest.reduce((sum, { minutesPerYear }) => sum + minutesPerYear, 0);
  return (
    <SheetSection title={t('report.accepted')} canSplit>
      <p>{t(accepted.length === 0 ? 'report.noneAccepted' : 'report.acceptedLead')}</p>
      <StepList steps={accepted.slice(0, MAX_EXPLAINED_RISKS).map((trial) => explainRisk(test, trial))} />
      {rest.length > 0 && (
        <p>{t('report.moreAccepted', { count: rest.length, downtime: formatDowntime(restMinutes) })}</p>
      )}
    </SheetSection>
  );
}
