import { describeWeakness, describeWeaknessFix } from '#content';
import { getYear, listWeaknesses, listYearIncidents, type World } from '#domain';
import { findLastBackupTime, findStock, rows, storesOf } from '#domain/selectors';
import { t, translate } from '#i18n';
import { hours } from '#kernel';
import { formatSpare } from '../play/rack-room/part-text.ts';
import type { StatusTone } from '../shell/tone.tsx';
import { describeFix, formatDay } from './year-text.ts';

export interface RiskLine {
  readonly tone: StatusTone;
  readonly text: string;
}

/** A backup that is older than this has been missed at least once. */
const BACKUP_AGE_MS = hours(36);

function listBackupLines(world: World): readonly RiskLine[] {
  const outdated = rows(world, 'evs').flatMap((evs): readonly RiskLine[] => {
    const at = Math.min(
      ...storesOf(evs).map((placed) => findLastBackupTime(evs, placed) ?? Number.NEGATIVE_INFINITY),
    );
    if (world.now - at <= BACKUP_AGE_MS) return [];
    const text = Number.isFinite(at)
      ? t('year:risks.backupOld', { server: evs.name, day: formatDay(at) })
      : t('year:risks.noBackup', { server: evs.name });
    return [{ tone: 'alarm', text }];
  });
  return outdated.length > 0 ? outdated : [{ tone: 'good', text: t('year:risks.backupCurrent') }];
}

function listSpareLines(world: World): readonly RiskLine[] {
  const missing = getYear(world).rules.offers.flatMap((offer) =>
    offer.kind === 'spare' && findStock(world, offer.spare) === undefined ? formatSpare(offer.spare) : [],
  );
  return missing.length === 0
    ? []
    : [{ tone: 'neutral', text: t('year:risks.noSpares', { parts: missing.join(', ') }) }];
}

/** Lists what an inspection finds: failed parts, weaknesses, the state of the backups and the missing spares. */
export function listOpenRisks(world: World): readonly RiskLine[] {
  const failed = listYearIncidents(world).filter(({ source, isOpen }) => source === 'hardware' && isOpen);
  const weaknesses = listWeaknesses(world).filter(
    ({ subject }) => !failed.some(({ hit }) => hit === subject),
  );
  // A weakness can be the symptom of a failed part, and then its usual fix would be wrong advice.
  const describe = (weakness: (typeof weaknesses)[number]) =>
    failed.length > 0
      ? t('year:risks.found', { weakness: describeWeakness(weakness, translate) })
      : describeWeaknessFix(weakness, translate);
  return [
    ...failed.map((incident) => ({ tone: 'alarm' as const, text: describeFix(incident) })),
    ...weaknesses.map((weakness) => ({
      tone: 'warning' as const,
      text: describe(weakness),
    })),
    ...listBackupLines(world),
    ...listSpareLines(world),
  ];
}
