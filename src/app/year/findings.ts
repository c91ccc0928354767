import { listYearIncidents, type World } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';
import { t } from '#i18n';
import { listDamageFindings } from '../play/recovery/recovery-steps.ts';
import { explainRepair, toProblem } from '../play/recovery/repair-text.ts';
import { formatIncident } from './year-text.ts';

/** Lists what a consultant finds: the faults with their repairs, newest first, and the damage. */
export function listFindings(world: World): readonly string[] {
  const faults = listYearIncidents(world)
    .filter(({ isOpen, isExplained }) => isOpen && isExplained)
    .map((incident) => `${formatIncident(incident)}. ${explainRepair(world, toProblem(incident))}`)
    .toReversed();
  const findings = [...faults, ...listDamageFindings(world)];
  if (findings.length === 0) return [t('year:consultant.foundNothing')];
  return faults.length > 0 && countAllAffectedUsers(world) > 0
    ? [...findings, t('year:consultant.restoreService')]
    : findings;
}
