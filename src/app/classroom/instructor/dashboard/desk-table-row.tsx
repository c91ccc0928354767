import { useTranslation } from 'react-i18next';
import type { ClassSnapshot } from '#api';
import {
  type DeskOverview,
  type DeskStatus,
  getDeskStatus,
  getLabActivity,
  getLevelStorageKey,
} from '#classroom';
import type { DesignScores } from '#domain';
import { formatClock, formatDuration, formatNumber } from '#i18n';
import { awardDesignMedal, getChallengeRules, type LevelActivity } from '#session';
import { hrefOf } from '../../../platform/routes/route.ts';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { ChoiceInput } from '../../../shell/controls/input.tsx';
import { formatDollars, formatDowntime } from '../../../shell/design-scores-text.ts';
import { MedalBadge } from '../../../shell/medal-badge.tsx';
import { type StatusTone, ToneIcon } from '../../../shell/tone.tsx';
import { USER_MS_PER_MINUTE } from '../../../shell/user-minutes.ts';
import { formatTeammates } from '../../trainee/team/role-text.ts';
import { useClassLevel } from '../data/use-class-level.ts';
import { findSubmittedScore } from '../debrief/class-designs.ts';
import { formatDiagnosisGrade } from '../results/diagnosis-text.ts';
import { formatWeaknesses } from '../results/weakness-text.ts';
import { formatYearDowntime, formatYearStage } from '../results/year-results.ts';
import type { ClosedDesk } from './closed-desk.ts';
import { GradeCell, GradedStatusCell } from './closed-desk-cells.tsx';
import { formatDeskStatus, formatStruggle } from './desk-status-text.ts';
import { LowerHandButton } from './lower-hand-button.tsx';

const toneOf: Readonly<Record<DeskStatus, StatusTone>> = {
  hand: 'warning',
  doubt: 'alarm',
  reportDue: 'warning',
  repeating: 'warning',
  stuck: 'warning',
  outage: 'alarm',
  offline: 'warning',
  idle: 'warning',
  fine: 'good',
  verifying: 'neutral',
  new: 'neutral',
  won: 'good',
  lost: 'neutral',
};

interface DeskTableRowProps {
  readonly desk: DeskOverview;
  readonly closed: ClosedDesk | undefined;
  readonly snapshot: ClassSnapshot;
  readonly titles: Readonly<Record<string, string>>;
  readonly isChosen: boolean;
  readonly onToggle: () => void;
  readonly onAttempts: () => void;
  readonly onRemove: () => void;
}

/** The columns that describe a desk's run, and the component that fills them. */
export const deskFigures = {
  downtime: { columns: ['withoutMail', 'downtime', 'objective', 'time'], Cells: LabCells },
  design: { columns: ['cost', 'expectedDowntime', 'result'], Cells: DesignCells },
  year: { columns: ['withoutMail', 'downtime', 'result'], Cells: YearCells },
} as const satisfies Record<LevelActivity['score'], unknown>;

export function DeskTableRow(props: DeskTableRowProps) {
  const { t } = useTranslation('class');
  const { desk, closed, snapshot } = props;
  const shown = closed?.shown ?? desk;
  const status = getDeskStatus(desk, snapshot.clock);
  const isLive = closed === undefined || closed.isOpen || status === 'hand' || shown.doubt !== null;
  const { acted, attempts } = desk;
  const { Cells } = deskFigures[getLabActivity(snapshot.class.settings).score];
  return (
    <tr data-need={status}>
      <td>
        <ChoiceInput
          type="checkbox"
          aria-label={t('desk.choose', { name: desk.name })}
          checked={props.isChosen}
          onChange={props.onToggle}
        />
      </td>
      <th scope="row">
        {desk.name}
        {desk.members && <div className="class-quiet">{formatTeammates(desk.members)}</div>}
      </th>
      {isLive ? <StatusCell {...props} /> : <GradedStatusCell closed={closed} />}
      {closed && <GradeCell closed={closed} />}
      <Cells {...props} desk={shown} />
      {!closed && (
        <td>
          {acted === null
            ? t('desk.never')
            : t('desk.ago', { time: formatDuration(Math.max(0, snapshot.clock - acted)) })}
        </td>
      )}
      <td className="desk-number">{shown.hints}</td>
      <td>
        {attempts.length > 0 && (
          <ActionButton
            size="small"
            aria-label={t('attempts.show', { count: attempts.length, name: desk.name })}
            onPress={props.onAttempts}
          >
            {attempts.length}
          </ActionButton>
        )}
      </td>
      <td>
        <Actions {...props} />
      </td>
    </tr>
  );
}

function LabCells({ desk, titles }: Pick<DeskTableRowProps, 'desk' | 'titles'>) {
  const row = desk.doubt === null ? desk.row : null;
  return (
    <>
      <td className="desk-number" data-alarm={row !== null && row.withoutMail > 0}>
        {row === null ? '' : formatNumber(row.withoutMail)}
      </td>
      <td className="desk-number">{row === null ? '' : formatNumber(row.lostUserMs / USER_MS_PER_MINUTE)}</td>
      <td>
        <Objective desk={desk} titles={titles} />
      </td>
      <td className="desk-number">{row === null ? '' : formatClock(row.now)}</td>
    </>
  );
}

function YearCells({ desk }: Pick<DeskTableRowProps, 'desk'>) {
  const { t } = useTranslation('class');
  const row = desk.doubt === null ? desk.row : null;
  const medal = findSubmittedScore(desk)?.medal ?? 'none';
  return (
    <>
      <td className="desk-number" data-alarm={row !== null && row.withoutMail > 0}>
        {row && formatNumber(row.withoutMail)}
      </td>
      <td className="desk-number">{row && formatYearDowntime(row)}</td>
      <td>
        {medal === 'none' ? row && formatYearStage(row) : <MedalBadge medal={medal} />}
        {row?.year?.isRelaxed && <small>{t('years.relaxed')}</small>}
      </td>
    </>
  );
}

function DesignCells({ desk, snapshot }: Pick<DeskTableRowProps, 'desk' | 'snapshot'>) {
  const row = desk.doubt === null ? desk.row : null;
  const design = row?.design;
  const medal = findSubmittedScore(desk)?.medal ?? 'none';
  return (
    <>
      <td className="desk-number">{design && formatDollars(design.cost)}</td>
      <td className="desk-number">{design && formatDowntime(design.downtimeMinutes)}</td>
      <td>
        {medal !== 'none' && <MedalBadge medal={medal} />}
        {design && row.outcome === 'running' && <UnsubmittedResult snapshot={snapshot} scores={design} />}
      </td>
    </>
  );
}

/** Shows the medal of the best tested design. */
function UnsubmittedResult(props: { readonly snapshot: ClassSnapshot; readonly scores: DesignScores }) {
  const { t } = useTranslation('class');
  const level = useClassLevel(getLevelStorageKey(props.snapshot.class.settings));
  if (!level?.ok) return null;
  const medal = awardDesignMedal(getChallengeRules(level.value), props.scores);
  return (
    <>
      {medal === 'none' ? t('designs.noMedal') : <MedalBadge medal={medal} />}
      <small>{t('designs.unsubmitted')}</small>
    </>
  );
}

function StatusCell({ desk, snapshot: { clock }, titles }: DeskTableRowProps) {
  const { t } = useTranslation('class');
  const status = getDeskStatus(desk, clock);
  const { doubt } = desk;
  const struggle = formatStruggle(desk, clock, titles);
  return (
    <td data-tone={toneOf[status]}>
      <span className="desk-status">
        <ToneIcon tone={toneOf[status]} />
        {formatDeskStatus(desk, clock)}
      </span>
      {struggle !== null && <small>{struggle}</small>}
      {doubt !== null && <small>{t(`desk.doubt.${doubt.why}`, { seq: doubt.seq ?? '' })}</small>}
    </td>
  );
}

function Objective({ desk: { row, doubt }, titles }: Pick<DeskTableRowProps, 'desk' | 'titles'>) {
  const { t } = useTranslation('class');
  if (row === null || doubt !== null) return null;
  const { objective, objectives, met } = row;
  const result = formatDiagnosisGrade({ row, doubt });
  if (objective === null)
    return (
      <>
        {t('desk.allMet', { all: objectives })}
        {result !== '' && <small>{t('desk.diagnosis', { result })}</small>}
        {row.isHandingOver && <small>{t('desk.handingOver')}</small>}
        {row.weaknesses && <small>{formatWeaknesses(row.weaknesses)}</small>}
      </>
    );
  return t('desk.objectiveOf', { met, all: objectives, title: titles[objective] ?? objective });
}

function Actions({ desk, snapshot, onRemove }: DeskTableRowProps) {
  const { t } = useTranslation('class');
  const name = <span className="u-hidden"> {desk.name}</span>;
  return (
    <div className="app-row">
      <LowerHandButton desk={desk} snapshot={snapshot} />
      {desk.row !== null && (
        <LinkButton
          size="small"
          href={hrefOf({ screen: 'trainer', classId: snapshot.class.id, view: { seat: desk.id } })}
        >
          {t('desk.follow')}
          {name}
        </LinkButton>
      )}
      <ActionButton size="small" kind="quiet" onPress={onRemove}>
        {t('desk.remove')}
        {name}
      </ActionButton>
    </div>
  );
}
