import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { Game } from '../../../game/game.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { usePauseWhileMounted } from '../use-pause-while-mounted.ts';
import { ClosingWarning } from './closing-warning.tsx';

interface Props {
  readonly game: Game;
  readonly world: World;
  readonly onConfirm: () => void;
  readonly onCancel: () => void;
}

/** Asks before a run is closed while work is unfinished. */
export function CloseRunDialog({ game, world, onConfirm, onCancel }: Props) {
  const { t } = useTranslation('incident');
  usePauseWhileMounted(game);
  return (
    <ModalDialog title={t('wrapUp.confirmTitle')} onClose={onCancel}>
      <ClosingWarning game={game} world={world} />
      <DialogActions>
        <ActionButton kind="primary" onPress={onCancel}>
          {t('report.back')}
        </ActionButton>
        <ActionButton onPress={onConfirm}>{t('wrapUp.confirm')}</ActionButton>
      </DialogActions>
    </ModalDialog>
  );
}
