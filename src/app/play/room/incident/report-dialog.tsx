import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { CauseKind, Diagnosis, World } from '#domain';
import { listIncidentComponents } from '#domain/selectors';
import type { Game } from '../../../game/game.ts';
import { isOnCallLevel } from '../../../game/pager/calls.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { usePauseWhileMounted } from '../use-pause-while-mounted.ts';
import { areaByCause } from './cause-areas.ts';
import { ClosingWarning } from './closing-warning.tsx';
import { formatComponentName } from './component-name.ts';
import { EvidenceList } from './evidence-list.tsx';
import { WrapUpCountdown } from './wrap-up-countdown.tsx';

interface ReportDialogProps {
  readonly game: Game;
  readonly world: World;
  readonly onSubmit: (diagnosis?: Diagnosis) => void;
  readonly onClose: () => void;
}

/** Asks for the diagnosis and closes the incident. The lists are complete, so they give nothing away. */
export function IncidentReportDialog({ game, world, onSubmit, onClose }: ReportDialogProps) {
  const { t } = useTranslation('incident');
  const [components] = useState(() => listIncidentComponents(world));
  usePauseWhileMounted(game);
  const submit = (form: FormData) =>
    onSubmit({ component: String(form.get('component')), cause: form.get('cause') as CauseKind });
  const causes = (Object.keys(areaByCause) as CauseKind[]).map((id) => ({
    id,
    label: t(`cause.${id}`),
    group: t(`causeArea.${areaByCause[id]}`),
  }));
  const placeholder = { id: '', label: t('report.select') };
  return (
    <ModalDialog title={t('report.title')} onClose={onClose} size="wide">
      <Form className="incident-form" onSubmit={submit}>
        <p className="app-text">{t('report.lead')}</p>
        <p className="app-text">
          <strong>{t(isOnCallLevel(game.session.level) ? 'report.scope.shift' : 'report.scope.case')}</strong>
        </p>
        <SelectField
          label={t('report.component')}
          name="component"
          required
          options={[
            placeholder,
            ...components.map(({ name, kind }) => ({
              id: name,
              label: formatComponentName(name),
              group: t(`componentKind.${kind}`),
            })),
          ]}
        />
        <SelectField label={t('report.cause')} name="cause" required options={[placeholder, ...causes]} />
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
