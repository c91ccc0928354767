import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { countUsersDown, listUndoneObjectiveIds } from '#domain/selectors';

/** Says what would count against the run if it were closed now. It never mentions an unfixed cause. */
export function ClosingWarning({ world }: { readonly world: World }) {
  const { t } = useTranslation('incident');
  const count = countUsersDown(world);
  if (count === 0 && listUndoneObjectiveIds(world).length === 0) return null;
  return (
    <p className="incident-warning" role="status">
      {count > 0 ? t('wrapUp.usersDown', { count }) : t('wrapUp.undone')}
    </p>
  );
}
