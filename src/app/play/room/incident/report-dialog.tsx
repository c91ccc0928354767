import { type FormEvent, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type CauseKind, causeKinds, type Diagnosis, type World } from '#domain';
import { type IncidentComponent, listIncidentComponents } from '#domain/selectors';
import type { Game } from '../../../game/game.ts';
import { ModalDialog } from '../../../shell/confirm-dialog.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { usePauseWhileMounted } from '../use-pause-while-mounted.ts';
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
  const id = useId();
  const [components] = useState(() => listIncidentComponents(world));
  usePauseWhileMounted(game);
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    onSubmit({ component: String(fields.get('component')), cause: fields.get('cause') as CauseKind });
  };
  return (
    <ModalDialog title={t('report.title')} onClose={onClose} size="wide">
      <form className="incident-form" onSubmit={submit}>
        <p className="app-text">{t('report.lead')}</p>
        <label htmlFor={`${id}-component`}>{t('report.component')}</label>
        <select id={`${id}-component`} name="component" className="app-select" required>
          <option value="">{t('report.select')}</option>
          <ComponentOptions components={components} />
        </select>
        <label htmlFor={`${id}-cause`}>{t('report.cause')}</label>
        <select id={`${id}-cause`} name="cause" className="app-select" required>
          <option value="">{t('report.select')}</option>
          {causeKinds.map((kind) => (
            <option key={kind} value={kind}>
              {t(`cause.${kind}`)}
            </option>
          ))}
        </select>
        <h3 className="app-eyebrow">{t('evidence.title')}</h3>
        <EvidenceList session={game.session} world={world} canRemove={false} />
        <ClosingWarning world={world} />
        <WrapUpCountdown world={world} />
        <div className="app-row app-dialog-actions">
          <ActionButton onPress={onClose}>{t('report.back')}</ActionButton>
          <ActionButton onPress={() => onSubmit()}>{t('report.skip')}</ActionButton>
          <ActionButton type="submit" kind="primary">
            {t('report.submit')}
          </ActionButton>
        </div>
      </form>
    </ModalDialog>
  );
}

function ComponentOptions({ components }: { readonly components: readonly IncidentComponent[] }) {
  const { t } = useTranslation('incident');
  return [...new Set(components.map(({ kind }) => kind))].map((kind) => (
    <optgroup key={kind} label={t(`componentKind.${kind}`)}>
      {components
        .filter((component) => component.kind === kind)
        .map(({ name }) => (
          <option key={name} value={name}>
            {formatComponentName(name)}
          </option>
        ))}
    </optgroup>
  ));
}
