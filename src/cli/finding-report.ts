import { describeCause, describeFinding, type FindingContext, joinFindingText } from '#content';
import { listCauseComponents } from '#domain/selectors';
import { DAY_MS, toPlainText } from '#kernel';
import { type Finding, fillRunPlaceholders, getLevelActivity, type Session } from '#session';
import { formatElapsedTime, formatUserMinutes, translatePlain } from './report-text.ts';

export interface ReportedFinding {
  readonly id: string;
  readonly status: Finding['status'];
  readonly isCorrected: boolean;
  /** The simulated time in milliseconds, or null for something that was left undone. */
  readonly at: number | null;
  readonly text: string;
}

function createContext(session: Session): FindingContext {
  const { world } = session.frame();
  const isYear = getLevelActivity(session.level).score === 'year';
  const objectives = session.level.texts['en']?.objectives;
  return {
    translate: translatePlain,
    formatTime: isYear ? (at) => `day ${Math.floor(at / DAY_MS) + 1}` : formatElapsedTime,
    formatUserMinutes,
    nameObjective: (id) => fillRunPlaceholders(toPlainText(objectives?.[id]?.title ?? id), world),
    nameCause(id) {
      const cause = world.goal.incident?.causes.find((one) => one.id === id);
      return cause ? describeCause(cause.kind, listCauseComponents(cause)[0], translatePlain) : id;
    },
  };
}

/** Omits what added downtime without costing a medal, which the lists of mistakes and weaknesses show. */
export function reportFindings(session: Session, findings: readonly Finding[]): readonly ReportedFinding[] {
  const context = createContext(session);
  return findings
    .filter(({ rank }) => rank !== 'note')
    .map((finding) => ({
      id: finding.id,
      status: finding.status,
      isCorrected: finding.correctedAt !== undefined,
      at: finding.at,
      text: joinFindingText(describeFinding(finding, context)),
    }));
}

export const formatFindingLines = (findings: readonly ReportedFinding[]): readonly string[] =>
  findings.length === 0 ? [] : ['Findings', ...findings.map(({ id, text }) => `  ${id}: ${text}`)];
