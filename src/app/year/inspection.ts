import { describeProblem, describeWeaknessFix } from '#content';
import { getYear, listWeaknesses, listYearIncidents, type World } from '#domain';
import { findStock, rows } from '#domain/selectors';
import { t, translate } from '#i18n';
import { explainRisks, listOpenRisks, type Session } from '#session';
import { formatSpare } from '../play/rack-room/part-text.ts';
import { describeRepair, toProblem } from '../play/recovery/repair-text.ts';
import type { RiskLine } from '../play/room/risks/risk-list.tsx';
import { toRiskLines } from '../play/room/risks/risk-text.ts';
import { formatIncident } from './year-text.ts';

function listSpareLines(world: World): readonly RiskLine[] {
  const missing = getYear(world).rules.offers.flatMap((offer) =>
    offer.kind === 'spare' && findStock(world, offer.spare) === undefined ? formatSpare(offer.spare) : [],
  );
  return missing.length === 0
    ? []
    : [{ tone: 'neutral', text: t('year:risks.noSpares', { parts: missing.join(', ') }) }];
}

/** Lists the open risks, and what only an inspection finds: repairs, weaknesses and missing spares. */
export function listInspectionFindings(session: Session, world: World): readonly RiskLine[] {
  const risks = listOpenRisks(session, world);
  const failed = listYearIncidents(world).filter(({ source, isOpen }) => source === 'hardware' && isOpen);
  // A design with one building feed accepts that limit, and no cable can remove it.
  const hasOneFeed = rows(world, 'device').filter(({ deviceKind }) => deviceKind === 'powerFeed').length < 2;
  const weaknesses = listWeaknesses(world).filter(
    ({ weakness, subject }) =>
      !failed.some(({ hit }) => hit === subject) && !(hasOneFeed && weakness === 'singleFeed'),
  );
  // A weakness can be the symptom of a failed part, and then its usual fix would be wrong advice.
  const describe = (weakness: (typeof weaknesses)[number]) =>
    failed.length > 0
      ? describeProblem({ kind: 'weakness', ...weakness }, translate)
      : describeWeaknessFix(weakness, translate);
  return [
    ...toRiskLines(world, explainRisks(session, world, risks)),
    ...failed.map((incident) => ({
      tone: 'alarm' as const,
      text: `${formatIncident(incident)}. ${describeRepair(world, toProblem(incident))}`,
    })),
    ...weaknesses.map((weakness) => ({
      tone: 'warning' as const,
      text: describe(weakness),
    })),
    ...(risks.some(({ kind }) => kind === 'backup')
      ? []
      : [{ tone: 'good' as const, text: t('year:risks.backupCurrent') }]),
    ...listSpareLines(world),
  ];
}
