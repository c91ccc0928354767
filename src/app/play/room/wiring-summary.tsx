import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { cableStatusAtPort, rows } from '#domain/selectors';
import { Card } from '../../shell/controls/card.tsx';
import { formatPortName, getLinkStateTextKeys } from '../rack-room/port-text.ts';

/** The summary lists at most this many cables without a link. The wiring list shows them all. */
const MAX_LISTED = 6;

/** Counts the cables. It names inactive links only if the level shows internals. */
export function WiringSummary(props: { readonly world: World; readonly showsInternals: boolean }) {
  const { t } = useTranslation('room');
  const { world, showsInternals } = props;
  const cables = rows(world, 'cable');
  const down = cables.flatMap((cable) => {
    const state = cableStatusAtPort(world, cable.from);
    return state === 'up' || state === 'none' ? [] : [{ cable, state }];
  });
  return (
    <section className="side-part" aria-labelledby="wiring-summary">
      <h2 className="app-eyebrow" id="wiring-summary">
        {t('wiring.title')}
      </h2>
      <Card className="wiring-summary">
        <p>{t('wiring.summary', { count: cables.length })}</p>
        {!showsInternals && <p>{t('wiring.checkLeds')}</p>}
        {showsInternals && cables.length > 0 && down.length === 0 && <p>{t('wiring.allLinked')}</p>}
        {showsInternals && down.length > 0 && (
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
        )}
      </Card>
    </section>
  );
}
