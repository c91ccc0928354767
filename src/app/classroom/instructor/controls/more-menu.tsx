import { useTranslation } from 'react-i18next';
import { type MenuAction, MenuButton } from '../../../shell/controls/menu.tsx';

/** Holds the less common actions for a page or a row. `subject` completes its accessible name. */
export function MoreMenu({
  subject,
  actions,
}: {
  readonly subject: string;
  readonly actions: readonly MenuAction[];
}) {
  const { t } = useTranslation('courses');
  return (
    <MenuButton className="more-menu" size="small" aria-label={`${t('more')}: ${subject}`} actions={actions}>
      {t('more')} <span aria-hidden="true">▾</span>
    </MenuButton>
  );
}
