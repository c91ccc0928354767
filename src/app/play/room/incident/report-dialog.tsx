import { useTranslation } from 'react-i18next';
import type { Diagnosis, World } from '#domain';
import type { Game } from '../../../game/game.ts';
import { isOnCallLevel } from '../../../game/pager/calls.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { usePauseWhileMounted } from '../use-pause-while-mounted.ts';
import { ClosingWarning } from './closing-warning.tsx';
import { DiagnosisFields, readDiagnosis } from './diagnosis-fields.tsx';
import { EvidenceList } from './evidence-list.tsx';
import { WrapUpCountdown } from './wrap-up-countdown.tsx';

interface ReportDialogProps {
  readonly game: Game;
  readonly world: World;
  readonly onSubmit: (diagnosis?: Diagnosis) => void;
  readonly onClose: () => void;
}

/** Asks for the diagnosis and closes the incident. */
export function IncidentReportDialog({ game, world, onSubmit, onClose }: ReportDialogProps) {
  const { t } = useTranslation('incident');
  usePauseWhileMounted(game);
  return (
    <ModalDialog title={t('report.title')} onClose={onClose} size="wide">
      <Form className="incident-form" onSubmit={(form) => onSubmit(readDiagnosis(form))}>
        <p className="app-text">{t('report.lead')}</p>
        <p className="app-text">
          <strong>{t(isOnCallLevel(game.session.level) ? 'report.scope.shift' : 'report.scope.case')}</strong>
        </p>
        <DiagnosisFields world={world} />
        <h3 className="app-eyebrow">{t('evidence.title')}</h3>
        <EvidenceList session={game.session} world={world} canRemove={false} />
        <ClosingWarning game={game} world={world} />
        <WrapUpCountdown world={world} />
        <DialogActions>
          <ActionButton onPress={onClose}>{t('report.back')}</ActionButton>
          <ActionButton onPress={() => onSubmit()}>{t('report.skip')}</ActionButton>
          <ActionButton type="submit" kind="primary">
            {t('report.submit')}
          </ActionButton>
        </DialogActions>
      </Form>
    </ModalDialog>
  );
}
