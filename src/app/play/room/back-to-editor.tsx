import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { stripEditorPlaySuffix } from '../../platform/store/custom-level-index.ts';
import { LinkButton } from '../../shell/controls/button.tsx';

/** Leads from a recording to the page that saves it: the level editor, or the steps of a lab from the sandbox. */
export function BackToEditorLink({ game }: { readonly game: Game }) {
  const { t } = useTranslation('app');
  if (!game.can.recording) return null;
  return (
    <LinkButton
      className="workshop-back"
      kind="primary"
      href={hrefOf({ screen: 'editor', levelId: stripEditorPlaySuffix(game.session.level.id) })}
    >
      {t('own.workshopBack')}
    </LinkButton>
  );
}
