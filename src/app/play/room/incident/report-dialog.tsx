import { Suspense } from 'react';
import type { CommandOf, World } from '#domain';
import { listShiftIncidents } from '#domain/selectors';
import { t } from '#i18n';
import type { Game } from '../../../game/game.ts';
import { isOnCallLevel } from '../../../game/pager/calls.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { formatSimulatedClock } from '../clock-text.ts';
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

/** Says which problem the report is about. A level's test is the most recent failure, but never the answer. */
function describeScope({ session }: Game, world: World): string {
  if (isOnCallLevel(session.level)) return t('incident:report.scope.shift');
  const tests = (world.goal.incident?.causes ?? []).flatMap(({ role, occurredAt }) =>
    role === 'test' ? (occurredAt ?? []) : [],
  );
  if (tests.length === 0) return t('incident:report.scope.case');
  const time = formatSimulatedClock(world, Math.min(...tests)).slice(0, 5);
  return `${t('incident:report.scope.tested', { time })} ${t('incident:report.scope.case')}`;
}

/** Asks for the diagnosis and closes the incident. */
export function IncidentReportDialog({ game, world, onSubmit, onClose }: ReportDialogProps) {
  usePauseWhileMounted(game);
  const isCutOff = useStore(game.isCutOff);
  const isPerIncident = listShiftIncidents(world).length > 0;
  return (
    <ModalDialog title={t('incident:report.title')} onClose={onClose} size="wide">
      <Form
        className="incident-form incident-report"
        onSubmit={(form) =>
          onSubmit(isPerIncident ? { diagnoses: readDiagnoses(form) } : readDiagnosis(form))
        }
      >
        <div className="app-dialog-body">
          <p className="app-text">
            {!isCutOff && `${t('incident:report.repairsFirst')} `}
            {t('incident:report.lead')}
          </p>
          {isPerIncident ? (
            <Suspense>
              <LazyShiftDiagnoses world={world} suspects={listSuspects(game)} />
            </Suspense>
          ) : (
            <>
              <p className="app-text">
                <strong>{describeScope(game, world)}</strong>
              </p>
              <DiagnosisFields world={world} initial={listSuspects(game).at(-1)} />
            </>
          )}
          <h3 className="app-eyebrow">{t('incident:evidence.title')}</h3>
          <EvidenceList session={game.session} world={world} canRemove={false} />
          <ClosingWarning game={game} world={world} />
          {!isCutOff && <WrapUpCountdown world={world} />}
        </div>
        <DialogActions>
          <ActionButton onPress={onClose}>{t('incident:report.back')}</ActionButton>
          <ActionButton onPress={() => onSubmit()}>{t('incident:report.skip')}</ActionButton>
          <ActionButton type="submit" kind="primary">
            {t('incident:report.submit')}
          </ActionButton>
        </DialogActions>
      </Form>
    </ModalDialog>
  );
}
