import { levelIndex } from 'virtual:levels';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { DialogCloseActions, ModalDialog } from '../../shell/controls/dialog.tsx';
import { SelectField } from '../../shell/controls/field.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';

const labSteps = ['ticket', 'repair', 'validate', 'course'] as const;

/** Offers the two ways to create a custom level: a lab from the sandbox, or the full editor. */
export function CreateLevelButton() {
  const { t } = useTranslation('app');
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <div className="app-row">
      <ActionButton onPress={() => setOpen(true)}>{t('own.create.button')}</ActionButton>
      {isOpen && (
        <ModalDialog title={t('own.create.button')} onClose={close}>
          <div className="own-create">
            <p>{t('own.create.lead')}</p>
            <ol>
              {labSteps.map((step) => (
                <li key={step}>{t(`own.create.step.${step}`)}</li>
              ))}
            </ol>
            <div className="app-row">
              <LinkButton kind="primary" href={hrefOf({ screen: 'sandbox', sandboxId: null })}>
                {t('own.create.sandbox')}
              </LinkButton>
            </div>
            <h3>{t('own.create.other')}</h3>
            <p>{t('own.create.otherLead')}</p>
            <EditorForm />
          </div>
          <DialogCloseActions onClose={close} />
        </ModalDialog>
      )}
    </div>
  );
}

/** Creates a custom level, from scratch or as a copy of an existing level, and opens the editor. */
function EditorForm() {
  const { t } = useTranslation('app');
  const services = useServices();
  const customIds = Object.keys(useStore(services.ownLevels));
  const textsOf = useLevelTitleLookup();
  const [from, setFrom] = useState('');
  const create = async () => {
    const { createCustomLevel } = await import('../../game/custom-levels/create-level.ts');
    navigate({ screen: 'editor', levelId: await createCustomLevel(services, from === '' ? null : from) });
  };
  return (
    <div className="own-write">
      <SelectField
        label={t('own.create.label')}
        isInline
        value={from}
        options={[
          { id: '', label: t('own.create.nothing') },
          ...[...customIds, ...levelIndex.map((level) => level.id)].map((id) => ({
            id,
            label: t('own.create.copy', { level: textsOf(id).title }),
          })),
        ]}
        onChange={setFrom}
      />
      <ActionButton onPress={() => void create()}>{t('own.create.editor')}</ActionButton>
    </div>
  );
}
