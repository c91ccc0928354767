import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { WRAP_UP_MS } from '#domain/selectors';

/** Shows the simulated time that remains until the incident closes automatically. */
export function WrapUpCountdown({ world }: { readonly world: World }) {
  const { t } = useTranslation('incident');
  const leftMs = (world.goal.wrapUpFrom ?? 0) + WRAP_UP_MS - world.now;
  return <p className="incident-note">{t('wrapUp.left', { minutes: Math.ceil(leftMs / 60_000) })}</p>;
}
