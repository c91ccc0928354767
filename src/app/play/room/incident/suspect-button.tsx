import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Selection } from '#cluster-view';
import type { Game } from '../../../game/game.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ModalForm } from '../../../shell/controls/dialog.tsx';
import { showNotice } from '../../messages/notices.ts';
import { findSelectedComponent } from './component-causes.ts';
import { DiagnosisFields, readDiagnosis } from './diagnosis-fields.tsx';
import { listSuspects, noteSuspect } from './suspects.ts';

/** Notes the selected component, and one of the causes that it can have, for the incident report. */
export function SuspectButton({ game, selection }: { readonly game: Game; readonly selection: Selection }) {
  const { t } = useTranslation('incident');
  const [isOpen, setOpen] = useState(false);
  const { world } = game.session.frame();
  const component = findSelectedComponent(world, selection);
  if (component === undefined || world.goal.outcome !== 'running') return null;
  const note = (form: FormData) => {
    setOpen(false);
    noteSuspect(game, readDiagnosis(form));
    showNotice('done', t('suspect.noted'));
  };
  return (
    <>
      <ActionButton size="small" onPress={() => setOpen(true)}>
        {t('suspect.open')}
      </ActionButton>
      {isOpen && (
        <ModalForm
          title={t('suspect.title')}
          submitLabel={t('suspect.submit')}
          onSubmit={note}
          onClose={() => setOpen(false)}
        >
          <p className="app-text">{t('suspect.lead')}</p>
          <DiagnosisFields
            world={world}
            initial={listSuspects(game).find((one) => one.component === component) ?? { component }}
          />
        </ModalForm>
      )}
    </>
  );
}
