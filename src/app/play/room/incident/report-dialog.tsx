import { Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import type { CommandOf, World } from '#domain';
import { listShiftIncidents } from '#domain/selectors';
import type { Game } from '../../../game/game.ts';
import { isOnCallLevel } from '../../../game/pager/calls.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { LazyShiftDiagnoses } from '../shift/lazy-shift-views.ts';
import { usePauseWhileMounted } from '../use-pause-while-mounted.ts';
import { ClosingWarning } from './closing-warning.tsx';
import { DiagnosisFields, readDiagnoses, readDiagnosis } from './diagnosis-fields.tsx';
import { EvidenceList } from './evidence-list.tsx';
import { listSuspects } from './suspects.ts';
import { WrapUpCountdown } from './wrap-up-countdown.tsx';

export type IncidentReport = Omit<CommandOf<'closeIncident'>, 'type'>;

interface ReportDialogProps {
  readonly game: Game;
  readonly world: World;
  readonly onSubmit: (report?: IncidentReport) => void;
  readonly onClose: () => void;
}

/** Asks for the diagnosis and closes the incident. */
export function IncidentReportDialog({ game, world, onSubmit, onClose }: ReportDialogProps) {
  const { t } = useTranslation('incident');
  usePauseWhileMounted(game);
  const isCutOff = useStore(game.isCutOff);
  const isPerIncident = listShiftIncidents(world).length > 0;
  return (
    <ModalDialog title={t('report.title')} onClose={onClose} size="wide">
      <Form
        className="incident-form incident-report"
        onSubmit={(form) =>
          onSubmit(isPerIncident ? { diagnoses: readDiagnoses(form) } : readDiagnosis(form))
        }
      >
        <div className="app-dialog-body">
          <p className="app-text">
            {!isCutOff && `${t('report.repairsFirst')} `}
            {t('report.lead')}
          </p>
          {isPerIncident ? (
            <Suspense>
              <LazyShiftDiagnoses world={world} suspects={listSuspects(game)} />
            </Suspense>
          ) : (
            <>
              <p className="app-text">
                <strong>
                  {t(isOnCallLevel(game.session.level) ? 'report.scope.shift' : 'report.scope.case')}
                </strong>
              </p>
              <DiagnosisFields world={world} initial={listSuspects(game).at(-1)} />
            </>
          )}
          <h3 className="app-eyebrow">{t('evidence.title')}</h3>
          <EvidenceList session={game.session} world={world} canRemove={false} />
          <ClosingWarning game={game} world={world} />
          {!isCutOff && <WrapUpCountdown world={world} />}
        </div>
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
