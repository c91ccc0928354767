import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { hrefOf } from '../../platform/routes/route.ts';
import { parseEditorPlayMode, stripEditorPlaySuffix } from '../../platform/store/custom-level-index.ts';

/** Links back to the level editor if the run was started from it. */
export function BackToEditorLink({ session }: { readonly session: Session }) {
  const { t } = useTranslation('app');
  const { id } = session.level;
  if (parseEditorPlayMode(id) === null) return null;
  return (
    <a
      className="app-button workshop-back"
      data-kind="primary"
      href={hrefOf({ screen: 'editor', levelId: stripEditorPlaySuffix(id) })}
    >
      {t('own.workshopBack')}
    </a>
  );
}
