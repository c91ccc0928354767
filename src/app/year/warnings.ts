import { localizeEnumValue } from '#content';
import { FINALE, getYear, listAnnouncedThreats, QUARTERS, type World } from '#domain';
import { t, translate } from '#i18n';
import { formatDay } from './year-text.ts';

/** Warns of each of the quarter's threats, without its date, and announces the finale. */
export function listWarnings(world: World): readonly string[] {
  const {
    quarter,
    rules: { finale },
  } = getYear(world);
  const threats = listAnnouncedThreats(world).map(({ kind, model, followUp }) => {
    const text = t(`year:threat.${kind}`, {
      model: model === undefined ? '' : localizeEnumValue('model', model, translate),
    });
    return followUp === undefined
      ? text
      : `${text} ${t('year:threat.followUp', { hours: followUp.afterHours })}`;
  });
  if (quarter === QUARTERS && finale !== undefined)
    threats.push(t('year:threat.finale', { day: formatDay(FINALE.from), weight: finale.weight }));
  return [...new Set(threats)];
}
