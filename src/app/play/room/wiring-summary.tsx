import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { cableStatusAtPort, rows } from '#domain/selectors';
import { formatPortName } from '#report';
import { Card } from '../../shell/controls/card.tsx';
import { getLinkStateTextKeys } from '../rack-room/port-text.ts';

/** The summary lists at most this many cables without a link. The wiring list shows them all. */
const MAX_LISTED = 6;

/**
 * Names the cables that have no link, if the level shows internals. The number of cables is only for screen
 * readers, because the rack shows them.
 */
export function WiringSummary({
  world,
  showsInternals,
}: {
  readonly world: World;
  readonly showsInternals: boolean;
}) {
  const { t } = useTranslation('room');
  const cables = rows(world, 'cable');
  const down = cables.flatMap((cable) => {
    const state = cableStatusAtPort(world, cable.from);
    return state === 'up' || state === 'none' ? [] : [{ cable, state }];
  });
  const count = <p className="u-hidden">{t('wiring.summary', { count: cables.length })}</p>;
  if (!showsInternals || down.length === 0) return count;
  return (
    <section className="side-part" aria-labelledby="wiring-summary">
      <h2 className="app-eyebrow" id="wiring-summary">
        {t('wiring.title')}
      </h2>
      <Card className="wiring-summary">
        {count}
        <ul aria-label={t('wiring.darkTitle')}>
          {down.slice(0, MAX_LISTED).map(({ cable, state }) => (
            <li key={cable.id}>
              {formatPortName(world, cable.from)} → {formatPortName(world, cable.to)} ·{' '}
              <strong className="wiring-dark" data-link={state}>
                {t(`wiring.${getLinkStateTextKeys(cable.cableKind === 'power')[state]}`)}
              </strong>
            </li>
          ))}
          {down.length > MAX_LISTED && <li>{t('wiring.darkMore', { count: down.length - MAX_LISTED })}</li>}
        </ul>
      </Card>
    </section>
  );
}
