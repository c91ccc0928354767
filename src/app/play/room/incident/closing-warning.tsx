import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { countUsersDown, hasOpenWork } from '#domain/selectors';

/** Says what would count against the run if it were closed now. It never mentions an unfixed cause. */
export function ClosingWarning({ world }: { readonly world: World }) {
  const { t } = useTranslation('incident');
  if (!hasOpenWork(world)) return null;
  const count = countUsersDown(world);
  return (
    <p className="incident-warning" role="status">
      {count > 0 ? t('wrapUp.usersDown', { count }) : t('wrapUp.undone')}
    </p>
  );
}
